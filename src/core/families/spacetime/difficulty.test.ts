import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { u32le } from '../../encoding/bytes.ts'
import { taggedHash } from '../../crypto/hash.ts'
import {
  DAMPING,
  EASE_AFTER_WINDOWS,
  effectiveDifficulty,
  expectedLeaves,
  scorePositionPermille,
  expectedPeriod,
  initialDifficulty,
  PERMILLE,
  PROOFS_PER_WINDOW,
  RETARGET_BLOCKS,
  retarget,
  scoreNumber,
  targetOf
} from './difficulty.ts'

const MAX = (1n << 256n) - 1n
const U64 = (1n << 64n) - 1n
const u64 = fc.bigInt({ min: 1n, max: U64 })
const score256 = fc.uint8Array({ minLength: 32, maxLength: 32 }).map(scoreNumber)
/** Returns a deterministic pseudorandom number that stands in for the score of a proof of space. */
const scoreAt = (number: number) => scoreNumber(taggedHash('test-score', u32le(number)))

describe('expectedLeaves', () => {
  it('adds up all owners’ disk space, but counts the largest owner’s only up to twice the total of the other owners', () => {
    expect(expectedLeaves([])).toBe(0n)
    expect(expectedLeaves([1 << 21]), 'a sole owner is not capped').toBe(1n << 21n)
    expect(expectedLeaves([16, 8, 48])).toBe(72n)
    expect(expectedLeaves([16, 8, 1 << 21])).toBe(72n)
    expect(expectedLeaves([1 << 21, 1 << 20, 8])).toBe(BigInt(2 ** 21 + 2 ** 20 + 8))
  })
})

describe('score target', () => {
  it('computes the score target as (2^256 − 1) / difficulty and reads scores as big-endian numbers', () => {
    expect(targetOf(1n, 0)).toBe(MAX)
    expect(targetOf(3n, 0)).toBe(MAX / 3n)
    expect(targetOf(U64, 0)).toBe((1n << 192n) + (1n << 128n) + (1n << 64n) + 1n)
    expect(scoreNumber(Uint8Array.of(1, 2))).toBe(258n)
    expect(scoreNumber(new Uint8Array(32).fill(255))).toBe(MAX)
    expect(scoreNumber(new Uint8Array(32).fill(128, 0, 1))).toBe(1n << 255n)
  })

  it('sets the score target so that, at difficulty d, one in d proofs of space meets the target on average', () => {
    for (const difficulty of [2n, 7n, 30n]) {
      const hits = Array.from({ length: 20_000 }, (_, i) => scoreAt(i) < targetOf(difficulty, 0)).filter(Boolean).length
      const expected = 20_000 / Number(difficulty)
      expect(Math.abs(hits - expected), `difficulty ${difficulty}`).toBeLessThan(4 * Math.sqrt(expected))
    }
  })

  it(
    'yields nine valid proofs per challenge on average at the initial difficulty, so challenges without a proof are rare',
    { tags: 'slow' },
    () => {
      expect([0n, 1n, 2n, 3n, 4n, 256n, 1n << 37n].map(initialDifficulty)).toEqual([
        0n,
        1n,
        1n,
        1n,
        1n,
        29n,
        15270994831n
      ])
      const leaves = 120
      const target = targetOf(initialDifficulty(BigInt(leaves)), 0)
      const windows = Array.from(
        { length: 2000 },
        (_, window) =>
          Array.from({ length: leaves }, (_, i) => scoreAt(window * leaves + i)).filter(score => score < target).length
      )
      const mean = windows.reduce((sum, count) => sum + count, 0) / windows.length
      expect(mean).toBeGreaterThan(0.95 * Number(PROOFS_PER_WINDOW))
      expect(mean).toBeLessThan(1.05 * Number(PROOFS_PER_WINDOW))
      // A challenge window has no valid proof with probability e^−9 ≈ 0.01 %, or about one in
      // 8,000.
      expect(windows.filter(count => count === 0).length).toBeLessThan(3)
    }
  )

  it('caps the difficulty so that a challenge yields at least six valid proofs on average, and uses the initial difficulty when the state has none', () => {
    expect(effectiveDifficulty(0n, 300n)).toBe(34n)
    expect(effectiveDifficulty(40n, 300n)).toBe(40n)
    expect(effectiveDifficulty(U64, 300n)).toBe(50n)
    expect(effectiveDifficulty(U64, 0n)).toBe(1n)
    expect(effectiveDifficulty(0n, 0n)).toBe(1n)
  })
})

describe('scorePositionPermille', () => {
  it('schedules an average of three proofs of space in the first time slot, at any network size', () => {
    for (const leaves of [16, 100, 1000]) {
      let below = 0
      const windows = 20_000 / leaves
      for (let i = 0; i < windows * leaves; i++)
        if (scorePositionPermille(scoreAt(i), BigInt(leaves), 0) < PERMILLE) below++
      expect(Math.abs(below / windows - 3), `${leaves} leaves`).toBeLessThan(4 * Math.sqrt(3 / windows))
    }
  })

  it('computes the wait for a proof’s score exactly, even for networks so large that floating point would round it', () => {
    expect(scorePositionPermille(0n, 1n << 37n, 0)).toBe(0)
    expect(scorePositionPermille(MAX, 1n << 37n, 0)).toBe(Math.floor((1000 * 2 ** 37 - 1) / 3))
    expect(scorePositionPermille(1n << 255n, 6n, 0)).toBe(1000)
    expect(scorePositionPermille((1n << 255n) - 1n, 6n, 0)).toBe(999)
  })

  it('never schedules a proof with a worse score earlier than a proof with a better score', async () => {
    await fc.assert(
      fc.property(score256, score256, fc.bigInt({ min: 1n, max: 1n << 37n }), fc.nat(5000), (a, b, leaves, window) => {
        const [low, high] = a < b ? [a, b] : [b, a]
        expect(scorePositionPermille(low, leaves, window)).toBeLessThanOrEqual(
          scorePositionPermille(high, leaves, window)
        )
      })
    )
  })
})

describe('easing the difficulty after challenge windows without a proof', () => {
  it('doubles the score target and halves every proposer’s wait after each run of 20 challenges without a valid proof', () => {
    expect(targetOf(64n, EASE_AFTER_WINDOWS - 1)).toBe(MAX / 64n)
    expect(targetOf(64n, EASE_AFTER_WINDOWS)).toBe((MAX / 64n) * 2n)
    expect(targetOf(64n, 5 * EASE_AFTER_WINDOWS)).toBe((MAX / 64n) * 32n)
    expect(scorePositionPermille(1n << 255n, 64n, EASE_AFTER_WINDOWS)).toBe(5333)
    expect(scorePositionPermille(1n << 255n, 64n, 6 * EASE_AFTER_WINDOWS)).toBe(166)
    expect(scorePositionPermille(1n << 255n, 64n, 0xffff_ffff)).toBe(166)
  })

  it('lowers the difficulty until any proof qualifies for the first time slot, within 760 challenges without a valid proof', async () => {
    await fc.assert(
      fc.property(score256, u64, fc.bigInt({ min: 1n, max: 1n << 37n }), (score, stored, leaves) => {
        const window = EASE_AFTER_WINDOWS * leaves.toString(2).length
        expect(window).toBeLessThanOrEqual(38 * EASE_AFTER_WINDOWS)
        expect(score < targetOf(effectiveDifficulty(stored, leaves), window)).toBe(true)
        expect(scorePositionPermille(score, leaves, window)).toBeLessThan(PERMILLE)
      })
    )
  })

  it('keeps the score target within 512 bits after four billion challenges without a proof', () => {
    expect(targetOf(U64, 0xffff_ffff).toString(2).length).toBeLessThanOrEqual(512)
  })
})

describe('retarget', () => {
  it.each([
    // Each row holds the difficulty, expected duration, actual duration, next difficulty and a
    // reason.
    [100n, 1000n, 1000n, 100n, 'on time'],
    [100n, 1000n, 2000n, 88n, 'twice as slow: a quarter of the way from 100 to 50 is 87.5, rounded up'],
    [100n, 1000n, 500n, 125n, 'twice as fast: a quarter of the way from 100 to 200'],
    [100n, 1000n, 1_000_000_000n, 75n, 'a very long period lowers the difficulty by a quarter'],
    [1n, 1000n, 1_000_000n, 1n, 'never below 1'],
    [1n, 1000n, 0n, 251n, 'a duration of zero counts as one millisecond'],
    [1n << 63n, 7n, 7n, 1n << 63n, 'the top bit of a u64 is preserved'],
    [
      (1n << 63n) + 1n,
      1_120_000n,
      1_120_000n,
      (1n << 63n) + 1n,
      'the lowest bit is preserved too, which a double would lose'
    ],
    [(1n << 63n) + 1n, 3n, 2n, 10_376_293_541_461_622_785n, 'a large difficulty rises by exactly one eighth'],
    [U64, 2n, 1n, U64, 'no overflow'],
    [U64, 1n, 2n, 16_140_901_064_495_857_663n, 'the maximum difficulty falls by exactly one eighth']
  ])(
    'given difficulty %i, an expected duration of %i ms and an actual duration of %i ms, returns difficulty %i (case %#)',
    (difficulty, expected, actual, next, why) => {
      expect(retarget(difficulty, expected, actual), why).toBe(next)
    }
  )

  it('matches the exact difficulty adjustment formula for all inputs, after rounding to the nearest integer and clamping to a u64', async () => {
    await fc.assert(
      fc.property(
        u64,
        fc.bigInt({ min: 1n, max: 1n << 50n }),
        fc.bigInt({ min: 1n, max: 1n << 53n }),
        (difficulty, expected, actual) => {
          const next = retarget(difficulty, expected, actual)
          // The unrounded new difficulty, multiplied by 4 · `actual` to keep it an integer.
          const exact = difficulty * ((DAMPING - 1n) * actual + expected)
          const bounded = next === U64 || next === 1n
          const error = next * DAMPING * actual - exact
          expect(bounded || (2n * error <= DAMPING * actual && -2n * error <= DAMPING * actual)).toBe(true)
          expect(next >= 1n && next <= U64).toBe(true)
          // One adjustment lowers the difficulty by at most a quarter.
          expect(4n * next + 2n >= 3n * difficulty || next === U64).toBe(true)
        }
      )
    )
  })

  it('lowers the difficulty when most disk space is offline, until the only remaining block delay is the wait for the best proof’s time slot', () => {
    const [interval, slot, slots, leaves, onlineLeaves] = [10_000, 1200, 9, 3000n, 600]
    // The number of random values drawn so far. `lowest` hashes this counter to simulate the best
    // score that the online disk space would produce.
    let draws = 0
    const lowest = () => {
      const u = Number(scoreAt(draws++) >> 204n) / 2 ** 52
      return (BigInt(Math.floor((-Math.log(1 - u) / onlineLeaves) * 2 ** 52)) << 204n) + 1n
    }
    let difficulty = initialDifficulty(leaves)
    const paces: number[] = []
    for (let period = 0; period < 60; period++) {
      let elapsed = 0
      for (let block = 0; block < RETARGET_BLOCKS; block++) {
        for (let window = 0; ; window++) {
          const score = lowest()
          const slotIndex = Math.floor(scorePositionPermille(score, leaves, window) / PERMILLE)
          if (slotIndex >= slots || score >= targetOf(effectiveDifficulty(difficulty, leaves), window)) continue
          elapsed += interval + (window * slots + slotIndex) * slot
          break
        }
      }
      difficulty = retarget(difficulty, expectedPeriod(interval, slot), BigInt(elapsed))
      paces.push(elapsed / RETARGET_BLOCKS)
    }
    const mean = (some: readonly number[]) => some.reduce((sum, pace) => sum + pace, 0) / some.length
    // A fifth of the disk space is online, so a slot has 0.6 proofs instead of 3. On average, the
    // best proof then waits 1/(e^0.6 − 1) = 1.22 slots.
    expect(mean(paces.slice(0, 3)), 'blocks are slow at first, with two proofs per window').toBeGreaterThan(12_000)
    expect(Math.abs(mean(paces.slice(30)) / (interval + 1.22 * slot) - 1)).toBeLessThan(0.01)
  })
})
