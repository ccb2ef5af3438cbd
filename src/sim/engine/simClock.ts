/**
 * The local clock of a simulated node. It can have a constant offset, drift for a while, and step
 * when it is set or resynchronised.
 */

export class SimClock {
  readonly start: number
  readonly offsetMs: number
  readonly driftPermille: number
  /**
   * The virtual time at which the current drift began. `#localAtSince` is the clock's reading at
   * that time.
   */
  #since: number
  #localAtSince: number
  #driftPermille: number

  /**
   * @param start the virtual start time in milliseconds
   * @param offsetMs the clock's error at `start`, which `resync` does not remove
   * @param driftPermille how much too fast the clock runs, in parts per thousand; negative if it
   *   runs slow
   */
  constructor(start: number, offsetMs: number, driftPermille: number) {
    this.start = start
    this.offsetMs = offsetMs
    this.driftPermille = driftPermille
    this.#since = start
    this.#localAtSince = start + offsetMs
    this.#driftPermille = driftPermille
  }

  /**
   * Returns the clock's reading in whole milliseconds at a virtual time, which must not precede the
   * last change of drift.
   */
  at(time: number): number {
    return Math.floor(this.#localAtSince + ((time - this.#since) * (1000 + this.#driftPermille)) / 1000)
  }

  /** Returns the first whole virtual millisecond at which the clock reads `local` or later. */
  when(local: number): number {
    let time = Math.floor(this.#since + ((local - this.#localAtSince) * 1000) / (1000 + this.#driftPermille)) - 1
    while (this.at(time) < local) time++
    return time
  }

  /** Changes the clock's drift from `now` on, without a jump. */
  drift(now: number, driftPermille: number): void {
    this.#localAtSince = this.at(now)
    this.#since = now
    this.#driftPermille = driftPermille
  }

  /**
   * Sets the clock forwards, or backwards if `ms` is negative. The caller must then give the node a
   * tick, as a real node's `Ticker` does when it notices a step.
   */
  step(ms: number): void {
    this.#localAtSince += ms
  }

  /**
   * Undoes all calls to `drift` and `step`. The clock jumps to the reading that it would otherwise
   * have had.
   */
  resync(): void {
    this.#since = this.start
    this.#localAtSince = this.start + this.offsetMs
    this.#driftPermille = this.driftPermille
  }
}
