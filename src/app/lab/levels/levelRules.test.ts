import { describe, expect, it } from 'vitest'
import type { LabAction, LabScript } from '#shared/lab/lab'
import { formatLabLink, parseLabLink } from '#shared/lab/labLink'
import { levelText } from '#app/i18n/lab/levels'
import { verdictText } from '#app/i18n/lab/levelVerdicts'
import { brokenRule } from './levelRules.ts'
import { LEVELS } from './levels.ts'
import { countMoves } from './moves.ts'

const { rules: text } = verdictText
const viaLink = (script: LabScript): LabScript => parseLabLink(formatLabLink({ script, at: 0 })!)!.script

describe('the list of levels', () => {
  it('has twenty levels, each with its own title', () => {
    expect(LEVELS.map(({ name }) => name).toSorted()).toEqual(Object.keys(levelText.levels).toSorted())
    expect(new Set(LEVELS.map(({ name }) => levelText.levels[name].title)).size).toBe(20)
  })

  it('stores an answer for exactly the levels that ask for a prediction', () => {
    for (const { name, prediction } of LEVELS) {
      const answers = levelText.predictions[name]?.answers
      expect(answers === undefined ? prediction === null : answers[prediction!] !== undefined, name).toBe(true)
    }
  })
})

describe.each(LEVELS)('the rules of level $number, $name', level => {
  const solution = { ...level.script, ...level.solution.script }
  const withFaults = (acts: readonly LabAction[]) => brokenRule(level, { ...solution, acts })

  it('allow its start and its solution, also from a link', () => {
    for (const script of [level.script, solution]) {
      expect(brokenRule(level, script)).toBeNull()
      expect(brokenRule(level, viaLink(script))).toBeNull()
      expect(countMoves(level, viaLink(script))).toBe(countMoves(level, script))
    }
    expect(countMoves(level, level.script)).toBe(0)
  })

  it('reject a link with other settings', () => {
    const changes: Partial<LabScript>[] = [{ seed: 8 }, { pace: 60_000 }, { own: { text: '', isRule: true } }]
    if (level.task !== 'size') changes.push({ nodes: 3 }, { nodes: 9 })
    if (level.task !== 'rules') changes.push({ family: 'chaos', mode: null }, { mode: 'firstToQuorum' })
    for (const change of changes) expect(brokenRule(level, { ...solution, ...change })).toBe(text.otherSettings)
  })

  it('reject removing, postponing or ending a fault that has to stay', () => {
    for (const act of level.script.acts) {
      const others = level.script.acts.filter(other => other !== act)
      expect(withFaults(others)).toBe(text.faultRemoved)
      if ('at' in act) expect(withFaults([...others, { ...act, at: 60_000 }])).toBe(text.faultRemoved)
      if ('until' in act && !level.mayEnd.includes(act.do))
        expect(withFaults([...others, { ...act, until: level.at }])).toBe(text.faultEnded)
    }
    expect(withFaults(level.script.acts)).toBeNull()
  })

  it('reject other kinds of fault, and more moves than the limit', () => {
    const message = { kind: 'vote', height: 3, from: 2, to: 0, nth: 0 } as const
    const extras: LabAction[] = [
      { do: 'lose', message },
      { do: 'twice', message },
      { do: 'off', node: 0, at: 1, until: null },
      { do: 'forget', node: 0, at: 1, until: 2 },
      { do: 'slow', node: 0, at: 1, until: null, ms: 300 },
      { do: 'lie', node: 0, at: 1, how: 'quiet' },
      { do: 'split', left: [2], at: 1, until: null }
    ]
    for (const extra of extras) {
      const isAllowed = level.mayAdd.includes(extra.do) && level.maxMoves === null
      expect(withFaults([...solution.acts, extra]) === null, extra.do).toBe(isAllowed)
    }
  })
})
