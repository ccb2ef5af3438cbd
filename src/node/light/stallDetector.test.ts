import { describe, expect, it } from 'vitest'
import { TENTATIVE_AFTER_SLOTS } from '#core/consensus/rankedRounds'
import { StallDetector } from './stallDetector.ts'

const TIMING = { blockIntervalMs: 2000, slotMs: 1000 }
const STALL_MS = 4 * TIMING.blockIntervalMs + TENTATIVE_AFTER_SLOTS * TIMING.slotMs

/** Reports the same height to the detector once per second. */
function observe(detector: StallDetector, height: number, fromMs: number, forMs: number): StallDetector {
  for (let now = fromMs; now <= fromMs + forMs; now += 1000) detector.note(height, now, TIMING.blockIntervalMs)
  return detector
}

describe('StallDetector', () => {
  it('reports a stall after too long without a final block, and clears it when the next one arrives', () => {
    const detector = observe(new StallDetector(), 7, 0, STALL_MS - 1000)
    expect(detector.isStalled(TIMING, 0)).toBe(false)
    detector.note(7, STALL_MS, TIMING.blockIntervalMs)
    expect(detector.isStalled(TIMING, 0)).toBe(true)
    expect(detector.isStalled(TIMING, 1), "not stalled if the family's rounds may take one more slot").toBe(false)
    detector.note(8, STALL_MS + 1000, TIMING.blockIntervalMs)
    expect(detector.isStalled(TIMING, 0)).toBe(false)
  })
  it('does not report a stall because the device was suspended or its clock was set back', () => {
    const detector = observe(new StallDetector(), 7, 0, 3000)
    detector.note(7, 3_600_000, TIMING.blockIntervalMs)
    detector.note(7, 1000, TIMING.blockIntervalMs)
    expect(detector.isStalled(TIMING, 0)).toBe(false)
  })
  it('reports no stall before it has seen any final block', () =>
    expect(observe(new StallDetector(), 0, 0, 10 * STALL_MS).isStalled(TIMING, 0)).toBe(false))
})
