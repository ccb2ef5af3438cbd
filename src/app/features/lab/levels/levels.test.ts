import { describe, expect, it } from 'vitest'
import { digestHorizonMs } from '../../../../bridge/lab'
import type { LabAction, LabScript } from '../../../../bridge/lab'
import { VerificationCache } from '../../../../core/crypto/verificationCache'
import { FAMILIES } from '../../../../core/families/registry'
import { levelText } from '../../../i18n/levels'
import type { LevelName } from '../../../i18n/levels'
import { LabRunManager } from '../../../../sim/lab/labRunManager'
import { messageNameOf } from '../moment'
import { Trace } from '../trace'
import { CHECKED_PERIOD_MS, LEVELS, countMoves } from './levels'
import type { Level } from './levels'

const runs = new LabRunManager(async () => ({ fastVerify: null, trustOwn: true, cache: new VerificationCache() }))

async function play(script: LabScript, until: number): Promise<Trace> {
  const opened = await runs.open(script)
  if (!opened.ok) throw new Error(opened.message)
  const trace = new Trace(opened.value, until)
  const piece = await runs.play(opened.value.id, until)
  if (!piece.ok) throw new Error(piece.message)
  trace.add(piece.value)
  return trace
}

interface Solution {
  acts?: LabAction[]
  node?: number
  at?: number
  script?: Partial<LabScript>
}

const crash = (node: number, at: number): LabAction => ({ do: 'off', node, at, until: null })
/**
 * Returns votes for block 3. If `late` is true, these are the votes that arrive after their
 * receiver has a quorum. Otherwise they are the votes that arrive before.
 */
const votesForThirdBlock = (trace: Trace, late: boolean) =>
  Array.from({ length: trace.length }, (_, i) => i).filter(i => {
    const { kind, height, to, nth } = messageNameOf(trace, i)
    const enough = trace.heights.get(3)!.notarised.get(to)?.at ?? 0
    return (
      kind === 'vote' &&
      height === 3 &&
      nth === 0 &&
      trace.messages.fate[i] === 0 &&
      trace.messages.arriveAt[i]! > enough === late
    )
  })
const lastNodeToFinalise = (trace: Trace, height: number) =>
  [...trace.heights.get(height)!.final].sort(([, a], [, b]) => b.at - a.at)[0]![0]

/** One solution for each level. */
const SOLUTIONS: Record<LevelName, (level: Level, baseline: Trace) => Solution> = {
  fourthVote: (_, baseline) => ({
    at: Math.min(...[...baseline.heights.get(3)!.notarised.values()].map(({ at }) => at))
  }),
  lastToKnow: (_, baseline) => ({ node: lastNodeToFinalise(baseline, 3) }),
  costlyLoss: ({ script }, baseline) => ({
    acts: [...script.acts, { do: 'lose', message: messageNameOf(baseline, votesForThirdBlock(baseline, false)[0]!) }]
  }),
  freeLoss: (_, baseline) => ({
    acts: [{ do: 'lose', message: messageNameOf(baseline, votesForThirdBlock(baseline, true)[0]!) }]
  }),
  inTime: ({ at }) => ({ acts: [{ do: 'off', node: 3, at: 4500, until: at }] }),
  oneMove: ({ at }) => ({ acts: [{ do: 'split', left: [0, 1], at, until: null }] }),
  fewestOut: ({ at }) => ({ acts: [crash(0, at), crash(1, at)] }),
  oneHalf: ({ at }) => ({ acts: [{ do: 'split', left: [0], at, until: null }] }),
  stolenTurn: ({ at }, baseline) => {
    const first = baseline.blocks.find(({ height, rank }) => height === 4 && rank === 0)!.maker
    return { acts: [{ do: 'split', left: [first], at, until: null }] }
  },
  twoTruths: ({ at }, baseline) => {
    const first = baseline.blocks.find(({ height, rank }) => height === 3 && rank === 0)!.maker
    return { acts: [{ do: 'lie', node: first, at, how: 'two' }] }
  },
  repair: ({ at, script }) => ({ acts: script.acts.map(act => ({ ...act, until: at }) as LabAction) }),
  sentTwice: ({ script }, baseline) => {
    const lost = script.acts.find(act => act.do === 'lose')!
    expect(baseline.length).toBeGreaterThan(0)
    return { acts: [...script.acts, { do: 'twice', message: 'message' in lost ? lost.message : null! }] }
  },
  liar: () => ({ node: 4 }),
  slowLink: ({ at, script }) => ({ acts: script.acts.map(act => (act.do === 'slow' ? { ...act, until: at } : act)) }),
  fewBack: ({ at, script }) => ({
    acts: script.acts.map(act => ('node' in act && act.node < 2 ? ({ ...act, until: at } as LabAction) : act))
  }),
  fewMessages: () => ({ script: { family: 'chaos', mode: null } }),
  noWaiting: () => ({ script: { family: 'chaos', mode: null } }),
  slowWins: () => ({ script: { family: 'chaos', mode: null } }),
  biggerRoom: () => ({ script: { nodes: 7 } }),
  twoFinals: ({ at }) => ({
    acts: [
      { do: 'lie', node: 2, at, how: 'two' },
      { do: 'lie', node: 3, at, how: 'two' },
      { do: 'split', left: [0], at, until: null }
    ]
  })
}

describe('lab levels', () => {
  it('defines twenty puzzle levels that all have a title, and a valid answer for every level that asks a question', () => {
    expect(LEVELS.map(({ name }) => name)).toEqual(Object.keys(levelText.titles))
    expect(LEVELS.map(({ number }) => number)).toEqual(Array.from({ length: 20 }, (_, i) => i + 1))
    for (const { name, answer } of LEVELS) expect(levelText.asks[name] === undefined, name).toBe(answer === null)
    for (const { name, answer } of LEVELS)
      if (answer !== null) expect(answer, name).toBeLessThan(levelText.asks[name]!.length - 1)
  })

  it.each(LEVELS.map(level => [level.number, level.name, level] as const))(
    'puzzle level %i (%s) starts unsolved and is solved by its reference solution',
    async (_, name, level) => {
      const until = level.at + CHECKED_PERIOD_MS
      const baseline = await play(level.script, until)
      const { acts, node = null, at = level.at, script } = SOLUTIONS[name](level, baseline)
      const solved = { ...level.script, ...script, acts: acts ?? level.script.acts }
      const trace = await play(solved, Math.max(until, digestHorizonMs(solved)))
      const families = level.comparesRules
        ? await Promise.all(
            FAMILIES.map(async ({ name: family }) => {
              const other = { ...solved, family, mode: family === solved.family ? solved.mode : null }
              return { script: other, trace: await play(other, 16_000) }
            })
          )
        : null
      expect(
        level.check({ trace: baseline, baseline, script: level.script, at: level.at, node: null, families }).isSolved,
        'untouched'
      ).toBe(false)
      const verdict = level.check({ trace, baseline, script: solved, at, node, families })
      expect(verdict, verdict.text).toMatchObject({ isSolved: true })
      const moves = countMoves(level.script.acts, solved.acts)
      if (acts !== undefined) expect(moves).toBe(level.minMoves)
      if (level.maxMoves !== null) expect(moves).toBeLessThanOrEqual(level.maxMoves)
    },
    60_000
  )
})
