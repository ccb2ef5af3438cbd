import type { Clock } from '#node/clock'

/** A `Clock` backed by the system time and timers. Works in a tab, a worker or a server. */
export const systemClock: Clock = {
  now: () => Date.now(),
  after(ms, callback) {
    const timer = setTimeout(callback, Math.min(ms, 0x7fff_ffff))
    return () => clearTimeout(timer)
  }
}
