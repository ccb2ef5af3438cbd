/**
 * Exponential backoff for one operation. The delay doubles with each failure and is reset by a
 * success.
 */
export class Backoff {
  readonly minMs: number
  readonly maxMs: number
  #failures = 0
  #failedAt = 0
  #notBefore = 0

  constructor(minMs: number, maxMs: number) {
    this.minMs = minMs
    this.maxMs = maxMs
  }

  /** Whether the operation may be tried again. A clock that was set back ends the wait. */
  isReady(now: number): boolean {
    return now >= this.#notBefore || now < this.#failedAt
  }

  /**
   * Adds up to 25 % of random jitter, so that nodes that failed together do not retry together.
   * @param extraMs a further delay
   */
  recordFailure(now: number, extraMs = 0): void {
    const wait = Math.min(this.maxMs, this.minMs * 2 ** this.#failures)
    this.#failures++
    this.#failedAt = now
    this.#notBefore = now + wait * (1 + Math.random() / 4) + extraMs
  }

  recordSuccess(): void {
    this.#failures = 0
    this.#notBefore = 0
  }
}
