/**
 * Paints one moment of a simulated run on a canvas. The ring of nodes marks the current time. Past
 * events are drawn on one side of the ring, and an outline of future events on the other. The nodes
 * themselves are HTML buttons placed over the canvas.
 */
import { FATES } from '../../../../bridge/lab'
import type { LabScript } from '../../../../bridge/lab'
import type { Avatar } from '../../../ui/avatars/avatars'
import { laneOf, COMPACT_NODE_COUNT, pointOf } from './layout'
import type { Layout, Point } from './layout'
import { BLOCK, FINAL_VOTE, outageAt } from '../moment'
import type { Moment } from '../moment'
import type { Palette } from './palette'
import type { Trace } from '../trace'

export interface Scene {
  trace: Trace
  script: LabScript
  moment: Moment
  layout: Layout
  palette: Palette
  avatars: readonly Avatar[]
  /** The index of the selected message. */
  chosen: number | null
  /** Whether events after the current time are hidden. */
  hidesFuture: boolean
  /** The node whose knowledge is shown, or null to show the whole network. */
  observer: number | null
}

/** The fraction of its path that a lost message is shown to travel. */
const LOST_FRACTION = 0.5
/** The length of the tail behind a message in flight, as a fraction of its path. */
const TAIL_FRACTION = 0.2
/**
 * Message lines end in dots (beads) only while at most this many messages are visible. More dots
 * would merge into a grey band.
 */
const MAX_BEADS = 700
/**
 * The maximum number of messages drawn on the timeline. The next constant is the same limit for the
 * inside of the ring of nodes. Above a limit, only a sample is drawn, so that painting fits within
 * one frame.
 */
const MAX_LANE_MESSAGES = 650
const MAX_RING_MESSAGES = 200
const CHANGED = FATES.indexOf('changed')
const RAIL_WIDTH_PX = 6
const FULL_TURN = 2 * Math.PI

const interpolate = (a: Point, b: Point, fraction: number): Point => ({
  x: a.x + (b.x - a.x) * fraction,
  y: a.y + (b.y - a.y) * fraction
})

/**
 * Whether a message belongs to a sample of the given fraction. The choice is stable between frames
 * and favours no sender or receiver.
 */
export const isSampled = (index: number, fraction: number): boolean =>
  (Math.imul(index, 0x9e37_79b1) >>> 0) / 2 ** 32 < fraction

/**
 * Returns the fraction of its path that a message has travelled, and whether it is stuck there
 * because it was lost or corrupted.
 */
function progressOf({ messages: m }: Trace, index: number, time: number): { fraction: number; isStuck: boolean } {
  const [sentAt, arriveAt, fate] = [m.sentAt[index]!, m.arriveAt[index]!, m.fate[index]!]
  const fraction = Math.max(0, Math.min(1, (time - sentAt) / Math.max(1, arriveAt - sentAt)))
  const end = fate === 0 ? 1 : fate === CHANGED ? 1 : LOST_FRACTION
  return { fraction: Math.min(fraction, end), isStuck: fate !== 0 && fraction >= end }
}

/** Returns the position of an in-flight message inside the ring. */
export function messagePosition(
  { trace, layout, moment }: Pick<Scene, 'trace' | 'layout' | 'moment'>,
  index: number
): Point {
  const { from, to } = trace.messages
  return interpolate(
    layout.nodes[from[index]!]!,
    layout.nodes[to[index]!]!,
    progressOf(trace, index, moment.at).fraction
  )
}

export function paint(context: CanvasRenderingContext2D, scene: Scene): void {
  const { width, height } = scene.layout
  context.clearRect(0, 0, width, height)
  context.lineCap = 'round'
  context.lineJoin = 'round'
  paintLanes(context, scene)
  paintSlice(context, scene)
  const { inFlight } = scene.moment
  for (const index of inFlight)
    if (isSampled(index, MAX_RING_MESSAGES / inFlight.length) || index === scene.chosen)
      paintRingMessage(context, scene, index)
  scene.layout.nodes.forEach((_, node) => paintHalo(context, scene, node))
  if (scene.moment.partition !== null) paintPartition(context, scene, scene.moment.partition)
}

function line(context: CanvasRenderingContext2D, a: Point, b: Point, colour: string, width: number): void {
  context.beginPath()
  context.moveTo(a.x, a.y)
  context.lineTo(b.x, b.y)
  context.strokeStyle = colour
  context.lineWidth = width
  context.stroke()
}

function cross(context: CanvasRenderingContext2D, { x, y }: Point, { bad, card }: Palette, size = 4.5): void {
  for (const [colour, width] of [
    [card, 5],
    [bad, 2.4]
  ] as const) {
    line(context, { x: x - size, y: y - size }, { x: x + size, y: y + size }, colour, width)
    line(context, { x: x + size, y: y - size }, { x: x - size, y: y + size }, colour, width)
  }
}

/**
 * Draws a message as a bead in its sender's colour: a square for a block, a disc for a vote and a
 * disc with a dot for a commit vote.
 */
function bead(
  context: CanvasRenderingContext2D,
  { x, y }: Point,
  kind: number,
  fill: string,
  { ink, card, isDark }: Palette,
  size: number
): void {
  context.beginPath()
  if (kind === BLOCK) context.roundRect(x - size, y - size, 2 * size, 2 * size, size * 0.45)
  else context.arc(x, y, size, 0, FULL_TURN)
  context.fillStyle = fill
  context.fill()
  context.strokeStyle = isDark ? card : ink
  context.lineWidth = 1.5
  context.stroke()
  if (kind !== FINAL_VOTE) return
  context.beginPath()
  context.arc(x, y, size * 0.38, 0, FULL_TURN)
  context.fillStyle = ink
  context.fill()
}

// ------------------------------------------------------------------------------------------- lanes

/**
 * Returns a function that maps a time to its coordinate on the time axis, skipping the band that
 * shows the current time.
 */
function timeAxisOf({ trace, layout, moment }: Scene): (time: number) => number {
  const now = trace.scale.position(moment.at)
  return time => {
    const away = (trace.scale.position(time) - now) * layout.pixelsPerMs
    return away < 0 ? layout.from + away : layout.to + away
  }
}

function paintLanes(context: CanvasRenderingContext2D, scene: Scene): void {
  const { trace, layout, moment, palette } = scene
  const along = timeAxisOf(scene)
  const now = trace.scale.position(moment.at)
  const end = layout.isTall ? layout.height : layout.width
  const first = trace.scale.time(Math.max(0, now - layout.from / layout.pixelsPerMs))
  const last = scene.hidesFuture
    ? moment.at
    : Math.min(trace.until, trace.scale.time(now + (end - layout.to) / layout.pixelsPerMs))
  paintRails(context, scene, along, first, last)
  const { messages: m } = trace
  const [begin, stop] = [trace.sentBy(first - trace.maxLatencyMs - 1), trace.sentBy(last)]
  const hasBeads = stop - begin <= MAX_BEADS
  const fraction = MAX_LANE_MESSAGES / (stop - begin)
  for (let i = begin; i < stop; i++)
    if (m.kind[i]! <= FINAL_VOTE && (isSampled(i, fraction) || i === scene.chosen))
      paintLaneMessage(context, scene, along, i, hasBeads)
  for (const { proposedAt, notarised, final } of trace.heights.values()) {
    if (proposedAt > last || proposedAt < first - 10_000) continue
    for (const [node, { at }] of notarised)
      if (at >= first && at <= last) paintQuorumBar(context, scene, along(at), node, at <= moment.at)
    for (const [node, { at }] of final)
      if (at >= first && at <= last)
        paintFinalTick(
          context,
          pointOf(layout, along(at), laneOf(layout, node)),
          palette,
          at <= moment.at,
          scene.avatars.length >= COMPACT_NODE_COUNT
        )
  }
  context.globalAlpha = 1
}

/**
 * Draws each node's lane: in the node's colour for the past, in a neutral colour for the future,
 * and dotted while the node is down.
 */
function paintRails(
  context: CanvasRenderingContext2D,
  scene: Scene,
  along: (time: number) => number,
  first: number,
  last: number
): void {
  const { layout, moment, palette, avatars, script } = scene
  const isCompact = avatars.length >= COMPACT_NODE_COUNT
  avatars.forEach(({ fill }, node) => {
    const lane = laneOf(layout, node)
    const rail = (from: number, to: number, isPast: boolean): void => {
      if (to <= from) return
      const [a, b] = [
        pointOf(layout, along(from), lane),
        pointOf(layout, isPast && to === moment.at ? layout.from : along(to), lane)
      ]
      if (outageAt(script, node, (from + to) / 2) !== null) {
        context.setLineDash([0, 7])
        line(context, a, b, palette.edge, 2.5)
        context.setLineDash([])
      } else if (isPast) {
        if (!palette.isDark) line(context, a, b, palette.ink, isCompact ? 3 : RAIL_WIDTH_PX + 2.4)
        line(context, a, b, fill, isCompact ? 2 : RAIL_WIDTH_PX)
      } else line(context, a, b, palette.line, isCompact ? 1.5 : RAIL_WIDTH_PX)
    }
    const outageTimes = script.acts.flatMap(act =>
      (act.do === 'off' || act.do === 'forget') && act.node === node ? [act.at, act.until ?? Infinity] : []
    )
    const stops = [first, ...outageTimes.filter(time => time > first && time < last), last].sort((a, b) => a - b)
    context.lineCap = 'butt'
    stops.slice(1).forEach((to, i) => {
      const from = stops[i]!
      rail(from, Math.min(to, moment.at), true)
      rail(Math.max(from, moment.at), to, false)
    })
    context.lineCap = 'round'
  })
}

function paintLaneMessage(
  context: CanvasRenderingContext2D,
  scene: Scene,
  along: (time: number) => number,
  i: number,
  hasBeads: boolean
): void {
  const { trace, layout, moment, palette, avatars, chosen } = scene
  const { from, to, sentAt, arriveAt, kind, block, fate } = trace.messages
  const [a, b] = [laneOf(layout, from[i]!), laneOf(layout, to[i]!)]
  const fraction = (time: number): number => (time - sentAt[i]!) / Math.max(1, arriveAt[i]! - sentAt[i]!)
  const isLost = fate[i] !== 0 && fate[i] !== CHANGED
  const ends = isLost ? sentAt[i]! + (arriveAt[i]! - sentAt[i]!) * LOST_FRACTION : arriveAt[i]!
  const across = (time: number): number => a + (b - a) * fraction(time)
  // Fade the blocks that compete with the leading block (the notarised block, or else the one with
  // the most votes).
  const isPale =
    kind[i] === BLOCK &&
    block[i] !== moment.leadingBlock &&
    trace.heights.get(trace.messages.height[i]!) === moment.timeline
  const colour = i === chosen ? palette.accent : palette.isDark ? avatars[from[i]!]!.fill : palette.muted
  context.globalAlpha = i === chosen ? 1 : (isPale ? 0.16 : palette.isDark ? 0.4 : 0.5) * (hasBeads ? 1 : 0.45)
  const width = i === chosen ? 3 : kind[i] === BLOCK && hasBeads ? 1.2 : 1
  const { at } = moment
  if (sentAt[i]! < at)
    line(
      context,
      pointOf(layout, along(sentAt[i]!), a),
      pointOf(layout, ends <= at ? along(ends) : layout.from, across(Math.min(ends, at))),
      colour,
      width
    )
  if (ends > at)
    line(
      context,
      pointOf(layout, sentAt[i]! < at ? layout.to : along(sentAt[i]!), across(Math.max(sentAt[i]!, at))),
      pointOf(layout, along(ends), across(ends)),
      colour,
      width
    )
  if (!hasBeads || (scene.hidesFuture && ends > at)) return
  const place = pointOf(layout, along(ends), across(ends))
  context.globalAlpha = i === chosen ? 1 : isPale ? 0.25 : ends <= at ? 0.9 : 0.6
  if (isLost) cross(context, place, palette, 3.5)
  else if (kind[i] !== BLOCK) bead(context, place, kind[i]!, avatars[from[i]!]!.fill, palette, 4)
}

/** Marks the point at which a node reached a quorum. */
function paintQuorumBar(
  context: CanvasRenderingContext2D,
  { layout, palette, avatars }: Scene,
  along: number,
  node: number,
  isPast: boolean
): void {
  const lane = laneOf(layout, node)
  const half = avatars.length >= COMPACT_NODE_COUNT ? 4 : 10
  context.globalAlpha = isPast ? 1 : 0.75
  line(
    context,
    pointOf(layout, along, lane - half),
    pointOf(layout, along, lane + half),
    palette.accent,
    avatars.length >= COMPACT_NODE_COUNT ? 2.5 : 4.5
  )
}

/** Marks the point at which a node finalised a block. */
function paintFinalTick(
  context: CanvasRenderingContext2D,
  { x, y }: Point,
  { good, card }: Palette,
  isPast: boolean,
  isSmall: boolean
): void {
  context.globalAlpha = isPast ? 1 : 0.75
  context.beginPath()
  context.arc(x, y, isSmall ? 2.6 : 8.5, 0, FULL_TURN)
  if (isSmall) {
    context.fillStyle = good
    context.fill()
    return
  }
  context.fillStyle = card
  context.fill()
  context.strokeStyle = good
  context.lineWidth = 2
  context.stroke()
  context.beginPath()
  context.moveTo(x - 3.6, y + 0.2)
  context.lineTo(x - 0.8, y + 3)
  context.lineTo(x + 3.8, y - 2.8)
  context.stroke()
}

// -------------------------------------------------------------------------------------------- ring

/**
 * Draws the band that marks the current time, with a clock face that shows the progress of the
 * round.
 */
function paintSlice(context: CanvasRenderingContext2D, { trace, layout, moment, palette }: Scene): void {
  const { isTall, from, to, width, height, centre, radius } = layout
  context.fillStyle = palette.card
  if (isTall) context.fillRect(0, from, width, to - from)
  else context.fillRect(from, 0, to - from, height)
  for (const along of [from, to])
    line(context, pointOf(layout, along, 0), pointOf(layout, along, isTall ? width : height), palette.accent, 2.5)
  context.setLineDash([1, 7])
  // Omit the guide lines in large networks, where they would form a confusing grid of dots.
  if (trace.nodes < COMPACT_NODE_COUNT)
    layout.nodes.forEach((_, node) =>
      line(
        context,
        pointOf(layout, from, laneOf(layout, node)),
        pointOf(layout, to, laneOf(layout, node)),
        palette.line,
        1.5
      )
    )
  context.setLineDash([])
  const face = radius * 0.66
  context.beginPath()
  context.arc(centre.x, centre.y, face, 0, FULL_TURN)
  context.fillStyle = palette.ground
  context.fill()
  for (let tick = 0; tick < 60; tick++) {
    const angle = (tick * FULL_TURN) / 60
    const dialPoint = (fraction: number): Point => ({
      x: centre.x + Math.sin(angle) * face * fraction,
      y: centre.y - Math.cos(angle) * face * fraction
    })
    line(context, dialPoint(tick % 5 === 0 ? 0.88 : 0.93), dialPoint(0.96), palette.edge, 1)
  }
  if (moment.timeline === null) return
  const elapsed = Math.min(0.999, (moment.at - moment.timeline.proposedAt) / trace.room.intervalMs)
  context.beginPath()
  context.arc(centre.x, centre.y, face, -Math.PI / 2, -Math.PI / 2 + elapsed * FULL_TURN)
  context.strokeStyle = palette.accent
  context.lineWidth = 4.5
  context.stroke()
}

function paintRingMessage(context: CanvasRenderingContext2D, scene: Scene, index: number): void {
  const { trace, layout, moment, palette, avatars, chosen } = scene
  const { from, to, kind, block } = trace.messages
  const [a, b] = [layout.nodes[from[index]!]!, layout.nodes[to[index]!]!]
  const { fraction, isStuck } = progressOf(trace, index, moment.at)
  const place = interpolate(a, b, fraction)
  const isCompact = avatars.length >= COMPACT_NODE_COUNT
  const isPale =
    chosen !== index &&
    (chosen !== null || (kind[index] === BLOCK && moment.leadingBlock !== null && block[index] !== moment.leadingBlock))
  context.globalAlpha = isPale ? 0.3 : 1
  if (chosen === index) {
    context.setLineDash([1, 7])
    line(context, a, b, palette.accent, 2.5)
    context.setLineDash([])
  }
  line(
    context,
    interpolate(a, b, Math.max(0, fraction - TAIL_FRACTION)),
    place,
    palette.isDark ? avatars[from[index]!]!.fill : palette.edge,
    isCompact ? 1 : 2
  )
  if (isStuck) cross(context, place, palette)
  else bead(context, place, kind[index]!, avatars[from[index]!]!.fill, palette, isCompact ? 3 : 6.5)
  if (chosen === index) {
    context.beginPath()
    context.arc(place.x, place.y, 14, 0, FULL_TURN)
    context.strokeStyle = palette.accent
    context.lineWidth = 3.5
    context.stroke()
  }
  context.globalAlpha = 1
}

/**
 * Draws the votes that a node has counted as arcs around it. Votes have their voters' colours, and
 * commit votes are green.
 */
function paintHalo(
  context: CanvasRenderingContext2D,
  { layout, moment, palette, avatars, observer }: Scene,
  node: number
): void {
  const { x, y } = layout.nodes[node]!
  const nodeState = moment.nodeStates[node]!
  const radius = layout.avatarSize / 2 + (avatars.length >= COMPACT_NODE_COUNT ? 3 : 8)
  context.beginPath()
  context.arc(x, y, radius + 3, 0, FULL_TURN)
  context.fillStyle = palette.card
  context.fill()
  if (nodeState.isDown || moment.timeline === null) return
  const ring = (at: number, colour: string, width: number, begin = 0, end = FULL_TURN): void => {
    context.beginPath()
    context.arc(x, y, at, begin - Math.PI / 2, end - Math.PI / 2)
    context.strokeStyle = colour
    context.lineWidth = width
    context.stroke()
  }
  if (nodeState.isFinal) {
    for (const at of [radius - 1.5, radius + 2.5]) ring(at, palette.good, 1.8)
    return
  }
  // When the diagram shows one node's knowledge, that node knows whether the others have voted. It
  // does not know which votes they have counted.
  if (observer !== null && observer !== node) {
    if (nodeState.votes.length + nodeState.finalVotes.length > 0)
      ring(
        radius,
        nodeState.finalVotes.length > 0 ? palette.good : palette.accent,
        avatars.length >= COMPACT_NODE_COUNT ? 3 : 4
      )
    return
  }
  const counted = nodeState.isNotarised ? nodeState.finalVotes : nodeState.votes
  if (avatars.length >= COMPACT_NODE_COUNT) {
    ring(radius, palette.edge, 1)
    if (counted.length > 0)
      ring(
        radius,
        nodeState.isNotarised ? palette.good : palette.accent,
        3,
        0,
        (counted.length / avatars.length) * FULL_TURN
      )
    return
  }
  context.lineCap = 'butt'
  const step = FULL_TURN / avatars.length
  const gap = 0.12
  avatars.forEach(({ fill }, voter) => {
    const [begin, end] = [voter * step + gap, (voter + 1) * step - gap]
    if (!counted.includes(voter)) return ring(radius, palette.edge, 1.3, begin, end)
    if (!palette.isDark) ring(radius, palette.ink, 7.5, begin - 0.03, end + 0.03)
    ring(radius, nodeState.isNotarised ? palette.good : fill, 5, begin, end)
  })
  context.lineCap = 'round'
}

/**
 * Draws a zigzag line between neighbours on the ring that are on different sides of the partition.
 */
function paintPartition(
  context: CanvasRenderingContext2D,
  { layout: { nodes, centre, radius }, palette }: Scene,
  left: readonly number[]
): void {
  const ends = nodes.flatMap((place, node) => {
    const next = (node + 1) % nodes.length
    if (left.includes(node) === left.includes(next)) return []
    const middle = interpolate(place, nodes[next]!, 0.5)
    const angle = Math.atan2(middle.y - centre.y, middle.x - centre.x)
    return [{ x: centre.x + Math.cos(angle) * radius * 1.25, y: centre.y + Math.sin(angle) * radius * 1.25 }]
  })
  for (const [i, end] of ends.entries()) if (i % 2 === 0) paintZigzag(context, end, ends[i + 1] ?? centre, palette)
}

/** The length of one segment of the zigzag line. */
const TOOTH_PX = 18

function paintZigzag(context: CanvasRenderingContext2D, a: Point, b: Point, { text }: Palette): void {
  const length = Math.hypot(b.x - a.x, b.y - a.y)
  const teeth = Math.max(2, Math.round(length / TOOTH_PX))
  const [nx, ny] = [-(b.y - a.y) / length, (b.x - a.x) / length]
  context.beginPath()
  context.moveTo(a.x, a.y)
  for (let i = 1; i < teeth; i++) {
    const { x, y } = interpolate(a, b, i / teeth)
    const out = (i % 2 === 0 ? 6 : -6) * (i % 3 === 0 ? 0.6 : 1)
    context.lineTo(x + nx * out, y + ny * out)
  }
  context.lineTo(b.x, b.y)
  context.strokeStyle = text
  context.lineWidth = 7
  context.stroke()
}
