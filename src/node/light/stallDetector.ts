/**
 * Detects a stalled chain from the time since the last final block, because a light node sees no
 * votes or rounds.
 */
import type { ChainConfig } from '#core/schema'

/**
 * The number of block intervals that may normally pass without a new head. One passes until the
 * next block, one until this node polls, and two more allow for rounds that finalise nothing.
 */
const STALL_BLOCKS = 4
/**
 * Full nodes treat a round as stalled after this many slots. This copies TENTATIVE_AFTER_SLOTS,
 * because importing it would pull in all the consensus round code.
 */
const STALL_SLOTS = 6

export class StallDetector {
  #height = 0
  #notedAt = Infinity
  #waitedMs = 0

  /**
   * Call this at least once per block interval. A longer gap means that the device was suspended,
   * so the excess is not counted.
   */
  note(height: number, now: number, blockIntervalMs: number): void {
    this.#waitedMs += Math.min(Math.max(0, now - this.#notedAt), blockIntervalMs)
    this.#notedAt = now
    if (height <= this.#height) return
    this.#height = height
    this.#waitedMs = 0
  }

  /**
   * @param extraSlots the slots that may pass in a healthy round before the first vote is possible
   *   (the consensus family's `graceSlots`)
   * @returns whether the room appears to have stopped finalising blocks
   */
  isStalled({ blockIntervalMs, slotMs }: Pick<ChainConfig, 'blockIntervalMs' | 'slotMs'>, extraSlots: number): boolean {
    return this.#height > 0 && this.#waitedMs >= STALL_BLOCKS * blockIntervalMs + (STALL_SLOTS + extraSlots) * slotMs
  }
}
