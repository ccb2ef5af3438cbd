/**
 * A non-linear time axis for the diagrams. It compresses the periods in which no messages are in
 * flight, which leaves more space for the activity.
 */

/** An idle period of one block interval takes up this much of the scale, in ms. */
const PAUSE_PLACE = 100
/** A gap of up to this length counts as part of the surrounding busy period. */
const SHORT_PAUSE_MS = 60

/** Converts between times and positions on the scale, based on the busy periods recorded so far. */
export class TimeScale {
  readonly #from: number[] = []
  readonly #to: number[] = []
  /** The position at which each busy period starts. */
  readonly #places: number[] = []
  #until = 0
  /** The length on the scale of one idle millisecond. */
  readonly #quiet: number

  /**
   * @param intervalMs the block interval
   * @param busyScale the length on the scale of one busy millisecond
   */
  constructor(
    intervalMs: number,
    readonly busyShare = 1
  ) {
    this.#quiet = PAUSE_PLACE / intervalMs
  }

  /** Records that a message is in flight during this period. Calls must be in order of `from`. */
  busy(from: number, to: number): void {
    const last = this.#to.length - 1
    if (last >= 0 && from <= this.#to[last]! + SHORT_PAUSE_MS) {
      this.#to[last] = Math.max(this.#to[last]!, to)
      return
    }
    const pause = from - (this.#to[last] ?? 0)
    this.#places.push(this.#endOf(last) + pause * this.#quiet)
    this.#from.push(from)
    this.#to.push(to)
  }

  reach(until: number): void {
    this.#until = until
  }

  #endOf(stretch: number): number {
    return stretch < 0 ? 0 : this.#places[stretch]! + (this.#to[stretch]! - this.#from[stretch]!) * this.busyShare
  }

  /** Returns the index of the last entry that is not greater than `value`, or -1. */
  #find(values: readonly number[], value: number): number {
    let [low, high] = [0, values.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (values[middle]! <= value) low = middle + 1
      else high = middle
    }
    return low - 1
  }

  /** Returns the position on the scale for a time in ms since the start. */
  place(time: number): number {
    const i = this.#find(this.#from, time)
    const inside = i < 0 ? 0 : Math.min(time, this.#to[i]!) - this.#from[i]!
    const after = time - (i < 0 ? 0 : Math.min(time, this.#to[i]!))
    return (i < 0 ? 0 : this.#places[i]!) + inside * this.busyShare + after * this.#quiet
  }

  time(place: number): number {
    const i = this.#find(this.#places, place)
    if (i < 0) return Math.max(0, place / this.#quiet)
    const beyond = place - this.#places[i]!
    const length = (this.#to[i]! - this.#from[i]!) * this.busyShare
    return beyond <= length ? this.#from[i]! + beyond / this.busyShare : this.#to[i]! + (beyond - length) / this.#quiet
  }

  /** The length of the scale up to the end of the trace. */
  get length(): number {
    return this.place(this.#until)
  }
}
