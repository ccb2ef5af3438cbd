/**
 * Estimates room time from the arrival of final blocks.
 *
 * A block arrives shortly after its timestamp, unless it is old: it is sent again to a node that
 * connects, it has waited for a frozen tab, or a recovery has finalised it late. Old blocks come in a
 * burst, so only blocks that arrive at the pace of their timestamps count.
 */

/** The number of consecutive blocks that must agree. Two could be a repeated block and its late successor. */
const SAMPLES = 3

export class BlockArrivals {
  #samples: { timestamp: number; ahead: number }[] = []

  /**
   * @param own the local clock
   * @returns room time minus the local clock, too low by the time to finality, or null if it is unknown
   */
  add(timestamp: number, own: number): number | null {
    this.#samples = [...this.#samples, { timestamp, ahead: timestamp - own }].slice(-SAMPLES)
    if (this.#samples.length < SAMPLES) return null
    const offsets = this.#samples.map(({ ahead }) => ahead)
    const lowest = Math.min(...offsets)
    const highest = Math.max(...offsets)
    return 2 * (highest - lowest) < timestamp - this.#samples[0]!.timestamp ? highest : null
  }
}
