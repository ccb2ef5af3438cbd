import { describe, expect, it } from 'vitest'
import type { Candidate } from '#shared/views/chain'
import { FAMILIES } from '#core/families/registry'
import { commonText } from '../i18n/index.ts'
import { explainRanking } from '../i18n/room/rankingExplanations.ts'
import { describeRules, familyName, familyText, modeName, rulesName, scheduledChangeText } from './familyText.ts'
import { isKnownInAdvance } from '../session/proposerRanking.ts'

const families = FAMILIES.map(({ name, modes }) => ({ name, modes: [...modes] }))
const all = families.flatMap(({ name, modes }) => modes.map(mode => ({ family: name, mode })))
const lotteryRanking = [{ ticket: '03a1bc00' }] as Candidate[]

describe('UI text for consensus families', () => {
  it('has UI text for every consensus family and each of its variants (modes)', () => {
    for (const { family, mode } of all) {
      expect(Object.hasOwn(commonText.families, family), family).toBe(true)
      expect(commonText.families[family]?.modes?.[mode]?.mode, `${family}, ${mode}`).toBeTruthy()
    }
  })

  it('has no UI text for a consensus mode that does not exist', () => {
    for (const [name, { modes = {} }] of Object.entries(commonText.families)) {
      expect(families.find(each => each.name === name)?.modes ?? []).toEqual(expect.arrayContaining(Object.keys(modes)))
    }
  })

  it('gives each consensus family a distinct one-sentence summary that fits on a phone', () => {
    const sentences = families.map(({ name, modes }) => familyText({ family: name, mode: modes[0]! }).rule)
    expect(new Set(sentences).size).toBe(families.length)
    for (const { rule } of all.map(rules => familyText(rules))) {
      expect(rule.length).toBeLessThan(130)
      expect(rule.match(/\./g)).toHaveLength(1)
    }
  })

  it('describes every choice of rules in its own plain words, before the family’s name', () => {
    expect(new Set(all.map(rules => familyText(rules).summary)).size).toBe(all.length)
    expect(describeRules({ family: 'midnight', mode: 'lowestHash' })).toBe('A lottery (Midnight)')
  })

  it('uses the words "midnight" and "ticket" only in the UI text of the consensus family named "midnight"', () => {
    for (const rules of all.filter(({ family }) => family !== 'midnight')) {
      const text = familyText(rules)
      const allText = [
        text.rule,
        text.summary,
        ...text.clock,
        text.emptyIn('0:07'),
        text.willPropose,
        explainRanking(rules, false),
        text.emptyLine
      ].join(' ')
      expect(allText, rules.family).not.toMatch(/midnight|ticket/i)
    }
  })

  it('returns generic text for an unknown consensus family, even if its name matches an inherited object property', () => {
    expect(familyText({ family: 'tomorrow', mode: 'byLot' })).toMatchObject({
      ...commonText.anyFamily,
      name: 'Tomorrow'
    })
    for (const family of ['constructor', '__proto__', 'toString', ''])
      expect(familyText({ family, mode: family }).rule).toBe(commonText.anyFamily.rule)
    expect(modeName({ family: 'tomorrow', mode: 'byLotOfTwo' })).toBe('by lot of two')
    expect(modeName({ family: 'midnight', mode: 'constructor' })).toBe('constructor')
  })

  it('describes proposer selection as a lottery when the proof-of-space (spacetime) family has no registered disk space', () => {
    const rules = { family: 'spacetime', mode: 'proofOfSpace' }
    expect(familyText(rules, lotteryRanking).first('Ada', false, 3)).toMatch(/lottery/)
    expect(explainRanking(rules, true)).toMatch(/ticket/)
    expect(explainRanking(rules, false)).not.toMatch(/ticket/)
    expect(familyText({ family: 'chaos', mode: 'rotation' }, lotteryRanking)).toEqual(
      familyText({ family: 'chaos', mode: 'rotation' })
    )
  })

  it('names the variant (mode) in a consensus family’s label only if the family has several variants', () => {
    const one = [{ name: 'midnight', modes: ['lowestHash'] }]
    const two = [{ name: 'midnight', modes: ['lowestHash', 'leader'] }]
    expect(rulesName({ family: 'midnight', mode: 'lowestHash' }, one)).toBe('Midnight')
    expect(rulesName({ family: 'midnight', mode: 'lowestHash' }, two)).toBe('Midnight, lowest ticket')
    expect(familyName('vision')).toBe('Vision')
  })
})

describe('isKnownInAdvance', () => {
  it('treats a proposer ranking as known in advance only if it is non-empty and based on lottery tickets', () => {
    expect(isKnownInAdvance(lotteryRanking)).toBe(true)
    expect(isKnownInAdvance([{ ticket: '' }] as Candidate[])).toBe(false)
    expect(isKnownInAdvance([])).toBe(false)
  })
})

it('names the family of a scheduled change only if it is a new one', () => {
  const change = { family: 'midnight', mode: '', fromHeight: 167 }
  expect(scheduledChangeText('midnight', change)).toBe('The pace or settings change from #167')
  expect(scheduledChangeText('other', change)).toBe('Rules change to Midnight from #167')
})
