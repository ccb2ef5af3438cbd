/**
 * A non-linear time axis for the diagrams. It compresses the periods in which no messages are in
 * flight, which leaves more space for the activity.
 */
import { bisect } from '#core/bisect'

/**
 * An idle period of one block interval is compressed to this many milliseconds on the diagram's
 * time axis.
 */
const IDLE_INTERVAL_LENGTH = 100
/**
 * A pause in message traffic of up to this length is not compressed. It counts as part of the
 * surrounding busy period.
 */
const SHORT_PAUSE_MS = 60

/** Converts between times and positions on the scale, based on the busy periods recorded so far. */
export class TimeScale {
  readonly busyScale: number
  readonly #from: number[] = []
  readonly #to: number[] = []
  /** The position at which each busy period starts. */
  readonly #positions: number[] = []
  #until = 0
  /** The distance on the time axis that represents one millisecond without messages in flight. */
  readonly #idleScale: number

  /**
   * @param intervalMs the block interval
   * @param busyScale the distance on the time axis that represents one millisecond with messages in
   *   flight
   */
  constructor(intervalMs: number, busyScale = 1) {
    this.busyScale = busyScale
    this.#idleScale = IDLE_INTERVAL_LENGTH / intervalMs
  }

  /** Records that a message is in flight during this period. Calls must be in order of `from`. */
  addBusyPeriod(from: number, to: number): void {
    const last = this.#to.length - 1
    if (last >= 0 && from <= this.#to[last]! + SHORT_PAUSE_MS) {
      this.#to[last] = Math.max(this.#to[last]!, to)
      return
    }
    const pause = from - (this.#to[last] ?? 0)
    this.#positions.push(this.#endOf(last) + pause * this.#idleScale)
    this.#from.push(from)
    this.#to.push(to)
  }

  extendTo(until: number): void {
    this.#until = until
  }

  #endOf(period: number): number {
    return period < 0 ? 0 : this.#positions[period]! + (this.#to[period]! - this.#from[period]!) * this.busyScale
  }

  /** Returns the index of the last entry that is not greater than `value`, or -1. */
  #find(values: readonly number[], value: number): number {
    return bisect(0, values.length, i => values[i]! > value) - 1
  }

  /** Returns the position on the scale for a time in ms since the start. */
  position(time: number): number {
    const i = this.#find(this.#from, time)
    const inside = i < 0 ? 0 : Math.min(time, this.#to[i]!) - this.#from[i]!
    const after = time - (i < 0 ? 0 : Math.min(time, this.#to[i]!))
    return (i < 0 ? 0 : this.#positions[i]!) + inside * this.busyScale + after * this.#idleScale
  }

  time(position: number): number {
    const i = this.#find(this.#positions, position)
    if (i < 0) return Math.max(0, position / this.#idleScale)
    const beyond = position - this.#positions[i]!
    const length = (this.#to[i]! - this.#from[i]!) * this.busyScale
    return beyond <= length
      ? this.#from[i]! + beyond / this.busyScale
      : this.#to[i]! + (beyond - length) / this.#idleScale
  }

  /** The length of the scale up to the end of the trace. */
  get length(): number {
    return this.position(this.#until)
  }
}
