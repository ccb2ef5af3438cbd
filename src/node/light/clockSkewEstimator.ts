/**
 * Estimates the error of the device's clock from the timestamps of final blocks, which are all that
 * a light node sees.
 */
import type { TrustedState } from '#core/light/stateHeader'

/**
 * The number of recent final blocks to sample. The estimate uses the block that arrived fastest,
 * because network delay can only make the local clock seem ahead.
 */
const MAX_SAMPLES = 8
/** The minimum number of final blocks needed for a reliable estimate of the clock error. */
const MIN_SAMPLES = 3
/**
 * The maximum expected time between a final block's timestamp and its arrival at this node, in
 * block intervals. It covers the voting and the wait for this node's next poll.
 */
const MAX_DELAY_BLOCKS = 2
/** The smallest clock error that is reported. Delivery delay could explain a smaller one. */
const MIN_REPORTED_SKEW_MS = 60_000

export class ClockSkewEstimator {
  #height = 0
  #advancedAt = -Infinity
  /** Each head's timestamp minus the local time of its arrival, in ms. */
  readonly #samples: number[] = []

  /**
   * Takes a clock sample from a new head block. Heads that arrive in quick succession are skipped,
   * because they are old blocks seen while catching up.
   */
  note({ height, timestamp }: Pick<TrustedState, 'height' | 'timestamp'>, now: number, blockIntervalMs: number): void {
    if (height <= this.#height) return
    const isLive = now - this.#advancedAt >= blockIntervalMs / 2
    this.#height = height
    this.#advancedAt = now
    if (!isLive) return
    this.#samples.push(timestamp - now)
    if (this.#samples.length > MAX_SAMPLES) this.#samples.shift()
  }

  /**
   * @returns the room's time minus the device's time in ms, or 0 if they differ by less than a
   *   minute or there are too few samples
   */
  ahead(blockIntervalMs: number): number {
    if (this.#samples.length < MIN_SAMPLES) return 0
    const best = Math.max(...this.#samples)
    const ahead = best > 0 ? best : Math.min(0, best + MAX_DELAY_BLOCKS * blockIntervalMs)
    return Math.abs(ahead) < MIN_REPORTED_SKEW_MS ? 0 : ahead
  }
}
