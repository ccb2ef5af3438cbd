/** Limits the events in each period. It reads the clock and sets no timer, so it also works within an endless loop. */
export class RateLimit {
  private readonly count: number
  private readonly periodMs: number
  #left = 0
  #refillAt = 0

  constructor(count: number, periodMs: number) {
    this.count = count
    this.periodMs = periodMs
  }

  /** Counts one event. @returns false if there have been too many */
  take(): boolean {
    const now = performance.now()
    if (now >= this.#refillAt) [this.#left, this.#refillAt] = [this.count, now + this.periodMs]
    return this.#left-- > 0
  }
}
