import { describe, expect, it } from 'vitest'
import { readFollowerDial, RAPID_INTERVAL_MS, readDial, nextBlockDueAt } from './dialReading.ts'

/**
 * Returns every value that the countdown dial shows during one block interval. It simulates a timer
 * that waits `nextMs` between readings.
 */
function readings(intervalMs: number): number[] {
  const shown: number[] = []
  for (let left = intervalMs; ;) {
    const { remainingMs, nextMs } = readDial(left, intervalMs)
    shown.push(remainingMs)
    if (nextMs === Infinity) return shown
    expect(nextMs).toBeGreaterThan(0)
    left -= nextMs
  }
}

describe('readDial', () => {
  it('counts down to zero in steps of half a second, or of one second for long block intervals', () => {
    expect(readings(2000)).toEqual([2000, 1500, 1000, 500, 0])
    expect(readings(4000)).toEqual([4000, 3500, 3000, 2500, 2000, 1500, 1000, 500, 0])
    expect(readings(10_000)).toHaveLength(11)
    expect(readings(60_000)).toHaveLength(61)
  })

  it('rounds the remaining time up to a whole countdown step at any point in the block interval', () => {
    expect(readDial(1999, 2000)).toEqual({ remainingMs: 2000, share: 0, nextMs: 499 })
    expect(readDial(1500, 2000)).toEqual({ remainingMs: 1500, share: 0.25, nextMs: 500 })
    // Clock skew between machines can make the next block due more than one interval from now.
    expect(readDial(2600, 2000)).toMatchObject({ remainingMs: 3000, share: 0 })
  })

  it('shows no countdown for very short block intervals, and shows zero only when a block is overdue', () => {
    expect(readings(600)).toEqual([600, 0])
    expect(readDial(-RAPID_INTERVAL_MS + 1, 600).remainingMs).toBe(600)
    expect(readDial(-RAPID_INTERVAL_MS, 600).remainingMs).toBe(0)
  })
})

describe('the countdown dial on a node that does not take part in consensus rounds', () => {
  it.each([
    [1000, 4000],
    [4000, 4000],
    [4001, 8000],
    [0, 4000]
  ])('at time %i ms, estimates that the next block is due at %i ms', (now, due) =>
    expect(nextBlockDueAt(0, 4000, now)).toBe(due)
  )
  it('restarts the countdown when no block arrives', () => {
    const shown: number[] = []
    for (let now = 0; now <= 8000;) {
      const { remainingMs, nextMs } = readFollowerDial(0, 4000, now)
      shown.push(remainingMs)
      now += nextMs
    }
    expect(shown).toEqual([
      4000, 3500, 3000, 2500, 2000, 1500, 1000, 500, 0, 3500, 3000, 2500, 2000, 1500, 1000, 500, 0
    ])
  })
})
