/**
 * Computes the position of the countdown dial. Its hand reaches twelve o'clock when the next block
 * is due. Every step of the hand causes a repaint, so the dial uses as few steps as possible while
 * staying readable.
 */

/**
 * The possible tick lengths. Each divides one second, so the seconds label changes together with
 * the hand.
 */
const TICK_OPTIONS_MS = [1000, 500]
/**
 * The preferred number of steps of the dial's hand per block interval, which is enough for the hand
 * to appear to move. No step is shorter than 500 ms, so a two-second interval gets only four steps.
 */
const PREFERRED_STEPS = 8

/**
 * At this block interval or below, the eye cannot follow individual blocks, so animations are
 * turned off.
 */
export const RAPID_INTERVAL_MS = 1500

/** Returns the milliseconds between two steps of the hand. */
const tickOf = (intervalMs: number): number =>
  TICK_OPTIONS_MS.find(tick => intervalMs >= PREFERRED_STEPS * tick) ?? TICK_OPTIONS_MS.at(-1)!

export interface DialReading {
  /** The time until the next block is due, rounded up to whole ticks, or 0 once it is due. */
  remainingMs: number
  /** The fraction of the interval that has elapsed, from 0 to 1. */
  share: number
  /** Time until the reading changes, or Infinity if it will not change before the next round. */
  nextMs: number
}

/** Estimates when the next block is due, for a node that does not take part in rounds. */
export const nextBlockDueAt = (lastBlockAt: number, intervalMs: number, now: number): number =>
  lastBlockAt + intervalMs * Math.max(1, Math.ceil((now - lastBlockAt) / intervalMs))

/**
 * Returns the dial's reading when the next block is due in `remainingMs`. With rapid blocks the
 * hand stays at twelve, and the countdown shows zero only when a block is overdue.
 */
export function readDial(remainingMs: number, intervalMs: number): DialReading {
  const rapid = intervalMs <= RAPID_INTERVAL_MS
  const untilMidnight = remainingMs + (rapid ? RAPID_INTERVAL_MS : 0)
  if (untilMidnight <= 0) return { remainingMs: 0, share: 1, nextMs: Infinity }
  if (rapid) return { remainingMs: intervalMs, share: 1, nextMs: untilMidnight }
  const tick = tickOf(intervalMs)
  const shown = tick * Math.ceil(remainingMs / tick)
  return { remainingMs: shown, share: Math.max(0, 1 - shown / intervalMs), nextMs: remainingMs - (shown - tick) }
}

/**
 * Returns the dial's reading for a node that does not take part in rounds. The countdown stays at
 * zero for one tick and then restarts, whether or not a block has arrived.
 */
export function readFollowerDial(lastBlockAt: number, intervalMs: number, now: number): DialReading {
  const reading = readDial(nextBlockDueAt(lastBlockAt, intervalMs, now) - now, intervalMs)
  return { ...reading, nextMs: Math.min(reading.nextMs, tickOf(intervalMs)) }
}
