/**
 * Provides a once-per-second clock for the UI. It also measures the longest stall of the main
 * thread and detects when the tab was suspended. The UI shows the longest stalls of the page and of
 * the node's worker side by side, to confirm that a busy page does not hold up the node.
 */

/**
 * The tick interval, which matches how often displayed times change. A stall of the main thread is
 * estimated from how late a tick fires. Browsers that report long tasks give its exact length.
 */
const TICK_MS = 1000
const LONG_TASK = 'longtask'
/** The window over which the longest stall is tracked. The worker uses the same window. */
const WINDOW_MS = 60_000
/**
 * A gap between two clock ticks that is this long means that the device was suspended. A shorter
 * gap means that the page was busy.
 */
export const SUSPEND_THRESHOLD_MS = 20_000

export class PageClock {
  /** The longest main-thread stall in the last minute. */
  worstGapMs = $state(0)
  /**
   * How long the tab was last suspended. It is 0 if that has not happened, and after
   * `clearSleep()`.
   */
  sleptMs = $state(0)
  /** Unix time in milliseconds, updated once a second, for ages and countdowns in text. */
  seconds = $state(Date.now())

  /** When the page started or last woke from a suspension, as Unix time in milliseconds. */
  awakeSince = $state(Date.now())

  #lastTickAt = Date.now()
  #gaps: { at: number; ms: number }[] = []

  /** @returns a function that stops the clock */
  start(): () => void {
    this.#lastTickAt = Date.now()
    const timer = setInterval(() => this.tick(Date.now()), TICK_MS)
    const tasks = new PerformanceObserver(list => {
      for (const { duration } of list.getEntries()) this.#recordGap(Date.now(), duration)
    })
    if (PerformanceObserver.supportedEntryTypes.includes(LONG_TASK)) tasks.observe({ type: LONG_TASK })
    return () => {
      clearInterval(timer)
      tasks.disconnect()
    }
  }

  /** @param now Unix time in milliseconds */
  tick(now: number): void {
    const gap = Math.max(0, now - this.#lastTickAt - TICK_MS)
    this.#lastTickAt = now
    if (gap >= SUSPEND_THRESHOLD_MS) [this.sleptMs, this.awakeSince] = [gap, now]
    this.#recordGap(now, gap)
    this.seconds = now
    this.worstGapMs = Math.round(this.#gaps[0]?.ms ?? 0)
  }

  /** Call this once the node has caught up, so that the suspension is no longer reported. */
  clearSleep(): void {
    this.sleptMs = 0
  }

  /**
   * Maintains a sliding-window maximum. Each entry is later and smaller than the one before it, so
   * the list stays short.
   */
  #recordGap(at: number, ms: number): void {
    while (this.#gaps.length > 0 && this.#gaps.at(-1)!.ms <= ms) this.#gaps.pop()
    this.#gaps.push({ at, ms })
    while (this.#gaps[0]!.at < at - WINDOW_MS) this.#gaps.shift()
  }
}
