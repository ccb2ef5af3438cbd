import { describe, expect, it } from 'vitest'
import { proportionOf, shareOf } from './estimates.ts'

describe('confidence intervals', () => {
  it("are Wilson's for independent trials", () => {
    const { rate, low, high } = proportionOf({ hits: 50, total: 100 })
    expect([rate, low, high].map(value => value.toFixed(4))).toEqual(['0.5000', '0.4038', '0.5962'])
  })

  it('do not claim certainty when no trial or every trial succeeds', () => {
    expect(proportionOf({ hits: 0, total: 100 })).toMatchObject({ low: 0, high: expect.closeTo(0.037, 3) })
    expect(proportionOf({ hits: 100, total: 100 })).toMatchObject({ low: expect.closeTo(0.963, 3), high: 1 })
  })

  it('follow the spread between runs for a share of blocks', () => {
    const { rate, high } = shareOf([40, 50, 60].map(hits => ({ hits, total: 100 })))
    expect(rate).toBe(0.5)
    expect(high).toBeCloseTo(0.5 + (1.96 * 0.1) / Math.sqrt(3), 12)
  })
})
