/** The viewer's position in a run: the current step, the selection and the visible part of the axis. */
import { Playhead } from '../../lab/playhead.svelte.ts'
import type { RunModel, StepSize } from './runModel.ts'

/** A run opens whole if that leaves each step at least this width. */
const MIN_WHOLE_PX = 2.5
/** The width of a step otherwise. */
const OPENING_PX = 8
/** The width of a step at the highest zoom. */
const MAX_STEP_PX = 40
/** The view moves when the cursor comes this close to its edge, as a fraction of its width. */
const EDGE_FRACTION = 0.08
/** How long playback stays on each step. */
const STEP_MS = 450

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value))

export class RunPlayback extends Playhead {
  readonly run: RunModel
  stepBy = $state<StepSize>('event')
  chosen = $state.raw<{ message?: number; fault?: number }>({})
  /** The field whose values label the lanes. */
  field = $state<string | null>(null)
  /** The width of the lanes in px. */
  width = $state(1)
  #centre = $state(0)
  #span = $state<number | null>(null)
  #waitedMs = 0

  constructor(run: RunModel) {
    super()
    this.run = run
    const { positions } = run.axis
    this.at = run.openingStep
    this.stepBy = run.hasCauses ? 'cause' : 'event'
    this.field = run.roundField
    this.#centre = ((run.failureEnds[0] ?? positions[this.at]!) + positions[this.at]!) / 2
  }

  protected get end(): number {
    return this.run.trace.steps.length - 1
  }

  /** Playing from the end starts again. */
  protected override beforePlaying(): void {
    if (this.at === this.end) this.goTo(0)
  }

  /** The length of the visible part of the axis. At first it includes all the steps that show a failure. */
  get span(): number {
    const {
      axis,
      failureEnds: [first = 0, last = 0]
    } = this.run
    const failure = (last - first) / (1 - 2 * EDGE_FRACTION)
    const opening = axis.length * MIN_WHOLE_PX <= this.width ? Infinity : Math.max(this.width / OPENING_PX, failure)
    return clamp(this.#span ?? opening, Math.min(axis.length, this.width / MAX_STEP_PX), axis.length)
  }

  /** The position at which the visible part starts. */
  get left(): number {
    return clamp(this.#centre - this.span / 2, 0, this.run.axis.length - this.span)
  }

  pan(px: number): void {
    this.#centre = this.left + this.span / 2 + (px / this.width) * this.span
  }

  /** Zooms around the current step if it is in view, and otherwise around the middle. */
  zoom(factor: number): void {
    const position = this.run.axis.positions[this.at]!
    const centre = this.left + this.span / 2
    this.#centre = Math.abs(position - centre) <= this.span / 2 ? position : centre
    this.#span = this.span / factor
  }

  /** Pauses at a step, and brings it into view. */
  override goTo(step: number, chosen: RunPlayback['chosen'] = {}): void {
    this.at = step
    this.chosen = chosen
    this.isPlaying = false
    const position = this.run.axis.positions[step]!
    const reach = this.span * (0.5 - EDGE_FRACTION)
    const centre = this.left + this.span / 2
    if (Math.abs(position - centre) > reach) this.#centre = position
  }

  /** Goes to the last step at or before a time. */
  override seek(time: number): void {
    const step = this.run.trace.steps.findLastIndex(({ at }) => at <= time)
    this.goTo(Math.max(0, step))
  }

  step(by: StepSize, forward: boolean): void {
    this.goTo(this.run.stepFrom(this.at, by, forward))
  }

  advance(ms: number): void {
    this.#waitedMs += ms
    if (this.#waitedMs < STEP_MS) return
    this.#waitedMs = 0
    const from = this.at
    this.step(this.stepBy, true)
    this.isPlaying = this.at !== from && this.at < this.end
  }
}
