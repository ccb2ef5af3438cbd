/** Places a scene's creatures in a ring, and paints what lies between them with the lab's shapes. */
import { LAB_MESSAGE_KINDS } from '#shared/lab/lab'
import { HEIGHT, WIDTH } from '#app/ui/drawing/marks'
import type { Point } from '#app/lab/diagram/layout'
import type { Palette } from '#app/lab/diagram/palette'
import { bead, cross, FULL_TURN, interpolate, line, zigzag } from '#app/lab/diagram/shapes'
import { BLOCK } from '#app/lab/moment'
import type { BlockLook, Flight, Frame, Picture } from './story.ts'

/** The height of a picture that holds only the ring. */
const RING_HEIGHT = 330
/** What a chain below the ring adds to that height. */
const CHAIN_HEIGHT = 80
/** The height of a picture of two creatures with their chain. */
const PAIR_HEIGHT = 270
/** The ring is an ellipse, which leaves room for names and chips above and below it. */
export const CENTRE: Point = { x: WIDTH / 2, y: 174 }
const RADIUS: Point = { x: 112, y: 69 }
/** A message starts and rests this far from a creature's centre. */
const CLEARANCE = 34
/** A partition's line comes at least this close to the centre, as a fraction of the radius. */
const BEND = 0.4
/** It ends this far from the centre, in the same unit. */
const REACH = 1.3
/** A lost message stops this far before that line. */
const STOP_SHORT = 9

const angleOf = (position: number, count: number): number => FULL_TURN * (1 / 4 + (position + 0.5) / count)

/** Returns a point of the ring, which is stretched so that its creatures fill the picture. */
function pointAt(angle: number, count: number, distance = 1): Point {
  const angles = Array.from({ length: count }, (_, position) => angleOf(position, count))
  const across = Math.max(...angles.map(Math.cos))
  // Two creatures stand level with each other, so their own heights would give the ring none.
  const heights = count === 2 ? [-1, 1] : angles.map(Math.sin)
  const top = Math.min(...heights)
  const bottom = Math.max(...heights)
  return {
    x: CENTRE.x + (RADIUS.x * distance * Math.cos(angle)) / across,
    y: CENTRE.y + (RADIUS.y * (2 * distance * Math.sin(angle) - top - bottom)) / (bottom - top)
  }
}

export const placeOf = (node: number, order: readonly number[]): Point =>
  pointAt(angleOf(order.indexOf(node), order.length), order.length)

type Segment = readonly [Point, Point]

/** Returns the lines that separate the two sides. They pass through a creature that is on neither. */
function tearOf([left, right]: NonNullable<Frame['sides']>, order: readonly number[]): Segment[] {
  const count = order.length
  const seats = order.flatMap((node, position) =>
    left.includes(node) || right.includes(node) ? { position, isLeft: left.includes(node) } : []
  )
  const [first] = seats
  if (first === undefined) return []
  // A line leaves the ring wherever two neighbours are on different sides. The last seat's neighbour is the first.
  const ends = seats.flatMap((seat, i) => {
    const next = seats[i + 1] ?? { ...first, position: first.position + count }
    if (seat.isLeft === next.isLeft) return []
    return pointAt(angleOf((seat.position + next.position) / 2, count), count, REACH)
  })
  const centre = pointAt(0, count, 0)
  // The ends come in pairs, whose two segments meet near the centre.
  return ends.map((end, i) => {
    const partner = ends[i % 2 === 0 ? i + 1 : i - 1] ?? end
    const middle = interpolate(end, partner, 0.5)
    const distance = Math.hypot((middle.x - centre.x) / RADIUS.x, (middle.y - centre.y) / RADIUS.y)
    return [end, interpolate(centre, middle, Math.min(1, BEND / distance))]
  })
}

/** Returns the fraction of the first segment at which the second crosses it, or Infinity. */
function crossing([a, b]: Segment, [c, d]: Segment): number {
  // The sign says on which side of the line from p to q the point r lies.
  const area = (p: Point, q: Point, r: Point): number => (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x)
  const before = area(c, d, a)
  const after = area(c, d, b)
  const doCross = before * after <= 0 && area(a, b, c) * area(a, b, d) <= 0
  return doCross ? before / (before - after) : Infinity
}

/** Draws a block or a vote. A name of several letters needs a wider block, and does not fit on a vote. */
function paintBead(
  context: CanvasRenderingContext2D,
  at: Point,
  kind: number,
  { colour, name = '' }: BlockLook,
  palette: Palette,
  size: number
): void {
  context.font = `700 ${Math.round(size * 1.35)}px ${palette.font}`
  if (kind === BLOCK && name.length > 1) {
    const width = context.measureText(name).width + 8
    context.beginPath()
    context.roundRect(at.x - width / 2, at.y - size, width, 2 * size, 4)
    Object.assign(context, {
      fillStyle: colour,
      strokeStyle: palette.isDark ? palette.card : palette.ink,
      lineWidth: 1.5
    })
    context.fill()
    context.stroke()
  } else bead(context, at, kind, colour, palette, size)
  context.fillStyle = palette.ink
  if (kind === BLOCK || (name.length === 1 && LAB_MESSAGE_KINDS[kind] === 'vote'))
    context.fillText(name, at.x, at.y + 0.5)
}

/** Returns where a message starts and where it is now. A lost one stops at the partition, or just short of its receiver. */
function pathOf(flight: Flight, time: number, order: readonly number[], tear: readonly Segment[]) {
  const a = placeOf(flight.from, order)
  const b = placeOf(flight.to, order)
  const length = Math.hypot(b.x - a.x, b.y - a.y)
  // Messages keep to the right, so that those in opposite directions do not hide each other.
  const aside = ({ x, y }: Point): Point => ({ x: x - (4 * (b.y - a.y)) / length, y: y + (4 * (b.x - a.x)) / length })
  const margin = Math.min(0.4, CLEARANCE / length)
  const start = aside(interpolate(a, b, margin * 0.7))
  const end = aside(interpolate(a, b, 1 - margin))
  const stop = flight.isLost
    ? Math.min(1, ...tear.map(segment => crossing([start, end], segment) - STOP_SHORT / length))
    : 1
  const progress = (time - flight.sentAt) / Math.max(1, flight.arriveAt - flight.sentAt)
  return { start, at: interpolate(start, end, Math.min(progress, stop)), isStuck: flight.isLost && progress >= stop }
}

/** A chain lies below the ring, except that two creatures leave room for it above them. */
export function layoutOf({ chain, creatures }: Frame): { height: number; chainTop: number; rowGap: number } {
  if (chain !== undefined && creatures.length === 2) return { height: PAIR_HEIGHT, chainTop: 22, rowGap: 42 }
  return { height: RING_HEIGHT + (chain === undefined ? 0 : CHAIN_HEIGHT), chainTop: RING_HEIGHT - 4, rowGap: 0 }
}

export const heightOf = (picture: Picture): number => ('creatures' in picture ? layoutOf(picture).height : HEIGHT)

function paintChain(context: CanvasRenderingContext2D, frame: Frame, palette: Palette): void {
  if (frame.chain === undefined) return
  const { columns, links } = frame.chain
  const { chainTop, rowGap } = layoutOf(frame)
  const pitch = Math.min(40, (WIDTH - 16) / columns)
  const size = Math.min(10, pitch * 0.38)
  const at = (column: number, row: number): Point => ({
    x: 8 + (column + 0.5) * pitch,
    y: chainTop + 36 + rowGap / 4 + row * Math.max(rowGap, 2 * size + 8)
  })
  for (const { column, row, parentRow = row } of links)
    if (column > 0 && parentRow !== null) line(context, at(column - 1, parentRow), at(column, row), palette.edge, 1.3)
  // A block that does not count is pale, so its outline and name need the colour of text.
  const pale = { ...palette, ink: palette.text, isDark: false }
  for (const link of links) {
    const place = at(link.column, link.row)
    const look = size < 5 ? { colour: link.colour } : link
    context.setLineDash(link.state === 'secret' ? [2, 4] : [])
    if (link.state === undefined) paintBead(context, place, BLOCK, look, palette, size)
    else {
      // An opaque base hides the chain's line. The faint colour and the outline are drawn over it.
      bead(context, place, BLOCK, palette.card, { ...pale, ink: palette.card }, size)
      context.globalAlpha = 0.35
      bead(context, place, BLOCK, link.colour, { ...pale, ink: palette.card }, size)
      context.globalAlpha = link.state === 'secret' ? 1 : 0.6
      paintBead(context, place, BLOCK, { ...look, colour: 'transparent' }, pale, size)
      context.globalAlpha = 1
    }
    context.setLineDash([])
    if (link.state === 'dropped') cross(context, { x: place.x + size, y: place.y + size * 0.6 }, palette, 2.5)
  }
}

export function paintScene(
  context: CanvasRenderingContext2D,
  palette: Palette,
  frame: Frame,
  flights: readonly Flight[],
  time: number,
  order: readonly number[]
): void {
  const { sides } = frame
  Object.assign(context, { lineCap: 'round', lineJoin: 'round', textAlign: 'center', textBaseline: 'middle' })
  const tear = sides === null ? [] : tearOf(sides, order)
  const paths = flights.flatMap(flight =>
    flight.sentAt <= time ? { flight, ...pathOf(flight, time, order, tear) } : []
  )
  context.globalAlpha = 0.55
  for (const { start, at } of paths) line(context, start, at, palette.edge, 1.2)
  context.globalAlpha = 1
  for (const [a, b] of tear) zigzag(context, a, b, palette.text, 4)
  for (const { flight, at, isStuck } of paths)
    if (isStuck) cross(context, at, palette)
    else {
      const size = flight.kind === 'block' ? 8 : 7
      paintBead(context, at, LAB_MESSAGE_KINDS.indexOf(flight.kind), flight, palette, size)
    }
  paintChain(context, frame, palette)
}
