import { describe, expect, it } from 'vitest'
import { TENTATIVE_AFTER_SLOTS } from '../../core/consensus/rankedRounds'
import { Silence } from './silence'

const PACE = { blockIntervalMs: 2000, slotMs: 1000 }
const LONG_MS = 4 * PACE.blockIntervalMs + TENTATIVE_AFTER_SLOTS * PACE.slotMs

/** Reports the same height to the detector once per second. */
function hears(silence: Silence, height: number, fromMs: number, forMs: number): Silence {
  for (let now = fromMs; now <= fromMs + forMs; now += 1000) silence.note(height, now, PACE.blockIntervalMs)
  return silence
}

describe('StallDetector', () => {
  it('reports a stall once full nodes would, and clears it at the next final block', () => {
    const silence = hears(new Silence(), 7, 0, LONG_MS - 1000)
    expect(silence.isLong(PACE, 0)).toBe(false)
    silence.note(7, LONG_MS, PACE.blockIntervalMs)
    expect(silence.isLong(PACE, 0)).toBe(true)
    expect(silence.isLong(PACE, 1), 'not stalled if the family\'s rounds may take one more slot').toBe(false)
    silence.note(8, LONG_MS + 1000, PACE.blockIntervalMs)
    expect(silence.isLong(PACE, 0)).toBe(false)
  })
  it('ignores time spent suspended and a clock that is set back', () => {
    const silence = hears(new Silence(), 7, 0, 3000)
    silence.note(7, 3_600_000, PACE.blockIntervalMs)
    silence.note(7, 1000, PACE.blockIntervalMs)
    expect(silence.isLong(PACE, 0)).toBe(false)
  })
  it('reports no stall before the first head', () => expect(hears(new Silence(), 0, 0, 10 * LONG_MS).isLong(PACE, 0)).toBe(false))
})
