import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareBytes, toHex, u32le } from '../../encoding/bytes.ts'
import { taggedHash } from '../../crypto/hash.ts'
import { CYCLE_START_POINTER, ticketOf, rankProducers } from './rotation.ts'
import type { Cycle } from './rotation.ts'

const keyOf = (number: number) => taggedHash('test-key', u32le(number))
const keys = (count: number) => Array.from({ length: count }, (_, i) => keyOf(i))
const seedOf = (number: number) => taggedHash('test-seed', u32le(number))
const hexes = (turns: readonly { publicKey: Uint8Array }[] | null) =>
  (turns ?? []).map(({ publicKey }) => toHex(publicKey))

/**
 * Runs the round-robin proposer order without building blocks. Returns the proposer ranking of each
 * height, grouped by cycle (one pass through all producers).
 */
function walk(heights: number, salt: number, membersAt: (height: number) => readonly Uint8Array[]) {
  const firsts: { height: number; cycle: number; publicKey: string; turns: string[] }[] = []
  let cycle: Cycle = { start: 1, seed: seedOf(salt), last: CYCLE_START_POINTER }
  let cycles = 0
  for (let height = 1; height <= heights; height++) {
    const members = membersAt(height)
    let turns = rankProducers(cycle, members)
    if (turns === null) {
      cycle = { start: height, seed: taggedHash('test-seed', seedOf(salt), u32le(height)), last: CYCLE_START_POINTER }
      cycles++
      turns = rankProducers(cycle, members)!
    }
    cycle = { ...cycle, last: turns[0]!.ticket }
    firsts.push({ height, cycle: cycles, publicKey: toHex(turns[0]!.publicKey), turns: hexes(turns) })
  }
  return firsts
}

describe('proposer rotation in the chaos family', () => {
  it('gives the same ranking for any order of the producer list (R1)', async () => {
    const seven = keys(7)
    await fc.assert(
      fc.property(fc.nat(1000), fc.shuffledSubarray(seven, { minLength: 7 }), fc.nat(6), (salt, shuffled, passed) => {
        const seed = seedOf(salt)
        const cycle = { start: 1, seed, last: passed === 0 ? CYCLE_START_POINTER : ticketOf(seed, seven[passed]!) }
        expect(hexes(rankProducers(cycle, shuffled))).toEqual(hexes(rankProducers(cycle, seven)))
      })
    )
  })

  it('ranks all n producers at every height, and ranks each producer first exactly once in a cycle of n heights', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 12 }), fc.nat(10_000), (count, salt) => {
        const members = keys(count)
        const allKeys = new Set(members.map(toHex))
        const walked = walk(3 * count, salt, () => members)
        for (let cycle = 0; cycle < 3; cycle++) {
          const heights = walked.filter(turn => turn.cycle === cycle)
          expect(heights).toHaveLength(count)
          expect(new Set(heights.map(({ publicKey }) => publicKey))).toEqual(allKeys)
        }
        for (const { turns } of walked) expect(new Set(turns)).toEqual(allKeys)
      }),
      { numRuns: 60 }
    )
  })

  it('while producers join and leave, ranks no producer first twice in a cycle, and ranks each staying producer first exactly once', async () => {
    await fc.assert(
      fc.property(
        fc.nat(10_000),
        fc.array(fc.array(fc.boolean(), { minLength: 9, maxLength: 9 }), { minLength: 60, maxLength: 60 }),
        (salt, presence) => {
          const pool = keys(9)
          // The first three producers never leave.
          const membersAt = (height: number) => pool.filter((_, i) => i < 3 || presence[height - 1]![i])
          const walked = walk(60, salt, membersAt)
          for (let cycle = 0; cycle < walked.at(-1)!.cycle; cycle++) {
            const firsts = walked.filter(turn => turn.cycle === cycle).map(({ publicKey }) => publicKey)
            expect(new Set(firsts).size).toBe(firsts.length)
            for (const permanent of pool.slice(0, 3))
              expect(firsts.filter(key => key === toHex(permanent))).toHaveLength(1)
          }
        }
      ),
      { numRuns: 40 }
    )
  })

  it('ranks the second-ranked producer of one height first at the next height of the same rotation cycle', () => {
    const walked = walk(40, 3, () => keys(8))
    for (const [i, turn] of walked.entries()) {
      const next = walked[i + 1]
      if (next === undefined || next.cycle !== turn.cycle) continue
      expect(next.publicKey).toBe(turn.turns[1])
      expect(next.turns).toEqual([...turn.turns.slice(1), turn.turns[0]])
    }
  })

  it('compares producers’ lottery tickets as unsigned bytes, so that a ticket with its top bit set ranks last', () => {
    const seed = seedOf(5)
    const middle = new Uint8Array(32)
    middle[0] = 0x80
    const low = (key: Uint8Array) => compareBytes(ticketOf(seed, key), middle) < 0
    const many = keys(24)
    const turns = rankProducers({ start: 1, seed, last: middle }, many)!
    const upper = many.filter(key => !low(key)).length
    expect(upper > 0 && upper < many.length, 'the sample has tickets with and without the top bit').toBe(true)
    expect(turns.map(({ publicKey }) => low(publicKey))).toEqual([
      ...Array<boolean>(upper).fill(false),
      ...Array<boolean>(many.length - upper).fill(true)
    ])
    const last = ticketOf(seed, turns[upper - 1]!.publicKey)
    expect(rankProducers({ start: 1, seed, last }, many), 'no ticket is left after the highest').toBeNull()
  })

  it('starts a new rotation cycle at every height if there is one producer, and returns no ranking if there are none', () => {
    expect(walk(5, 1, () => keys(1)).map(({ cycle }) => cycle)).toEqual([0, 1, 2, 3, 4])
    expect(rankProducers({ start: 1, seed: seedOf(1), last: CYCLE_START_POINTER }, [])).toBeNull()
  })
})

describe('fairness over 10,000 heights', () => {
  /**
   * The critical values of χ² for 6 and 41 degrees of freedom at p = 0.001. The seeds are fixed, so
   * the test is deterministic.
   */
  const CRITICAL_6 = 22.46
  const CRITICAL_41 = 74.74
  const chi = (counts: readonly number[]) => {
    const expected = counts.reduce((sum, count) => sum + count, 0) / counts.length
    return counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0)
  }
  const seven = keys(7).map(toHex)

  it.each([1, 2, 3])(
    'passes a chi-square test for a uniform choice of each cycle’s first producer and of each producer’s successor (sample chain %i)',
    salt => {
      const members = keys(7)
      const first = seven.map(() => 0)
      const after = seven.map(() => seven.map(() => 0))
      // Run 1,429 rotation cycles of seven heights each. Only the first ranking of each cycle is
      // counted. A test above shows that each later height merely shifts that ranking by one
      // position.
      for (let cycle = 0; cycle < Math.ceil(10_000 / 7); cycle++) {
        const turns = hexes(
          rankProducers(
            {
              start: 7 * cycle + 1,
              seed: taggedHash('test-seed', seedOf(salt), u32le(cycle)),
              last: CYCLE_START_POINTER
            },
            members
          )
        )
        const order = turns.map(key => seven.indexOf(key))
        first[order[0]!]!++
        for (const [position, key] of order.entries())
          if (position + 1 < order.length) after[key]![order[position + 1]!]!++
      }
      expect(chi(first)).toBeLessThan(CRITICAL_6)
      const pairs = after.flatMap((row, i) => row.filter((_, j) => j !== i))
      expect(pairs).toHaveLength(42)
      expect(chi(pairs)).toBeLessThan(CRITICAL_41)
    }
  )

  it('the chi-square test detects the bias of a producer order that is never reshuffled', () => {
    const stuck = seven.flatMap((_, i) => seven.filter((__, j) => j !== i).map((__, j) => (j === i % 6 ? 1428 : 0)))
    expect(chi(stuck)).toBeGreaterThan(CRITICAL_41)
  })
})
