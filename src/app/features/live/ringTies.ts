/** Chooses the alliances that the ring shows, and lays out their lines. */
import type { AllianceView } from '#bridge/social/alliances'
import type { Hex } from '#bridge/hex'
import type { EventView } from '#bridge/views/events'
import { dialRadius, RING_CROWD_THRESHOLD, type RingGeometry, type RingPosition } from './ringLayout'

export interface Tie {
  id: Hex
  status: 'active' | 'offered' | 'broken'
  mine: boolean
  members: AllianceView['members']
  /** An SVG path, relative to the centre of the ring. */
  path: string
  /** Where the tie's symbol goes. */
  symbol: RingPosition
}

/** A broken alliance stays on the ring for this many blocks. */
const BREAK_SHOWN_BLOCKS = 6
/** The most alliances between other agents that are drawn. More lines could not be told apart. */
const MAX_OTHER_TIES = 10
/** How far inside the rim the middle of a line is at least, so that no avatar covers it. */
const MIN_BEND_PX = 30

/**
 * Returns the ties in drawing order, which puts the user's own on top.
 * @param alliances newest first
 * @param height the height of the node's head
 */
export function ringTies(
  alliances: readonly AllianceView[],
  events: readonly EventView[],
  height: number,
  { positions, radius }: RingGeometry
): Tie[] {
  const recentBreaks = new Set(
    events.filter(event => event.topic === 'broken' && height - event.height! < BREAK_SHOWN_BLOCKS).map(e => e.subject)
  )
  const isCrowd = positions.size > RING_CROWD_THRESHOLD
  const shown = alliances.filter(
    ({ id, status, mine, members }) =>
      (status === 'active' || (status === 'offered' && (mine || !isCrowd)) || recentBreaks.has(id)) &&
      members.filter(({ publicKey }) => positions.has(publicKey)).length > 1
  )
  const others = shown.filter(({ mine }) => !mine).slice(0, MAX_OTHER_TIES)
  return [...others, ...shown.filter(({ mine }) => mine)].map(({ id, status, mine, members }) => {
    const ends = [...positions]
      .filter(([key]) => members.some(({ publicKey }) => publicKey === key))
      .map(([, { x, y }]) => ({ x: x * radius, y: y * radius }))
    const lines = ends.slice(1).map((end, i) => lineBetween(ends[i]!, end, radius))
    const path = lines.map(line => line.path).join('')
    return { id, status: status as Tie['status'], mine, members, path, symbol: lines[0]!.symbol }
  })
}

/**
 * A line is straight, so that it cannot seem to touch a third node, unless it would run along the rim.
 * It leaves each end in the direction of `via`.
 */
export function lineBetween(
  from: RingPosition,
  to: RingPosition,
  radius: number
): Pick<Tie, 'path' | 'symbol'> & { via: RingPosition } {
  const point = ({ x, y }: RingPosition): string => `${x.toFixed(1)} ${y.toFixed(1)}`
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }
  const distance = Math.hypot(middle.x, middle.y)
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const bend = MIN_BEND_PX - ((Math.hypot(from.x, from.y) + Math.hypot(to.x, to.y)) / 2 - distance)
  if (bend > 0) {
    const inwards = (px: number) => ({ x: middle.x * (1 - px / distance), y: middle.y * (1 - px / distance) })
    const via = inwards(2 * bend)
    return { path: `M${point(from)}Q${point(via)} ${point(to)}`, symbol: inwards(bend), via }
  }
  // A line passes behind the clock, so its symbol moves out to the clock's rim.
  const shift = Math.sqrt(Math.max(0, dialRadius(radius) ** 2 - distance ** 2)) / length
  return {
    path: `M${point(from)}L${point(to)}`,
    via: middle,
    symbol: { x: middle.x + shift * (from.x - to.x), y: middle.y + shift * (from.y - to.y) }
  }
}
