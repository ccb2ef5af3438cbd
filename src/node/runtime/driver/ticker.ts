/**
 * Runs a node's periodic work (each run is a beat), wakes its core at the requested time and
 * measures event loop delay.
 */
import type { Clock } from '../../clock.ts'

/**
 * If two periodic runs are this far apart, the core is woken too, because its wake-up timer may be
 * just as late. A clock that was set back also wakes it, so that it requests a new wake-up time.
 */
const LATE_BEAT_MS = 2000
/**
 * The time span of one bucket of recorded event loop delays. The buckets together cover the last
 * minute.
 */
const GAP_BUCKET_MS = 10_000
const GAP_BUCKETS = 6

export class Ticker {
  readonly clock: Clock
  readonly intervalMs: number
  readonly beat: () => void
  readonly wake: () => void
  /** The time of the last periodic run (beat), in milliseconds since the Unix epoch. */
  lastBeatAt: number
  #cancelWake: (() => void) | null = null
  #wakesAt = Infinity
  /** When the current timer fires, which may be earlier than `#wakesAt`. */
  #firesAt = Infinity
  #gaps: number[] = Array.from({ length: GAP_BUCKETS }, () => 0)
  #gapAt: number

  /**
   * @param beat runs the node's periodic work
   * @param wake delivers a tick to the core
   */
  constructor(clock: Clock, intervalMs: number, beat: () => void, wake: () => void) {
    this.clock = clock
    this.intervalMs = intervalMs
    this.beat = beat
    this.wake = wake
    this.lastBeatAt = this.#gapAt = clock.now()
  }

  /**
   * Runs a beat and schedules the next. Call it once; the beats continue until the clock's timers
   * are cancelled.
   */
  start(): void {
    const now = this.clock.now()
    const gap = now - this.lastBeatAt
    if (Math.abs(now - this.#gapAt) >= GAP_BUCKET_MS) {
      this.#gaps = [0, ...this.#gaps.slice(0, GAP_BUCKETS - 1)]
      this.#gapAt = now
    }
    this.#gaps[0] = Math.max(this.#gaps[0] ?? 0, gap - this.intervalMs)
    this.lastBeatAt = now
    this.clock.after(this.intervalMs, () => this.start())
    if (gap > LATE_BEAT_MS || gap < 0) this.wake()
    this.beat()
  }

  /**
   * Sets the next wake-up time, replacing the previous one. Most peer messages postpone it
   * slightly. In that case the existing timer fires early and is set again, which is cheaper than
   * replacing it for every message.
   */
  wakeAt(at: number): void {
    this.#wakesAt = at
    if (at >= this.#firesAt) return
    this.#cancelWake?.()
    this.#firesAt = at
    this.#cancelWake = this.clock.after(Math.max(0, at - this.clock.now()), () => this.#onTimer())
  }

  #onTimer(): void {
    const at = this.#wakesAt
    this.#firesAt = this.#wakesAt = Infinity
    if (at <= this.clock.now()) this.wake()
    else this.wakeAt(at)
  }

  /** The longest delay of the periodic timer in the last minute. */
  get worstGapMs(): number {
    return Math.max(...this.#gaps)
  }
}
