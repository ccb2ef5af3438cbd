/** Chooses the alliances that the ring shows, and routes their lines around the dial. */
import type { AllianceView } from '../../../bridge/alliances'
import type { EventView, Hex } from '../../../bridge/views'
import { RING_CROWD_THRESHOLD, type RingGeometry, type RingPosition } from './ringLayout'

export interface Tie {
  id: Hex
  status: 'active' | 'offered' | 'broken'
  mine: boolean
  members: AllianceView['members']
  /** An SVG path, relative to the centre of the ring. */
  path: string
  /** Where the tie's symbol goes. */
  middle: RingPosition
}

/** A broken alliance stays on the ring for this many blocks. */
const BREAK_SHOWN_BLOCKS = 6
/** The most alliances between other agents that are drawn. More lines could not be told apart. */
const MAX_OTHER_TIES = 10
/** The lines follow the dial in this many lanes, the first at this fraction of the ring's radius. */
const LANES = 3
const FIRST_LANE = 0.72
const LANE_WIDTH = 0.045
/** How far the line between two neighbours bends inwards, so that their avatars do not cover it. */
const MIN_BEND_PX = 34
/** The number of straight pieces of a line, which is enough for it to look curved. */
const SEGMENTS = 32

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
  const order = [...positions.keys()]
  return [...others, ...shown.filter(({ mine }) => mine)].map(({ id, status, mine, members }) => {
    const seats = order.flatMap((key, seat) => (members.some(({ publicKey }) => publicKey === key) ? [seat] : []))
    const lines = seats.slice(1).map((seat, i) => {
      // The lane depends only on the seats, so a line stays where it is when others come and go.
      const lane = FIRST_LANE + LANE_WIDTH * ((seat + seats[i]!) % LANES)
      return route(positions.get(order[seats[i]!]!)!, positions.get(order[seat]!)!, radius, lane)
    })
    return {
      id,
      status: status as Tie['status'],
      mine,
      members,
      path: lines.map(line => `M${line.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`).join(''),
      middle: lines[0]![SEGMENTS / 2]!
    }
  })
}

/** Returns points that lead inwards from one seat, along the dial by the shorter way, and out again. */
function route(from: RingPosition, to: RingPosition, radius: number, lane: number): RingPosition[] {
  const start = Math.atan2(from.y, from.x)
  const turn = Math.atan2(from.x * to.y - from.y * to.x, from.x * to.x + from.y * to.y)
  const [first, last] = [Math.hypot(from.x, from.y), Math.hypot(to.x, to.y)]
  const chord = Math.hypot(from.x + to.x, from.y + to.y) / 2
  const nearest = Math.max(lane, Math.min(chord, (first + last) / 2 - MIN_BEND_PX / radius))
  const steepness = 2 + Math.abs(turn)
  return Array.from({ length: SEGMENTS + 1 }, (_, i) => {
    const along = i / SEGMENTS
    const end = along < 0.5 ? first : last
    const distance = radius * (nearest + (end - nearest) * Math.abs(2 * along - 1) ** steepness)
    return { x: distance * Math.cos(start + turn * along), y: distance * Math.sin(start + turn * along) }
  })
}
