/**
 * The geometry of the run diagram. Each node has a lane along the time axis. The current time is
 * drawn as a slice across the lanes, in which the nodes form a ring in the order of their lanes.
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
  /** Where the lanes start along the time axis. Their labels come before that. */
  start: number
  /** Where the band that shows the current time starts and ends along the time axis, in pixels. */
  from: number
  to: number
  centre: Point
  radius: number
  /** The size of a node's avatar, in pixels. */
  avatarSize: number
  nodes: readonly Point[]
  /** The coordinate of each node's lane, perpendicular to the time axis. */
  lanes: readonly number[]
  /** The nodes in the order of their lanes. */
  order: readonly number[]
  /** The smallest distance between two lanes. */
  laneGap: number
  /** How many columns the lanes' labels need so that they do not overlap. */
  labelColumns: number
  /** Pixels per millisecond while messages are in flight. */
  pixelsPerMs: number
}

/** With at least this many nodes, avatars are drawn small and without names. */
export const COMPACT_NODE_COUNT = 13
/**
 * With at least this many nodes, lanes at the nodes' own heights would crowd together. They are
 * spaced evenly instead, and the ring omits the vote counts.
 */
export const CROWDED_NODE_COUNT = 8
/** The margin around the ring of nodes. The nodes' names and votes are drawn in this margin. */
const MARGIN_PX = 54
const CROWDED_MARGIN_PX = 36
const COMPACT_MARGIN_PX = 22
/** The height that the band takes on a phone before the lanes get any, and its inner margin. */
const PHONE_BAND_PX = 280
const PHONE_INSET_PX = 38
/** On a phone, the past lanes get this much of the height before the future lanes get any. */
const PHONE_PAST_PX = 44
/** The lanes' share of a phone's height beyond the band's minimum. */
const PHONE_LANE_SHARE = 0.9
/** Evenly spaced lanes leave room for the headings above them and the legend below. */
const LANE_MARGIN_PX = 46
const MAX_AVATAR_PX = 48
const MIN_AVATAR_PX = 13
/** The space for one lane's label if time runs sideways. */
const LABEL_WIDTH_PX = 88
const LABEL_HEIGHT_PX = 12
/** The height of the row of labels if time runs downwards. */
const LABEL_ROW_PX = 16
/**
 * How many milliseconds of message traffic fit on each side of the ring of nodes. This covers one
 * block, from its proposal to the last vote.
 */
const SHOWN_MS = 330
/** On a phone, the lanes are short and show less time rather than squeezing it. */
const MIN_PIXELS_PER_MS = 0.45

/** Places the nodes so that no two share a lane, and the first half lies on one side of the ring. */
function ringOf(centre: Point, radius: number, count: number, isTall: boolean): Point[] {
  const step = (2 * Math.PI) / count
  const startAngle = Math.PI + (count % 2 === 0 ? step / 4 : step)
  return Array.from({ length: count }, (_, i) => {
    const a = Math.cos(startAngle + i * step) * radius
    const b = Math.sin(startAngle + i * step) * radius
    return isTall ? { x: centre.x + b, y: centre.y + a } : { x: centre.x + a, y: centre.y + b }
  })
}

export function layoutOf(width: number, height: number, count: number): Layout {
  const isTall = width < Math.max(height * 1.15, 640)
  const [along, across] = isTall ? [height, width] : [width, height]
  const hasLabels = count < (isTall ? COMPACT_NODE_COUNT : CROWDED_NODE_COUNT)
  const margin = hasLabels ? MARGIN_PX : count < COMPACT_NODE_COUNT ? CROWDED_MARGIN_PX : COMPACT_MARGIN_PX
  // On a phone, the ring comes first and the lanes share what it leaves.
  const [maxHalf, inset] = isTall
    ? [
        (along - Math.max(LABEL_ROW_PX + 8, (along - PHONE_BAND_PX) * PHONE_LANE_SHARE)) / 2,
        Math.min(margin, PHONE_INSET_PX)
      ]
    : [along * 0.28, margin + 14]
  const radius = Math.max(40, Math.min(across / 2 - margin, maxHalf - inset))
  const half = Math.min(along / 2, radius + inset)
  const spare = along - 2 * half
  const from = isTall ? Math.max(spare / 2, Math.min(spare - 2, PHONE_PAST_PX)) : spare / 2
  const to = from + 2 * half
  const centre = { x: width / 2, y: isTall ? from + half : height / 2 }
  const nodes = ringOf(centre, radius, count, isTall)
  const ringLanes = nodes.map(({ x, y }) => (isTall ? x : y))
  const order = [...nodes.keys()].sort((a, b) => ringLanes[a]! - ringLanes[b]!)
  const edge = isTall ? COMPACT_MARGIN_PX : LANE_MARGIN_PX
  const lanes =
    count < CROWDED_NODE_COUNT
      ? ringLanes
      : ringLanes.map((_, node) => edge + (order.indexOf(node) * (across - 2 * edge)) / (count - 1))
  const laneGap = Math.min(...order.slice(1).map((node, i) => lanes[node]! - lanes[order[i]!]!))
  const labelColumns = !isTall && laneGap < LABEL_HEIGHT_PX ? 2 : 1
  const start = isTall ? LABEL_ROW_PX : labelColumns * LABEL_WIDTH_PX
  const gap = 2 * radius * Math.sin(Math.PI / Math.max(2, count))
  const share = count < CROWDED_NODE_COUNT ? 0.36 : count < COMPACT_NODE_COUNT ? 0.42 : 0.62
  return {
    width,
    height,
    isTall,
    start,
    from,
    to,
    centre,
    radius,
    avatarSize: Math.max(MIN_AVATAR_PX, Math.min(MAX_AVATAR_PX, gap * share, radius * 0.4)),
    nodes,
    lanes,
    order,
    laneGap,
    labelColumns,
    pixelsPerMs: Math.max(MIN_PIXELS_PER_MS, from / SHOWN_MS)
  }
}

/** Converts coordinates along and across the time axis to a point on the canvas. */
export const pointOf = ({ isTall }: Layout, along: number, across: number): Point =>
  isTall ? { x: across, y: along } : { x: along, y: across }

/**
 * Returns where a straight line separates the two sides of a partition, between the lanes and in
 * the ring. Returns null if the lanes of the two sides are interleaved.
 */
export function dividerOf(
  { order, lanes, nodes, isTall }: Layout,
  left: readonly number[]
): { lanes: number; ring: number } | null {
  const [pair, ...more] = order
    .slice(1)
    .flatMap((node, i) => (left.includes(node) === left.includes(order[i]!) ? [] : [[order[i]!, node] as const]))
  if (pair === undefined || more.length > 0) return null
  const [a, b] = pair
  const axis = isTall ? 'x' : 'y'
  return { lanes: (lanes[a]! + lanes[b]!) / 2, ring: (nodes[a]![axis] + nodes[b]![axis]) / 2 }
}
