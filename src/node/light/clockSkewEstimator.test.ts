import { describe, expect, it } from 'vitest'
import { ClockSkewEstimator } from './clockSkewEstimator.ts'

const INTERVAL_MS = 2000
const START = 1_800_000_000_000

/**
 * Returns an estimator that has seen one block every two seconds. Each block arrived `delayMs`
 * after its timestamp, and the local clock is wrong by `skewMs`.
 */
function estimatorAfter(skewMs: number, delayMs: number, blocks: number): ClockSkewEstimator {
  const clock = new ClockSkewEstimator()
  for (let height = 1; height <= blocks; height++) {
    const timestamp = START + height * INTERVAL_MS
    clock.note({ height, timestamp }, timestamp + delayMs + skewMs, INTERVAL_MS)
  }
  return clock
}

describe('ClockSkewEstimator', () => {
  it('ignores a clock error of less than one minute, even when blocks arrive late', () => {
    for (const delayMs of [0, 1500, 4000])
      for (const skewMs of [-50_000, 0, 50_000]) expect(estimatorAfter(skewMs, delayMs, 20).ahead(INTERVAL_MS)).toBe(0)
  })
  it('measures a skew of ten minutes in either direction to within a few seconds', () => {
    expect(Math.abs(estimatorAfter(-600_000, 1500, 4).ahead(INTERVAL_MS) - 600_000)).toBeLessThan(5000)
    expect(Math.abs(estimatorAfter(600_000, 1500, 4).ahead(INTERVAL_MS) + 600_000)).toBeLessThan(5000)
  })
  it('reports no skew if it has seen only two blocks or is catching up on old blocks', () => {
    expect(estimatorAfter(-600_000, 0, 2).ahead(INTERVAL_MS)).toBe(0)
    const clock = new ClockSkewEstimator()
    const now = START + 10_000 * INTERVAL_MS
    for (let height = 1; height <= 50; height++)
      clock.note({ height, timestamp: START + height * INTERVAL_MS }, now + height, INTERVAL_MS)
    expect(clock.ahead(INTERVAL_MS)).toBe(0)
  })
  it('stops reporting a skew within a few blocks after the clock is corrected', () => {
    const clock = estimatorAfter(-600_000, 500, 10)
    for (let height = 11; height <= 20; height++)
      clock.note({ height, timestamp: START + height * INTERVAL_MS }, START + height * INTERVAL_MS + 500, INTERVAL_MS)
    expect(clock.ahead(INTERVAL_MS)).toBe(0)
  })
})
