import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { personalityOf } from '#core/opinions/personalities'
import { DEFAULT_CONFIG } from './config/config.ts'
import { NEVER, orderTransactions, earliestProductionTime, selectionFor, effectivePersonality } from './producer.ts'
import { ORDERINGS } from './script/decision.ts'
import type { Decision } from './script/decision.ts'

const DECISION: Decision = {
  produce: true,
  maxTransactions: null,
  ordering: null,
  weights: null,
  transfers: [],
  social: null,
  memory: null,
  note: ''
}

describe('earliestProductionTime', () => {
  const config = { ...DEFAULT_CONFIG, blockIntervalMs: 10_000 }
  it('lets a proposer start its first block immediately, and each later block one interval after it started the previous one', () => {
    expect(earliestProductionTime(config, { lastStart: null, decision: null })).toBe(0)
    expect(earliestProductionTime(config, { lastStart: 5000, decision: null })).toBe(15_000)
    expect(earliestProductionTime(DEFAULT_CONFIG, { lastStart: 5000, decision: null })).toBe(5000)
  })
  it('lets an agent script skip proposing a block, but does not let it propose early', () => {
    expect(earliestProductionTime(config, { lastStart: null, decision: { ...DECISION, produce: false } })).toBe(NEVER)
    expect(earliestProductionTime(config, { lastStart: 5000, decision: DECISION })).toBe(15_000)
  })
})

describe('selectionFor', () => {
  it('lets an agent script lower the number of transactions per block, but not raise it', () => {
    const config = { ...DEFAULT_CONFIG, maxTransactions: 60, maxBlockSize: 5000 }
    expect(selectionFor(config, null)).toEqual({ maxBytes: 5000, maxTransactions: 60, ordering: 'fee' })
    expect(selectionFor(config, { ...DECISION, maxTransactions: 7, ordering: 'own' })).toEqual({
      maxBytes: 5000,
      maxTransactions: 7,
      ordering: 'own'
    })
    expect(selectionFor(config, { ...DECISION, maxTransactions: 1000 }).maxTransactions).toBe(60)
  })
})

describe('orderTransactions', () => {
  const byFee = [
    { id: 'a', bytes: 300, own: false },
    { id: 'b', bytes: 100, own: true },
    { id: 'c', bytes: 200, own: false }
  ]
  const byAge = [byFee[2]!, byFee[0]!, byFee[1]!]
  it.each([
    ['fee', 'abc'],
    ['age', 'cab'],
    ['own', 'bac'],
    ['small', 'bca']
  ] as const)('orders pending transactions by the "%s" policy', (ordering, expected) =>
    expect(
      orderTransactions(ordering, byFee, byAge)
        .map(({ id }) => id)
        .join('')
    ).toBe(expected)
  )

  it('neither drops nor duplicates a transaction when ordering the pending transactions', async () => {
    const items = fc.array(fc.record({ id: fc.nat(), bytes: fc.nat(), own: fc.boolean() }))
    await fc.assert(
      fc.property(items, fc.constantFrom(...ORDERINGS), (list, ordering) => {
        expect(new Set(orderTransactions(ordering, list, [...list].reverse()))).toEqual(new Set(list))
        expect(orderTransactions(ordering, list, [...list].reverse())).toHaveLength(list.length)
      })
    )
  })
})

describe('effectivePersonality', () => {
  const own = personalityOf('lawful')
  it('prefers the configured personality to the agent’s built-in one, and applies the script’s trait weights on top', () => {
    const weights = { technical: 500, social: 300, meme: 200, extra: 0 }
    expect(effectivePersonality(DEFAULT_CONFIG, own, null)).toBe(own)
    expect(effectivePersonality({ ...DEFAULT_CONFIG, personality: personalityOf('greedy') }, own, null)?.type).toBe(
      'greedy'
    )
    expect(effectivePersonality(DEFAULT_CONFIG, own, { ...DECISION, weights })).toEqual({ ...own, weights })
    expect(effectivePersonality(DEFAULT_CONFIG, null, { ...DECISION, weights })).toBeNull()
  })
})
