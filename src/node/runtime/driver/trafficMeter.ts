import type { TrafficView } from '#shared/views/diagnostics'

/** A shorter measurement may contain no block at all. */
const MIN_MEASURED_MS = 10_000

/** Measures what a node receives to keep up. It starts again whenever the node has had to catch up. */
export class TrafficMeter {
  #start: { bytes: number; at: number } | null = null

  /** @param bytes the total received since start-up */
  read(bytes: number, now: number, isCurrent: boolean): TrafficView | null {
    this.#start = isCurrent ? (this.#start ?? { bytes, at: now }) : null
    if (this.#start === null || now - this.#start.at < MIN_MEASURED_MS) return null
    return { bytes: bytes - this.#start.bytes, ms: now - this.#start.at }
  }
}
