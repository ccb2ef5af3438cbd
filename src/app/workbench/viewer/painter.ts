/** Paints the visible part of a workbench run as a space-time diagram. */
import { isWait, type Fault, type TracedMessage } from '#shared/workbench/workbench'
import { descriptorOf } from '#shared/workbench/workbenchFaults'
import { callOf } from '#shared/workbench/workbenchText'
import { workbenchText, type FaultLabel } from '#app/i18n/lab/workbench'
import { viewerText } from '#app/i18n/lab/workbenchViewer'
import { simulatedAvatarAt } from '#app/session/avatars/avatars'
import type { Point } from '../../lab/diagram/layout.ts'
import type { Palette } from '../../lab/diagram/palette.ts'
import { cross, FULL_TURN, interpolate, line } from '../../lab/diagram/shapes.ts'
import { AXIS_PX, FAULT_ROW_PX, INSET_PX, type Geometry } from './geometry.ts'
import { HELD_DASH, MARKS, OPERATION_ALPHA, typeColour, typeMark } from './marks.ts'
import type { RunModel } from './runModel.ts'
import type { RunPlayback } from './runPlayback.svelte.ts'

/** The opacity of what is not a cause. */
const FAINT = 0.2
/** The least distance between two labels on the time axis. */
const TICK_PX = 84
/** The most characters in a label. */
const LABEL_LENGTH = 28
/** A pause of at least this length is marked, because the axis hardly shows it. */
const QUIET_MS = 10_000
/** The height of an operation's bar. */
const OPERATION_PX = 18

interface Scene extends Pick<RunPlayback, 'chosen' | 'field'> {
  /** The index of the step at the cursor. */
  current: number
  context: CanvasRenderingContext2D
  run: RunModel
  geometry: Geometry
  palette: Palette
  width: number
  /** The radius of a step's mark. */
  size: number
  /** The labels drawn so far, which later ones must avoid. */
  labels: (Point & { half: number })[]
}

export function paintRun(
  context: CanvasRenderingContext2D,
  geometry: Geometry,
  palette: Palette,
  { at: current, chosen, field }: RunPlayback
): void {
  const { run, top, bottom, unit } = geometry
  const width = geometry.view.width + 2 * INSET_PX
  const size = Math.max(2.6, Math.min(5.5, unit * 0.7))
  const scene: Scene = { context, run, geometry, palette, current, chosen, field, width, size, labels: [] }
  Object.assign(context, { lineCap: 'round', lineJoin: 'round', textAlign: 'center', textBaseline: 'middle' })
  paintAxis(scene)
  paintFaults(scene)
  paintLanes(scene)
  paintOperations(scene)
  for (const message of run.trace.messages) paintMessage(scene, message, false)
  paintSteps(scene)
  const cursor = geometry.pointOf(current)
  box(scene, cursor.x + size, top, width, bottom - top, palette.card, chosen.fault === undefined ? 0.55 : 0)
  line(context, { x: cursor.x, y: top }, { x: cursor.x, y: bottom }, palette.accent, 2)
  const selected = run.trace.messages.filter((message, index) =>
    chosen.fault === undefined && chosen.message === undefined
      ? message.sentInStep === current || message.receivedInStep === current
      : index === chosen.message || message.fault === chosen.fault
  )
  for (const message of selected) paintMessage(scene, message, true)
  context.beginPath()
  context.arc(cursor.x, cursor.y, 12, 0, FULL_TURN)
  Object.assign(context, { strokeStyle: palette.accent, lineWidth: 3 })
  context.stroke()
  paintLabels(scene, selected)
}

const isVisible = ({ width }: Scene, from: number, to = from): boolean => to >= 0 && from <= width

function box(
  { context }: Scene,
  x: number,
  y: number,
  w: number,
  h: number,
  fill: string,
  alpha = 1,
  radius = 0
): void {
  Object.assign(context, { fillStyle: fill, globalAlpha: alpha })
  context.beginPath()
  context.roundRect(x, y, w, h, radius)
  context.fill()
  context.globalAlpha = 1
}

/** Draws a label at the first of `places` that is free, if any is. A `fill` makes it a badge. */
function label(scene: Scene, full: string, places: Point[], colour: string, fill?: string, px = 11): void {
  const { context, palette, labels, width } = scene
  const text = full.length > LABEL_LENGTH ? `${full.slice(0, LABEL_LENGTH - 1)}…` : full
  context.font = `${fill === undefined ? 600 : 700} ${px}px ${palette.font}`
  const half = context.measureText(text).width / 2 + (fill === undefined ? 2 : 7)
  const place = places
    .map(({ x, y }) => ({ x: Math.max(half, Math.min(width - half - 1, x)), y, half }))
    .find(({ x, y }) => labels.every(other => Math.abs(other.x - x) > other.half + half || Math.abs(other.y - y) > 16))
  if (place === undefined) return
  labels.push(place)
  const height = px + (fill === undefined ? 2 : 8)
  box(scene, place.x - half, place.y - height / 2, 2 * half, height, fill ?? palette.card, fill ? 1 : 0.85, height / 2)
  context.fillStyle = colour
  context.fillText(text, place.x, place.y + 0.5)
}

/** Labels the axis at regular distances, with irregular times, and marks stabilisation and long pauses. */
function paintAxis(scene: Scene): void {
  const { context, run, geometry, palette } = scene
  const { top, bottom, unit, view } = geometry
  const y = bottom + AXIS_PX / 2
  const { stableAt, steps } = run.trace
  const stable = geometry.x(run.axis.position(stableAt))
  if (stableAt > 0 && stableAt <= steps.at(-1)!.at && isVisible(scene, stable)) {
    context.setLineDash([5, 4])
    line(context, { x: stable, y: top }, { x: stable, y: bottom }, palette.good, 1.5)
    label(scene, viewerText.stable, [{ x: stable, y }], palette.good)
  }
  steps.forEach(({ at }, step) => {
    const pause = at - (steps[step - 1]?.at ?? at)
    if (pause < QUIET_MS) return
    const from = geometry.pointOf(step - 1).x
    const to = geometry.pointOf(step).x
    if (!isVisible(scene, from, to)) return
    box(scene, from, top, to - from, bottom - top, palette.muted, 0.1)
    label(scene, viewerText.quiet(pause), [{ x: (from + to) / 2, y }], palette.text)
  })
  context.setLineDash([1, 6])
  const gap = TICK_PX / unit
  let previous = ''
  for (let position = Math.ceil(view.left / gap) * gap; position < view.left + view.span; position += gap) {
    const x = geometry.x(position)
    const time = viewerText.time(run.axis.time(position))
    if (time === previous) continue
    previous = time
    line(context, { x, y: top }, { x, y: bottom }, palette.edge, 1)
    label(scene, time, [{ x, y }], palette.muted)
  }
  context.setLineDash([])
}

/** Draws each fault as a numbered bar, and shades the lanes of the nodes that it cuts off or changes. */
function paintFaults(scene: Scene): void {
  const { context, run, geometry, palette, chosen, width } = scene
  const { laneHeight, top, bottom } = geometry
  run.trace.scenario.faults.forEach((fault, index) => {
    const bar = geometry.faults[index]!
    if (!isVisible(scene, bar.from, bar.to)) return
    const from = Math.max(0, bar.from)
    const to = Math.min(width, bar.to)
    const y = bar.row * FAULT_ROW_PX + 3
    const length = Math.max(17, to - from)
    const isChosen = index === chosen.fault
    if (isChosen) box(scene, from, top, to - from, bottom - top, palette.accent, 0.1)
    box(scene, from, y, length, 17, isChosen ? palette.accent : palette.warn, 0.18, 8.5)
    box(scene, from, y, 17, 17, isChosen ? palette.accent : palette.warn, 1, 8.5)
    Object.assign(context, { font: `700 11px ${palette.font}`, fillStyle: palette.card })
    context.fillText(String(index + 1), from + 8.5, y + 9)
    const names = namesOfFault(run, index)
    const name = names.find(text => context.measureText(text).width + 26 < length) ?? ''
    context.fillStyle = palette.text
    context.fillText(name, from + 21 + context.measureText(name).width / 2, y + 9)
    for (const lane of run.lanes)
      if (descriptorOf(fault).shades?.(fault, lane, run.trace.instances[lane]!.id))
        box(scene, from, geometry.y(lane) - 9, Math.max(4, to - from), 18, palette.warn, 0.25, 4)
    if (fault.kind !== 'partition') return
    const { nodeLanes } = run
    const isCutOff = nodeLanes.map(lane => fault.side.includes(lane) === 2 * fault.side.length <= nodeLanes.length)
    isCutOff.forEach((isCut, i) => {
      const edge = top + i * laneHeight
      if (isCut) box(scene, from, edge, to - from, laneHeight, palette.warn, 0.1)
      if (i > 0 && isCut !== isCutOff[i - 1]) line(context, { x: from, y: edge }, { x: to, y: edge }, palette.warn, 3)
    })
  })
}

/** The labels for a fault's bar, longest first. A wait holds no message, so it has none. */
function namesOfFault(run: RunModel, index: number): string[] {
  const fault = run.trace.scenario.faults[index]!
  if (isWait(fault)) return []
  const isLoss = fault.kind === 'hold' && fault.releaseAt === null
  const text: FaultLabel<Fault> = workbenchText.faults[fault.kind]
  const kind = isLoss ? viewerText[run.isMisbehaviour(index) ? 'omitted' : 'lost'] : text.name
  if (fault.kind === 'crash') return [kind]
  const full = text.detail?.(fault) ?? ('type' in fault ? `${fault.type ?? ''} ${kind}`.trim() : kind)
  return [...(fault.until === null ? [viewerText.endless(full)] : []), full, kind]
}

/** The visible operations of a store's clients. One without a reply lasts beyond the diagram. */
function operationBars(scene: Scene): { call: string; from: number; to: number; y: number; isWrong: boolean }[] {
  const { run, geometry, width } = scene
  const xOf = (step: number | null): number =>
    step !== null && step in run.trace.steps ? geometry.pointOf(step).x : width + OPERATION_PX
  return run.trace.operations
    .map(operation => ({
      call: callOf(operation),
      from: xOf(operation.startStep),
      to: xOf(operation.endStep),
      y: geometry.y(operation.client),
      isWrong: run.wrongOperations.includes(operation)
    }))
    .filter(({ from, to }) => isVisible(scene, from, to))
}

function paintOperations(scene: Scene): void {
  const { accent, bad } = scene.palette
  for (const { from, to, y, isWrong } of operationBars(scene)) {
    const [colour, alpha] = isWrong ? [bad, 2 * OPERATION_ALPHA] : [accent, OPERATION_ALPHA]
    box(scene, from - 2, y - OPERATION_PX / 2, to - from + 4, OPERATION_PX, colour, alpha, 5)
  }
}

/** Draws each lane in its node's colour, and dotted while the node is down. */
function paintLanes({ context, run, geometry, palette, width }: Scene): void {
  const { steps, instances } = run.trace
  instances.forEach(({ id, isClient }, instance) => {
    const y = geometry.y(instance)
    context.setLineDash([])
    if (isClient) return line(context, { x: 0, y }, { x: width, y }, palette.edge, 1)
    let from = geometry.x(0)
    const rail = (to: number, isDown: boolean): void => {
      const a = { x: Math.max(0, from), y }
      const b = { x: Math.min(width, to), y }
      from = to
      if (b.x <= a.x) return
      context.setLineDash(isDown ? [1, 6] : [])
      if (isDown || !palette.isDark) line(context, a, b, isDown ? palette.edge : palette.ink, isDown ? 2 : 5)
      if (!isDown) line(context, a, b, simulatedAvatarAt(id).fill, 3.4)
    }
    steps.forEach(({ instance: own, event: { kind } }, step) => {
      if (own === instance && (kind === 'crash' || kind === 'restart'))
        rail(geometry.pointOf(step).x, kind === 'restart')
    })
    rail(width, steps.findLast(step => step.instance === instance)?.event.kind === 'crash')
  })
  context.setLineDash([])
}

function paintMessage(scene: Scene, message: TracedMessage, isSelected: boolean): void {
  const { context, run, geometry, palette, size } = scene
  const route = geometry.routeOf(message)
  const end = route.at(-1)!
  if (!isVisible(scene, route[0]!.x, end.x)) return
  const type = run.types.indexOf(message.type)
  const fate = run.fateOf(message)
  // A message that a fault kept from its receiver causes nothing, but its absence may.
  const isBlocked = fate !== 'received' && message.fault !== null && run.isCause(message.sentInStep)
  const isCause = message.receivedInStep !== null && run.isCause(message.receivedInStep)
  context.globalAlpha = isSelected ? 1 : isCause ? 0.8 : isBlocked ? 0.4 : FAINT
  context.setLineDash(run.isHeld(message) ? HELD_DASH : [])
  context.beginPath()
  for (const { x, y } of route) context.lineTo(x, y)
  Object.assign(context, { strokeStyle: typeColour(type, palette), lineWidth: isSelected ? 2.6 : size / 3.6 + 0.3 })
  context.stroke()
  context.setLineDash([])
  if (isBlocked) context.globalAlpha = 1
  if (fate === 'lost' || fate === 'missed') MARKS.lost(context, end, palette, size)
  else if (isSelected && fate === 'received') typeMark(type)(context, end, palette, size + 1.5)
  if (isCause) context.globalAlpha = 1
  if (run.isCopy(message)) MARKS.duplicate(context, interpolate(route.at(-2)!, end, 0.8), palette)
  if (message.original !== null) MARKS.altered(context, interpolate(route[0]!, route[1]!, 0.6), palette)
  context.globalAlpha = 1
}

function paintSteps(scene: Scene): void {
  const { context, run, geometry, palette, size } = scene
  run.trace.steps.forEach(({ event, output }, step) => {
    const point = geometry.pointOf(step)
    if (!isVisible(scene, point.x)) return
    if (event.kind === 'crash') return cross(context, point, palette, 6)
    if (output.length > 0) MARKS.output(context, { x: point.x, y: point.y + 11 }, palette)
    const radius = run.isCause(step) ? size : size * 0.7
    context.globalAlpha = run.isCause(step) ? 1 : 2 * FAINT
    if (event.kind === 'timeout') MARKS.timeout(context, point, palette, radius)
    else if (event.kind === 'receive')
      typeMark(run.types.indexOf(run.trace.messages[event.message]!.type))(context, point, palette, radius + 0.7)
    else line(context, { ...point, y: point.y - 6 }, { ...point, y: point.y + 6 }, palette.text, 2.5)
    context.globalAlpha = 1
  })
}

/** Draws the decisions and all text on the lanes, in order of importance. */
function paintLabels(scene: Scene, selected: TracedMessage[]): void {
  const { context, run, geometry, palette, field } = scene
  const around = ({ x, y }: Point, ...offsets: number[]): Point[] => offsets.map(offset => ({ x, y: y + offset }))
  const decisions = run.decisions
    .map(decision => ({ ...decision, point: geometry.pointOf(decision.step) }))
    .filter(({ point }) => isVisible(scene, point.x))
  for (const { point, step, isWrong } of decisions) {
    context.globalAlpha = step > scene.current ? 0.5 : 1
    if (!isWrong) MARKS.decision(context, point, palette)
  }
  for (const { x, y } of run.keySteps.map(step => geometry.pointOf(step))) {
    box(scene, x - 17, y - 17, 34, 34, palette.bad, 0.22, 17)
    box(scene, x - 9.5, y - 9.5, 19, 19, palette.bad, 1, 9.5)
    Object.assign(context, { font: `800 14px ${palette.font}`, fillStyle: palette.card })
    context.fillText('!', x, y + 1)
  }
  // Two steps may disagree about several slots. The violation's sentence names only the first.
  const wrong = run.keySteps.flatMap(step => decisions.find(each => each.step === step && each.isWrong) ?? [])
  for (const { point, value, slot } of wrong)
    label(scene, viewerText.step.decides(value, slot), around(point, -23, 23, -44), palette.card, palette.bad, 13)
  if (run.trace.violation?.kind === 'invariant')
    for (const point of run.keySteps.map(step => geometry.pointOf(step)).filter(({ x }) => isVisible(scene, x)))
      label(scene, viewerText.brokenInvariant, around(point, -23, 23), palette.card, palette.bad, 13)
  for (const { call, from, to, y, isWrong } of operationBars(scene).sort((a, b) => +b.isWrong - +a.isWrong)) {
    const middle = { x: (Math.max(0, from) + Math.min(scene.width, to)) / 2, y }
    if (isWrong) label(scene, call, around(middle, -21, 21), palette.card, palette.bad, 13)
    else if (to - from > call.length * 3) label(scene, call, around(middle, -17), palette.text)
  }
  for (const { type, message } of new Map(
    selected.map(each => [each.type, { type: each.type, message: each }])
  ).values()) {
    const [a, b] = geometry.routeOf(message) as [Point, Point]
    const places = a.y === geometry.y(message.to) ? around(b, -14, 30) : [0.5, 0.3, 0.7].map(f => interpolate(a, b, f))
    if (isVisible(scene, b.x)) label(scene, type, places, palette.card, typeColour(run.types.indexOf(type), palette))
  }
  // In a store, the operations say what the decisions are about.
  for (const { point, value, slot } of decisions.filter(({ isWrong }) => !isWrong && run.trace.operations.length === 0))
    label(scene, viewerText.decision(value, slot), around(point, -21), palette.good)
  if (field === null) return
  // Of values that would overlap, the last is drawn, because it is the one that lasts.
  for (const [step, { changes }] of [...run.trace.steps.entries()].reverse()) {
    const value = changes[field]
    const point = geometry.pointOf(step)
    if (value != null && isVisible(scene, point.x)) label(scene, value, around(point, 15), palette.text)
  }
}
