/**
 * Measures how long a process has been running, for timeouts that treat silence as evidence.
 *
 * A process that sleeps, is stopped or is blocked receives nothing, so that time says nothing about
 * its peers. Neither does a step of the wall clock. No system clock excludes all of these: monotonic
 * clocks count a stopped process, and some count sleep. The owner therefore reads this clock
 * regularly, and two readings that are too far apart, or out of order, mark an interruption.
 */
export class AwakeClock {
  maxGapMs: number
  #readAt: number | null = null
  #elapsedMs = 0
  /** The value of `#elapsedMs` at the end of the latest interruption. */
  #resumedAt = -Infinity

  /**
   * @param maxGapMs the longest time between two readings while the process runs normally. A longer
   *   gap counts as this long, so that timeouts still expire under throttled timers.
   */
  constructor(maxGapMs: number) {
    this.maxGapMs = maxGapMs
  }

  /**
   * @param now the time on any clock, which may step in either direction
   * @returns the running time since the first reading, in milliseconds. It never decreases.
   */
  read(now: number): number {
    const gap = now - (this.#readAt ?? now)
    this.#elapsedMs += Math.min(Math.max(0, gap), this.maxGapMs)
    if (this.#isInterrupted(now)) this.#resumedAt = this.#elapsedMs
    this.#readAt = now
    return this.#elapsedMs
  }

  /**
   * Returns the time since the latest interruption, or Infinity if there has been none. It does not
   * count as a reading.
   */
  uninterruptedMs(now: number): number {
    if (this.#isInterrupted(now)) return 0
    return this.#elapsedMs - this.#resumedAt + Math.max(0, now - (this.#readAt ?? now))
  }

  /** Small corrections of a clock are routine, so the same limit applies in both directions. */
  #isInterrupted(now: number): boolean {
    return Math.abs(now - (this.#readAt ?? now)) > this.maxGapMs
  }
}
