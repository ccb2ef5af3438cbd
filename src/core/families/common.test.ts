import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { createNetwork, signerAt } from '../testing/network.ts'
import { firstOpenRank, createRankLookup, lowestTicketFirst, MAX_RANK, slotStart } from './common.ts'
import type { RoundClock } from './family.ts'

const DUE_AT = 1_000_000

describe('proposer time slots counted from the parent block’s timestamp', () => {
  it('when a validator enters a round late, the ranks whose slots have started are due immediately and each later rank gets a full slot', () => {
    const clock: RoundClock = { dueAt: DUE_AT, start: DUE_AT + 3 * 1200 + 700, slotMs: 1200 }
    expect(firstOpenRank(clock)).toBe(3)
    expect([0, 3, 4, 6].map(rank => slotStart(rank, clock) - clock.start)).toEqual([0, 0, 1200, 3600])
  })

  // This property must also hold after the slot length has grown, when every round looks late by
  // the old slot length. If two validators disagreed on when a proposer rank is due, each would
  // vote for the first block that it sees.
  it('two validators’ vote times for a proposer rank differ by at most one slot or the gap between their round starts, whichever is longer (R2, R3)', async () => {
    const cases = fc.record({
      slotMs: fc.integer({ min: 20, max: 70_000 }),
      late: fc.nat(10_000_000),
      apart: fc.nat(5000),
      rank: fc.nat(10_000)
    })
    await fc.assert(
      fc.property(cases, ({ slotMs, late, apart, rank }) => {
        const first: RoundClock = { dueAt: DUE_AT, start: DUE_AT + late, slotMs }
        const second = { ...first, start: first.start + apart }
        const [a, b] = [slotStart(rank, first), slotStart(rank, second)]
        expect(Math.abs(a - b)).toBeLessThanOrEqual(Math.max(apart, slotMs))
      })
    )
  })
})

describe('createRankLookup (R1)', () => {
  const keys = Array.from({ length: 12 }, (_, i) => signerAt(i).publicKey)
  const state = createNetwork(keys.length).tree.final.state!

  it('assigns each proposer rank to at most one agent, and finds an agent’s first rank at or above a given minimum', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: keys.length }),
        fc.nat(50),
        fc.oneof(fc.nat(100), fc.constant(MAX_RANK)),
        (ranked, from, minRank) => {
          const lookup = createRankLookup(
            state,
            lowestTicketFirst(state.chain.previousSeed, keys.slice(0, ranked)),
            from
          )
          const first = Math.max(from, Math.min(minRank, MAX_RANK - 8 * keys.length))
          const next = new Map<Uint8Array, number>()
          for (let rank = first; rank < first + 8 * keys.length; rank++) {
            const holders = keys.filter(key => lookup(key, rank) === rank)
            expect(holders.length).toBeLessThanOrEqual(1)
            for (const key of holders) if (!next.has(key)) next.set(key, rank)
          }
          expect(next.size, 'every agent has a turn').toBe(keys.length)
          expect(keys.map(key => lookup(key, minRank))).toEqual(keys.map(key => next.get(key)))
        }
      )
    )
  })
})
