/** Paints the nodes' lanes: the past on one side of the ring, and the future on the other. */
import { labText } from '#app/i18n/lab/lab'
import { BLOCK, FINAL_VOTE, outageAt } from '../moment.ts'
import type { HeightTimeline } from '../trace.ts'
import { COMPACT_NODE_COUNT, dividerOf, pointOf, type Point } from './layout.ts'
import type { Palette } from './palette.ts'
import { blockColour, isSampled, travelledFraction, type Scene } from './scene.ts'
import { bead, cross, FULL_TURN, line, tick, zigzag } from './shapes.ts'

/**
 * Message lines end in dots (beads) only while at most this many messages are visible. More dots
 * would merge into a grey band.
 */
const MAX_BEADS = 700
/** The most messages drawn on the lanes. Above it, a sample keeps painting within one frame. */
const MAX_LANE_MESSAGES = 650
/** The width of a lane in a small network. */
const RAIL_WIDTH_PX = 6
/** The baseline of the label above the line that marks a round's first proposal. */
const ROUND_LABEL_PX = 34

/** The period that the lanes show, and the coordinate of each time in it. */
interface VisibleTime {
  first: number
  last: number
  along: (time: number) => number
}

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

export function paintLanes(context: CanvasRenderingContext2D, scene: Scene): void {
  const { trace, layout, moment } = scene
  const along = timeAxisOf(scene)
  const now = trace.scale.position(moment.at)
  const end = layout.isTall ? layout.height : layout.width
  const first = trace.scale.time(Math.max(0, now - (layout.from - layout.start) / layout.pixelsPerMs))
  const last = scene.hidesFuture
    ? moment.at
    : Math.min(trace.until, trace.scale.time(now + (end - layout.to) / layout.pixelsPerMs))
  const visible = { along, first, last }
  context.save()
  const corner = pointOf(layout, layout.start, 0)
  context.beginPath()
  context.rect(corner.x, corner.y, layout.width, layout.height)
  context.clip()
  for (const timeline of trace.heights.values())
    if (timeline.proposedAt >= first && timeline.proposedAt <= last) paintRoundStart(context, scene, along, timeline)
  paintRails(context, scene, visible)
  paintDividers(context, scene, visible)
  const { messages: m } = trace
  const begin = trace.sentBy(first - trace.maxLatencyMs - 1)
  const stop = trace.sentBy(last)
  const hasBeads = stop - begin <= MAX_BEADS
  const fraction = MAX_LANE_MESSAGES / (stop - begin)
  for (let i = begin; i < stop; i++)
    if (m.kind[i]! <= FINAL_VOTE && (isSampled(i, fraction) || i === scene.chosen))
      paintLaneMessage(context, scene, along, i, hasBeads)
  paintMilestones(context, scene, visible)
  context.restore()
}

/** Marks where each node proposed, notarised and finalised a block. */
function paintMilestones(context: CanvasRenderingContext2D, scene: Scene, { along, first, last }: VisibleTime): void {
  const { trace, layout, moment, palette, avatars } = scene
  const isCompact = avatars.length >= COMPACT_NODE_COUNT
  const isShown = (time: number): boolean => time >= first && time <= last
  const place = (time: number, node: number): Point => pointOf(layout, along(time), layout.lanes[node]!)
  for (const { proposedAt, blocks, notarised, final } of trace.heights.values()) {
    if (proposedAt > last) continue
    context.globalAlpha = 1
    for (const { madeAt, proposer } of blocks.map(block => trace.blocks[block]!))
      if (isShown(madeAt))
        bead(context, place(madeAt, proposer), BLOCK, avatars[proposer]!.fill, palette, isCompact ? 3 : 7)
    for (const [node, { at }] of notarised)
      if (isShown(at)) paintQuorumBar(context, scene, along(at), node, at <= moment.at)
    for (const [node, { at }] of final)
      if (isShown(at)) paintFinalTick(context, place(at, node), palette, at <= moment.at, isCompact)
  }
}

/** Draws a labelled, dotted line across the lanes at a height's first proposal. */
function paintRoundStart(
  context: CanvasRenderingContext2D,
  { layout, palette }: Scene,
  along: (time: number) => number,
  { height, proposedAt }: HeightTimeline
): void {
  if (layout.isTall) return
  const x = along(proposedAt)
  context.setLineDash([1, 6])
  line(context, { x, y: ROUND_LABEL_PX - 8 }, { x, y: layout.height - ROUND_LABEL_PX }, palette.edge, 1.5)
  context.setLineDash([])
  context.font = `600 12px ${palette.font}`
  context.fillStyle = palette.muted
  const label = labText.proposed(height)
  const { width } = context.measureText(label)
  const [start, end] = x < layout.to ? [layout.start, layout.from] : [layout.to, layout.width]
  const left = x + width + 10 < end ? x + 6 : x - 6 - width
  if (left >= start) context.fillText(label, left, ROUND_LABEL_PX)
}

/** Separates the lanes of a partition's two sides for as long as it lasts. */
function paintDividers(
  context: CanvasRenderingContext2D,
  { script, layout, moment, palette }: Scene,
  { along, first, last }: VisibleTime
): void {
  for (const act of script.acts) {
    if (act.do !== 'split') continue
    const across = dividerOf(layout, act.left)?.lanes
    const from = Math.max(first, act.at)
    const to = Math.min(last, act.until ?? last)
    if (across === undefined || to <= from) continue
    const place = (position: number): Point => pointOf(layout, position, across)
    if (from < moment.at) zigzag(context, place(along(from)), place(Math.min(layout.from, along(to))), palette.text)
    if (to > moment.at) zigzag(context, place(Math.max(layout.to, along(from))), place(along(to)), palette.edge)
  }
}

/**
 * Draws each node's lane: in the node's colour for the past, as an outline for the future,
 * and dotted while the node is down.
 */
function paintRails(context: CanvasRenderingContext2D, scene: Scene, { along, first, last }: VisibleTime): void {
  const { layout, moment, palette, avatars, script } = scene
  const isCompact = avatars.length >= COMPACT_NODE_COUNT
  avatars.forEach(({ fill }, node) => {
    const lane = layout.lanes[node]!
    const rail = (from: number, to: number, isPast: boolean): void => {
      if (to <= from) return
      const a = pointOf(layout, along(from), lane)
      const b = pointOf(layout, isPast && to === moment.at ? layout.from : along(to), lane)
      if (outageAt(script, node, (from + to) / 2) !== null) {
        context.setLineDash([2, 5])
        line(context, a, b, palette.edge, 2)
        context.setLineDash([])
      } else if (isPast) {
        if (!palette.isDark) line(context, a, b, palette.ink, isCompact ? 3 : RAIL_WIDTH_PX + 2.4)
        line(context, a, b, fill, isCompact ? 2 : RAIL_WIDTH_PX)
      } else if (isCompact) line(context, a, b, palette.line, 1.5)
      else {
        line(context, a, b, palette.edge, RAIL_WIDTH_PX)
        line(context, a, b, palette.ground, RAIL_WIDTH_PX - 2)
      }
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
  const { trace, layout, moment, palette, chosen } = scene
  const { from, to, sentAt, arriveAt, kind, block } = trace.messages
  const a = layout.lanes[from[i]!]!
  const b = layout.lanes[to[i]!]!
  const fraction = (time: number): number => (time - sentAt[i]!) / Math.max(1, arriveAt[i]! - sentAt[i]!)
  const travelled = travelledFraction(scene, i, 'lanes')
  const isLost = travelled < 1
  const ends = sentAt[i]! + (arriveAt[i]! - sentAt[i]!) * travelled
  const across = (time: number): number => a + (b - a) * fraction(time)
  // Fade the blocks that compete with the leading block (the notarised block, or else the one with
  // the most votes).
  const isPale =
    kind[i] === BLOCK &&
    block[i] !== moment.leadingBlock &&
    trace.heights.get(trace.messages.height[i]!) === moment.timeline
  const fill = blockColour(scene, block[i]!)
  const colour = i === chosen ? palette.accent : palette.isDark ? fill : palette.muted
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
  if (ends > at && !scene.hidesFuture)
    line(
      context,
      pointOf(layout, sentAt[i]! < at ? layout.to : along(sentAt[i]!), across(Math.max(sentAt[i]!, at))),
      pointOf(layout, along(ends), across(ends)),
      colour,
      width
    )
  if (!hasBeads || (scene.hidesFuture && ends > at)) return
  const place = pointOf(layout, along(ends), across(ends))
  context.globalAlpha = i === chosen ? 1 : isPale ? 0.25 : ends <= at ? 1 : 0.85
  if (isLost) cross(context, place, palette, 3.5)
  else if (kind[i] !== BLOCK) bead(context, place, kind[i]!, fill, palette, 4)
}

/** Marks the point at which a node reached a quorum. */
function paintQuorumBar(
  context: CanvasRenderingContext2D,
  { layout, palette, avatars }: Scene,
  along: number,
  node: number,
  isPast: boolean
): void {
  const lane = layout.lanes[node]!
  const half = avatars.length >= COMPACT_NODE_COUNT ? 4 : 10
  context.globalAlpha = isPast ? 1 : 0.9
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
  point: Point,
  palette: Palette,
  isPast: boolean,
  isSmall: boolean
): void {
  context.globalAlpha = isPast ? 1 : 0.9
  if (!isSmall) return tick(context, point, palette)
  context.beginPath()
  context.arc(point.x, point.y, 2.6, 0, FULL_TURN)
  context.fillStyle = palette.good
  context.fill()
}
