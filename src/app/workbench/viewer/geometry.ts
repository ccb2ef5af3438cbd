/** Where the lanes, steps, faults and messages of a run lie on the canvas, and what a tap selects. */
import type { TracedMessage } from '#shared/workbench/workbench'
import type { Point } from '../../lab/diagram/layout.ts'
import { interpolate } from '../../lab/diagram/shapes.ts'
import type { RunModel } from './runModel.ts'
import { FLIGHT } from './stepAxis.ts'

/** The space at both ends of the lanes, for the marks of the first and the last step. */
export const INSET_PX = 14
/** The height of one row of faults above the lanes. */
export const FAULT_ROW_PX = 20
/** Faults that need more rows than this overlap. */
const MAX_FAULT_ROWS = 4
/** The height of the time labels below the lanes. */
export const AXIS_PX = 22
/** The lanes share this height, within the limits of one lane. */
const LANES_PX = { all: 300, min: 44, max: 76 }
/** A tap this close to a step selects it rather than a message. */
const STEP_HIT_PX = 8
/** A tap selects the nearest message within this distance. */
const MESSAGE_HIT_PX = 10

export class Geometry {
  readonly run: RunModel
  readonly view: { left: number; span: number; width: number }
  /** The row and the ends of each fault's bar. */
  readonly faults: { row: number; from: number; to: number }[]
  readonly laneHeight: number
  readonly top: number
  readonly bottom: number
  /** The width of one step in px. */
  readonly unit: number

  /** @param view the visible part of the axis, and its width in px */
  constructor(run: RunModel, view: { left: number; span: number; width: number }) {
    this.run = run
    this.view = view
    const { axis, lanes, trace } = run
    this.unit = view.width / view.span
    // Rows do not depend on the zoom, so that the lanes stay where they are.
    const rowEnds: number[] = []
    this.faults = []
    for (const [i, { at, until }] of [...trace.scenario.faults.entries()].sort((a, b) => a[1].at - b[1].at)) {
      const from = at === 0 ? 0 : axis.position(at - 0.5)
      const to = axis.position(until ?? Infinity)
      const free = rowEnds.findIndex(end => end <= from)
      const row = free >= 0 ? free : rowEnds.length < MAX_FAULT_ROWS ? rowEnds.length : i % MAX_FAULT_ROWS
      rowEnds[row] = Math.max(to, from + axis.length / 16)
      this.faults[i] = { row, from: this.x(from), to: this.x(to) }
    }
    this.laneHeight = Math.max(LANES_PX.min, Math.min(LANES_PX.max, LANES_PX.all / lanes.length))
    this.top = rowEnds.length * FAULT_ROW_PX + 4
    this.bottom = this.top + lanes.length * this.laneHeight
  }

  x(position: number): number {
    return INSET_PX + (position - this.view.left) * this.unit
  }

  y(instance: number): number {
    return this.top + (this.run.lanes.indexOf(instance) + 0.5) * this.laneHeight
  }

  pointOf(step: number): Point {
    return { x: this.x(this.run.axis.positions[step]!), y: this.y(this.run.trace.steps[step]!.instance) }
  }

  /**
   * The corners of a message's line. A held message waits beside its receiver's lane, and a lost
   * one stops short of it.
   */
  routeOf(message: TracedMessage): Point[] {
    const { run, unit, laneHeight } = this
    const start = this.pointOf(message.sentInStep)
    const y = this.y(message.to)
    const flight = FLIGHT * unit
    const beside = { x: start.x + flight, y: y + (start.y > y ? 0.3 : -0.3) * laneHeight }
    const fate = run.fateOf(message)
    if (fate === 'lost') return [start, beside]
    const end =
      message.receivedInStep === null
        ? { x: Math.max(beside.x, this.x(run.axis.position(message.arrivesAt!))), y }
        : this.pointOf(message.receivedInStep)
    if (start.y === y) return [start, { x: (start.x + end.x) / 2, y: y - 9 }, end]
    if (!run.isHeld(message)) return [start, fate === 'pending' ? interpolate(start, end, 0.6) : end]
    if (fate === 'pending') return [start, beside, { x: end.x, y: beside.y }]
    return end.x - flight / 2 > beside.x ? [start, beside, { x: end.x - flight / 2, y: beside.y }, end] : [start, end]
  }

  /** What a tap selects. Away from every mark, it is the nearest step. */
  targetAt(point: Point): { step: number } | { message: number } | { fault: number } {
    const { steps, messages } = this.run.trace
    const row = Math.floor(point.y / FAULT_ROW_PX)
    const fault = this.faults.findLastIndex(
      bar => bar.row === row && point.x >= bar.from && point.x <= Math.max(bar.to, bar.from + FAULT_ROW_PX)
    )
    if (fault >= 0) return { fault }
    const step = nearest(steps.map((_, i) => distanceTo([this.pointOf(i), this.pointOf(i)], point)))
    const message = nearest(messages.map(each => distanceTo(this.routeOf(each), point)))
    return step.distance > STEP_HIT_PX && message.distance < MESSAGE_HIT_PX
      ? { message: message.index }
      : { step: step.index }
  }
}

function nearest(distances: number[]): { index: number; distance: number } {
  const distance = distances.reduce((a, b) => Math.min(a, b), Infinity)
  return { index: distances.indexOf(distance), distance }
}

function distanceTo(route: Point[], { x, y }: Point): number {
  const distances = route.slice(1).map((b, i) => {
    const a = route[i]!
    const along = ((x - a.x) * (b.x - a.x) + (y - a.y) * (b.y - a.y)) / ((b.x - a.x) ** 2 + (b.y - a.y) ** 2 || 1)
    const foot = interpolate(a, b, Math.max(0, Math.min(1, along)))
    return Math.hypot(x - foot.x, y - foot.y)
  })
  return Math.min(...distances)
}
