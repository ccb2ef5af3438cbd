/**
 * Estimates the error of the device's clock from the timestamps of final blocks, which are all that
 * a light node sees.
 */
import type { TrustedState } from '../../core/light/stateHeader'

/**
 * The number of recent heads to sample. The estimate uses the head that arrived fastest, because
 * delay only makes the local clock seem ahead.
 */
const KEPT = 8
/** Fewer samples than this give no reliable estimate. */
const LEAST = 3
/**
 * Maximum expected age of a head on arrival, in block intervals. It covers the voting and the wait
 * for this node's next poll.
 */
const LATE_BLOCKS = 2
/** A smaller skew is ignored, because delivery delay could explain it. */
const OFF_MS = 60_000

export class HeadClock {
  #height = 0
  #risenAt = -Infinity
  /** Each head's timestamp minus the local time of its arrival, in ms. */
  readonly #ahead: number[] = []

  /**
   * Samples a head. Heads that arrive in quick succession are skipped, because they are old blocks
   * seen while catching up.
   */
  note({ height, timestamp }: Pick<TrustedState, 'height' | 'timestamp'>, now: number, blockIntervalMs: number): void {
    if (height <= this.#height) return
    const isLive = now - this.#risenAt >= blockIntervalMs / 2
    this.#height = height
    this.#risenAt = now
    if (!isLive) return
    this.#ahead.push(timestamp - now)
    if (this.#ahead.length > KEPT) this.#ahead.shift()
  }

  /**
   * @returns the room's time minus the device's time in ms, or 0 if they differ by less than a
   *   minute or there are too few samples
   */
  ahead(blockIntervalMs: number): number {
    if (this.#ahead.length < LEAST) return 0
    const best = Math.max(...this.#ahead)
    const ahead = best > 0 ? best : Math.min(0, best + LATE_BLOCKS * blockIntervalMs)
    return Math.abs(ahead) < OFF_MS ? 0 : ahead
  }
}
