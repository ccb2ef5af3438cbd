/**
 * The runtime's source of time and timers. The core never reads a clock; it receives the time with
 * each input.
 */
export interface Clock {
  /** Returns the current time in milliseconds since the Unix epoch. */
  now(): number
  /** Calls `callback` once after `ms` milliseconds. Returns a function that cancels the timer. */
  after(ms: number, callback: () => void): () => void
}
