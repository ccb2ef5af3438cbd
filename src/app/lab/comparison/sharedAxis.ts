/**
 * A time axis for several runs at once. It gives the most space to periods in which any run has
 * messages in flight, less to waits for a late block, and the least to idle periods.
 */
import { FINAL_VOTE } from '../moment.ts'
import type { Trace } from '../trace.ts'

/** The axis is divided into this many equal periods, which is finer than any screen shows. */
const BINS = 2400
/** The space for a wait and for an idle period, relative to a period with messages in flight. */
const WAIT_WEIGHT = 0.3
const IDLE_WEIGHT = 0.06
/** The distances between ticks from which an axis chooses, in ms. */
const TICK_STEPS_MS = [600_000, 60_000, 10_000, 2000, 1000, 100, 50]

export interface Period {
  from: number
  to: number
}

export class SharedAxis {
  readonly period: Period
  /** The position at the start of each bin, from 0 to 1. */
  readonly #positions = new Float64Array(BINS + 1)
  readonly #binMs: number

  constructor(period: Period, traces: readonly Trace[], waits: readonly Period[] = []) {
    this.period = period
    this.#binMs = Math.max(1, period.to - period.from) / BINS
    const weights = new Float64Array(BINS).fill(IDLE_WEIGHT)
    const fill = (weight: number, from: number, to: number) =>
      weights.fill(weight, Math.floor(this.#binOf(from)), Math.ceil(this.#binOf(to)))
    for (const { from, to } of waits) fill(WAIT_WEIGHT, from, to)
    for (const trace of traces) {
      const { kind, sentAt, arriveAt } = trace.messages
      const end = trace.sentBy(period.to)
      for (let i = trace.sentBy(period.from - trace.maxLatencyMs - 1); i < end; i++)
        if (kind[i]! <= FINAL_VOTE) fill(1, sentAt[i]!, arriveAt[i]!)
    }
    const total = weights.reduce((sum, weight) => sum + weight, 0)
    weights.forEach((weight, bin) => (this.#positions[bin + 1] = this.#positions[bin]! + weight / total))
  }

  #binOf(time: number): number {
    return Math.max(0, Math.min(BINS, (time - this.period.from) / this.#binMs))
  }

  /** Returns the position of a time, from 0 to 1. Times outside the period lie at its ends. */
  position(time: number): number {
    const exact = this.#binOf(time)
    const bin = Math.min(BINS - 1, Math.floor(exact))
    return this.#positions[bin]! + (exact - bin) * (this.#positions[bin + 1]! - this.#positions[bin]!)
  }

  time(position: number): number {
    const next = this.#positions.findIndex(start => start > position)
    if (next <= 0) return next === 0 ? this.period.from : this.period.to
    const start = this.#positions[next - 1]!
    const end = this.#positions[next]!
    return Math.round(this.period.from + (next - 1 + (position - start) / (end - start)) * this.#binMs)
  }

  /**
   * Returns round times whose positions are at least `minGap` apart. Rounder times come first, and
   * finer ones fill the stretched parts of the axis.
   * @param finestMs no two ticks are closer in time than this
   */
  ticks(minGap: number, finestMs: number): number[] {
    const { from, to } = this.period
    const ticks: number[] = []
    const hasRoom = (time: number) => ticks.every(tick => Math.abs(this.position(time) - this.position(tick)) >= minGap)
    for (const step of TICK_STEPS_MS.filter(ms => ms >= finestMs))
      for (let time = Math.ceil(from / step) * step; time <= to; time += step) if (hasRoom(time)) ticks.push(time)
    return ticks.sort((a, b) => a - b)
  }
}
