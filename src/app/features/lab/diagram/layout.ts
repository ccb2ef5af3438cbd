/**
 * The geometry of the run diagram. Each node has a lane along the time axis. The current time is
 * drawn as a slice across the lanes, in which the nodes form a ring and each node lines up with its
 * lane.
 */

export interface Point {
  x: number
  y: number
}

export interface Layout {
  width: number
  height: number
  /** True on narrow screens, where time runs downwards instead of to the right. */
  isTall: boolean
  /** Where the band that shows the current time starts and ends along the time axis, in pixels. */
  from: number
  to: number
  centre: Point
  radius: number
  /** The size of a node's avatar, in pixels. */
  avatarSize: number
  nodes: readonly Point[]
  /** Pixels per millisecond while messages are in flight. */
  pixelsPerMs: number
}

/** With at least this many nodes, avatars are drawn small and without names. */
export const COMPACT_NODE_COUNT = 13
/** The margin around the ring of nodes. The nodes' names and votes are drawn in this margin. */
const MARGIN_PX = 54
const COMPACT_MARGIN_PX = 30
const MAX_AVATAR_PX = 48
const MIN_AVATAR_PX = 15
/**
 * How many milliseconds of message traffic fit on each side of the ring of nodes. This covers one
 * block, from its proposal to the last vote.
 */
const SHOWN_MS = 460

export function layoutOf(width: number, height: number, count: number): Layout {
  const isTall = width < height * 1.15
  const margin = count < COMPACT_NODE_COUNT ? MARGIN_PX : COMPACT_MARGIN_PX
  const across = isTall ? width : height
  const along = isTall ? height : width
  const radius = Math.max(40, Math.min(across / 2 - margin, along * 0.34 - margin))
  const half = radius + margin
  const centre = { x: width / 2, y: height / 2 }
  // With an even number of nodes, rotate the ring by a quarter step so that no two nodes share a
  // lane.
  const step = (2 * Math.PI) / count
  const startAngle = Math.PI + (count % 2 === 0 ? step / 4 : 0)
  const nodes = Array.from({ length: count }, (_, i) => {
    const [a, b] = [Math.cos(startAngle + i * step) * radius, Math.sin(startAngle + i * step) * radius]
    return isTall ? { x: centre.x + b, y: centre.y + a } : { x: centre.x + a, y: centre.y + b }
  })
  const gap = 2 * radius * Math.sin(Math.PI / count)
  const middle = isTall ? centre.y : centre.x
  return {
    width,
    height,
    isTall,
    from: middle - half,
    to: middle + half,
    centre,
    radius,
    avatarSize: Math.max(MIN_AVATAR_PX, Math.min(MAX_AVATAR_PX, gap * 0.62)),
    nodes,
    pixelsPerMs: Math.max(60, middle - half) / SHOWN_MS
  }
}

/** Returns the coordinate of a node's lane, perpendicular to the time axis. */
export const laneOf = ({ isTall, nodes }: Layout, node: number): number => (isTall ? nodes[node]!.x : nodes[node]!.y)

/** Converts coordinates along and across the time axis to a point on the canvas. */
export const pointOf = ({ isTall }: Layout, along: number, across: number): Point =>
  isTall ? { x: across, y: along } : { x: along, y: across }
