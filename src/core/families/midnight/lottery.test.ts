import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareBytes, toHex, u32le } from '../../encoding/bytes.ts'
import { encode } from '../../encoding/codec.ts'
import { taggedHash } from '../../crypto/hash.ts'
import { drawLeader, leaderDraw, LeaderMemory, NO_LEADER } from './lottery.ts'

const keys = Array.from({ length: 8 }, (_, i) => taggedHash('test-key', u32le(i))).sort(compareBytes)
const seedAt = (i: number) => taggedHash('seed', u32le(i))
const weighted = (...weights: number[]) => weights.map((weight, i) => ({ publicKey: keys[i]!, weight }))
const bytes32 = fc.uint8Array({ minLength: 32, maxLength: 32 })

describe('leader lottery of the midnight family', () => {
  it('draws the same leader for any order of the candidates', async () => {
    await fc.assert(
      fc.property(
        bytes32,
        fc.array(fc.integer({ min: 1, max: 100 }), { minLength: 1, maxLength: 8 }),
        fc.nat(),
        (seed, weights, offset) => {
          const candidates = weighted(...weights)
          const rotated = candidates.map((_, i) => candidates[(i + offset) % candidates.length]!)
          expect(drawLeader(seed, [...rotated].reverse())).toEqual(drawLeader(seed, candidates))
        }
      )
    )
  })

  it('draws the same leader as a simple lottery that lists each candidate once per unit of weight', async () => {
    await fc.assert(
      fc.property(
        bytes32,
        fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 8 }),
        (seed, weights) => {
          const expanded = weights.flatMap((weight, i) => Array<number>(weight).fill(i))
          const pointer = Number((BigInt(`0x${toHex(leaderDraw(seed))}`) * BigInt(expanded.length)) / (1n << 256n))
          expect(drawLeader(seed, weighted(...weights))).toBe(keys[expanded[pointer]!])
        }
      )
    )
  })

  it('always draws a sole candidate, and returns null for no candidates', () => {
    for (let i = 0; i < 50; i++) expect(drawLeader(seedAt(i), weighted(1))).toBe(keys[0])
    expect(drawLeader(seedAt(0), [])).toBeNull()
  })

  it('selects the first candidate for the lowest random values and the last candidate for the highest', () => {
    let low = 0
    let high = 0
    for (let i = 0; i < 4000; i++) {
      const first = leaderDraw(seedAt(i))[0]!
      if (first === 0x00)
        expect(drawLeader(seedAt(i), weighted(...Array<number>(8).fill(1))), String(low++)).toBe(keys[0])
      if (first === 0xff)
        expect(drawLeader(seedAt(i), weighted(...Array<number>(8).fill(1))), String(high++)).toBe(keys[7])
    }
    expect(low > 0 && high > 0).toBe(true)
  })

  it('uses different hash tags for the leader lottery and for proposer ranking, so that the ranking hashes reveal nothing about the leader', () => {
    expect(leaderDraw(seedAt(1))).not.toEqual(taggedHash('rank', seedAt(1)))
  })

  it('stores only the public keys of the next two leaders in the state', () => {
    expect(encode(LeaderMemory, { next: keys[0]!, afterNext: NO_LEADER })).toHaveLength(64)
  })
})
