/**
 * Paints one moment of a simulated run on a canvas. The ring of nodes marks the current time. Past
 * events are drawn on one side of the ring, and an outline of future events on the other. The nodes
 * themselves are HTML buttons placed over the canvas.
 */
import { BLOCK } from '../moment.ts'
import { paintHalo } from './haloPainter.ts'
import { paintLanes } from './lanePainter.ts'
import { COMPACT_NODE_COUNT, CROWDED_NODE_COUNT, dividerOf, pointOf, type Point } from './layout.ts'
import { blockColour, isSampled, travelledFraction, type Scene } from './scene.ts'
import { bead, cross, FULL_TURN, interpolate, line, zigzag } from './shapes.ts'

/** The length of the tail behind a message in flight, as a fraction of its path. */
const TAIL_FRACTION = 0.2
/** The most messages drawn inside the ring. Above it, a sample keeps painting within one frame. */
const MAX_RING_MESSAGES = 200
/** The line of a partition comes at least this close to the centre, as a fraction of the radius. */
const BEND_FRACTION = 0.45

type MessageScene = Pick<Scene, 'trace' | 'script' | 'layout' | 'moment'>

/**
 * Returns the fraction of its path that a message has travelled, and whether it is stuck there
 * because it was lost.
 */
function progressOf(scene: MessageScene, index: number): { fraction: number; isStuck: boolean } {
  const { sentAt, arriveAt } = scene.trace.messages
  const fraction = Math.max(0, (scene.moment.at - sentAt[index]!) / Math.max(1, arriveAt[index]! - sentAt[index]!))
  const end = travelledFraction(scene, index, 'ring')
  return { fraction: Math.min(fraction, end), isStuck: end < 1 && fraction >= end }
}

/** Returns the position of an in-flight message inside the ring. */
export function messagePosition(scene: MessageScene, index: number): Point {
  const { from, to } = scene.trace.messages
  const { nodes } = scene.layout
  return interpolate(nodes[from[index]!]!, nodes[to[index]!]!, progressOf(scene, index).fraction)
}

export function paint(context: CanvasRenderingContext2D, scene: Scene): void {
  context.lineCap = 'round'
  context.lineJoin = 'round'
  paintLanes(context, scene)
  paintSlice(context, scene)
  if (scene.moment.partition !== null) paintPartition(context, scene, scene.moment.partition)
  const { inFlight } = scene.moment
  for (const index of inFlight)
    if (isSampled(index, MAX_RING_MESSAGES / inFlight.length) || index === scene.chosen)
      paintRingMessage(context, scene, index)
  scene.layout.nodes.forEach((_, node) => paintHalo(context, scene, node))
}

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
    layout.nodes.forEach((place, node) => {
      for (const along of [from, to])
        line(context, pointOf(layout, along, layout.lanes[node]!), place, palette.line, 1.5)
    })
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
  const a = layout.nodes[from[index]!]!
  const b = layout.nodes[to[index]!]!
  const { fraction, isStuck } = progressOf(scene, index)
  const place = interpolate(a, b, fraction)
  const isCompact = avatars.length >= COMPACT_NODE_COUNT
  const fill = blockColour(scene, block[index]!)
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
    palette.isDark ? fill : palette.edge,
    avatars.length >= CROWDED_NODE_COUNT ? 1 : 2
  )
  if (isStuck) cross(context, place, palette)
  else bead(context, place, kind[index]!, fill, palette, isCompact ? 3 : avatars.length >= CROWDED_NODE_COUNT ? 4 : 6)
  if (chosen === index) {
    context.beginPath()
    context.arc(place.x, place.y, 14, 0, FULL_TURN)
    context.strokeStyle = palette.accent
    context.lineWidth = 3.5
    context.stroke()
  }
  context.globalAlpha = 1
}

/** Draws a zigzag line between the sides of a partition, across the whole band if it can be straight. */
function paintPartition(context: CanvasRenderingContext2D, { layout, palette }: Scene, left: readonly number[]): void {
  const { nodes, centre, radius } = layout
  const divider = dividerOf(layout, left)
  if (divider !== null)
    return zigzag(
      context,
      pointOf(layout, layout.from, divider.ring),
      pointOf(layout, layout.to, divider.ring),
      palette.text
    )
  const ends = nodes.flatMap((place, node) => {
    const next = (node + 1) % nodes.length
    if (left.includes(node) === left.includes(next)) return []
    const middle = interpolate(place, nodes[next]!, 0.5)
    const angle = Math.atan2(middle.y - centre.y, middle.x - centre.x)
    return [{ x: centre.x + Math.cos(angle) * radius * 1.25, y: centre.y + Math.sin(angle) * radius * 1.25 }]
  })
  for (let i = 0; i < ends.length; i += 2) {
    // Bend the line towards the centre, so that it passes inside the nodes that it cuts off.
    const middle = interpolate(ends[i]!, ends[i + 1]!, 0.5)
    const reach = (BEND_FRACTION * radius) / Math.hypot(middle.x - centre.x, middle.y - centre.y)
    const bend = interpolate(centre, middle, Math.min(1, reach))
    for (const end of [ends[i]!, ends[i + 1]!]) zigzag(context, end, bend, palette.text)
  }
}
