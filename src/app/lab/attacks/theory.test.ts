import { describe, expect, it } from 'vitest'
import { exactSuccess, nakamotoSuccess, selfishShare, selfishThreshold } from './theory.ts'

function confirmationsForOneInAThousand(success: (q: number, confirmations: number) => number, q: number) {
  let confirmations = 0
  while (success(q, confirmations) >= 0.001) confirmations++
  return confirmations
}
const HASH_POWERS = [0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4, 0.45]

describe('the double-spend formulas', () => {
  it.each([
    [0.1, 0, 1, 1],
    [0.1, 1, 0.2045873, 0.2],
    [0.1, 2, 0.0509779, 0.056],
    [0.1, 3, 0.0131722, 0.01712],
    [0.1, 6, 0.0002428, 0.0005914],
    [0.1, 10, 0.0000012, 0.0000079],
    [0.3, 5, 0.1773523, 0.1976173],
    [0.3, 10, 0.0416605, 0.0651067],
    [0.3, 50, 0.0000006, 0.0000311]
  ])('match the published values for q = %f and %i confirmations', (q, confirmations, nakamoto, exact) => {
    expect(nakamotoSuccess(q, confirmations)).toBeCloseTo(nakamoto, 7)
    expect(exactSuccess(q, confirmations)).toBeCloseTo(exact, 7)
  })

  it('need the published numbers of confirmations for a risk below 0.1 %', () => {
    const needed = (success: typeof nakamotoSuccess) => HASH_POWERS.map(q => confirmationsForOneInAThousand(success, q))
    expect(needed(nakamotoSuccess)).toEqual([5, 8, 11, 15, 24, 41, 89, 340])
    expect(needed(exactSuccess)).toEqual([6, 9, 13, 20, 32, 58, 133, 539])
  })

  it('differ in both directions: the approximation is too high at one confirmation and too low at ten', () => {
    for (const q of [0.1, 0.2, 0.3, 0.4]) {
      expect(nakamotoSuccess(q, 1)).toBeGreaterThan(exactSuccess(q, 1))
      expect(nakamotoSuccess(q, 10)).toBeLessThan(exactSuccess(q, 10))
    }
  })

  it.each([0.5, 0.51, 0.6])('give certain success to a patient attacker with q = %f', q => {
    expect(nakamotoSuccess(q, 6)).toBe(1)
    expect(exactSuccess(q, 6)).toBe(1)
  })

  it('account for an attacker that gives up', () => {
    // Giving up one block behind leaves two ways to win: the next block, or a tie and the one after.
    expect(exactSuccess(0.5, 1, 1)).toBeCloseTo(0.5 + 0.5 * 0.5, 12)
    expect(exactSuccess(0.3, 1, 1)).toBeCloseTo(0.3 + 0.7 * 0.3, 12)
    expect(exactSuccess(0.6, 1, 1)).toBeCloseTo(0.6 + 0.4 * 0.6, 12)
    expect(exactSuccess(0.3, 6, 100)).toBeCloseTo(exactSuccess(0.3, 6), 12)
  })
})

describe('the selfish-mining formula', () => {
  it.each([
    [0, 1 / 3],
    [0.5, 1 / 4],
    [1, 0]
  ])('breaks even at the published threshold for gamma = %f', (gamma, threshold) => {
    expect(selfishThreshold(gamma)).toBeCloseTo(threshold, 12)
    expect(selfishShare(threshold, gamma)).toBeCloseTo(threshold, 12)
    expect(selfishShare(threshold + 0.01, gamma)).toBeGreaterThan(threshold + 0.01)
  })

  it('loses below the threshold, and takes the whole chain with half of the hash power', () => {
    expect(selfishShare(0.2, 0)).toBeLessThan(0.2)
    expect(selfishShare(0.4, 0)).toBeCloseTo(0.4837, 4)
    expect(selfishShare(0.5, 0)).toBeCloseTo(1, 12)
  })
})
