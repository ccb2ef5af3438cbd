/** Routes a line between two nodes of the ring, clear of the rim and of the clock. Lengths are in pixels. */
import { dialRadius, type RingPosition } from './ringLayout.ts'

/** A quadratic curve, relative to the centre of the ring. It leaves each end in the direction of `via`. */
export interface Curve {
  from: RingPosition
  via: RingPosition
  to: RingPosition
}

/** How far inside the rim the middle of a line is at least, so that no avatar covers it. */
const MIN_BEND_PX = 30
/** How far a line stays from the clock. */
const DIAL_GAP_PX = 7
/** The number of segments into which a curve is divided when a point on it is sought. */
const SEGMENTS = 100
/** How far from a node's centre a line becomes visible. */
const AVATAR_PX = { roomy: 25, crowded: 16 }
/** The space below a node's centre that its name and role take. A crowded ring shows no names. */
const LABEL_PX = { halfWidth: 30, top: 24, bottom: 54 }

const between = (a: RingPosition, b: RingPosition, share: number): RingPosition => ({
  x: a.x + share * (b.x - a.x),
  y: a.y + share * (b.y - a.y)
})

/** Returns points along a curve, each with its share of the way and the curve's direction in degrees. */
export const pointsOf = ({ from, via, to }: Curve) =>
  Array.from({ length: SEGMENTS + 1 }, (_, step) => {
    const share = step / SEGMENTS
    // De Casteljau's construction gives a point of a quadratic curve together with its tangent.
    const [behind, ahead] = [between(from, via, share), between(via, to, share)]
    const angle = (Math.atan2(ahead.y - behind.y, ahead.x - behind.x) * 180) / Math.PI
    return { ...between(behind, ahead, share), share, angle }
  })

/** Whether a node's avatar or label covers a point, or comes within `margin` of it. */
export function isCoveredBy(node: RingPosition, { x, y }: RingPosition, isCrowd: boolean, margin = 0): boolean {
  const [right, down] = [x - node.x, y - node.y]
  if (Math.hypot(right, down) < AVATAR_PX[isCrowd ? 'crowded' : 'roomy'] + margin) return true
  const isBelow = down > LABEL_PX.top - margin && down < LABEL_PX.bottom + margin
  return !isCrowd && isBelow && Math.abs(right) < LABEL_PX.halfWidth + margin
}

/**
 * A line is straight, so that it cannot seem to touch a third node, unless it would run along the rim or cross the clock.
 * @param lane further distances that keep one kind of line apart from another
 */
export function lineBetween(
  from: RingPosition,
  to: RingPosition,
  radius: number,
  lane = { fromRim: 0, fromDial: 0 }
): Curve & { path: string } {
  // Both directions must give the same line, also when it passes through the centre.
  const [a, b] = from.x < to.x || (from.x === to.x && from.y < to.y) ? [from, to] : [to, from]
  const length = Math.hypot(b.x - a.x, b.y - a.y)
  const normal = { x: (a.y - b.y) / length, y: (b.x - a.x) / length }
  const offset = a.x * normal.x + a.y * normal.y
  const outwards = offset < -1 ? -1 : 1
  const middle = between(a, b, 0.5)

  const insideRim = (Math.hypot(a.x, a.y) + Math.hypot(b.x, b.y)) / 2 - Math.hypot(middle.x, middle.y)
  const awayFromRim = Math.min(0, insideRim - MIN_BEND_PX - lane.fromRim)
  const aroundDial = dialRadius(radius) + DIAL_GAP_PX + lane.fromDial - outwards * offset
  // The middle of a quadratic curve moves half as far as its control point.
  const shift = 2 * outwards * Math.max(awayFromRim, aroundDial)
  const via = { x: middle.x + shift * normal.x, y: middle.y + shift * normal.y }
  const point = ({ x, y }: RingPosition): string => `${x.toFixed(1)} ${y.toFixed(1)}`
  return { from, via, to, path: `M${point(from)}Q${point(via)} ${point(to)}` }
}
