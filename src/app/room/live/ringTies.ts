/** Chooses the alliances that the ring shows, and lays out their lines. */
import type { AllianceView } from '#shared/social/alliances'
import type { Hex } from '#shared/hex'
import type { EventView } from '#shared/views/events'
import { isCoveredBy, lineBetween, pointsOf, type Curve } from './ringCurves.ts'
import { RING_CROWD_THRESHOLD, type RingGeometry, type RingPosition } from './ringLayout.ts'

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
/** A tie runs this much further from the rim and the clock than a loan, so that their marks do not meet. */
const LANE_PX = { fromRim: 20, fromDial: 6 }
const SYMBOL_RADIUS_PX = 10

/** Returns the point nearest to the middle of a line at which no node covers a symbol, or else the middle. */
function symbolOn(curve: Curve, nodes: readonly RingPosition[], isCrowd: boolean): RingPosition {
  const fromMiddle = pointsOf(curve).sort((a, b) => Math.abs(a.share - 0.5) - Math.abs(b.share - 0.5))
  const isFree = (point: RingPosition) => !nodes.some(node => isCoveredBy(node, point, isCrowd, SYMBOL_RADIUS_PX))
  const { x, y } = fromMiddle.find(isFree) ?? fromMiddle[0]!
  return { x, y }
}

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
  const nodes = [...positions.values()].map(({ x, y }) => ({ x: x * radius, y: y * radius }))
  const others = shown.filter(({ mine }) => !mine).slice(0, MAX_OTHER_TIES)
  return [...others, ...shown.filter(({ mine }) => mine)].map(({ id, status, mine, members }) => {
    const ends = [...positions]
      .filter(([key]) => members.some(({ publicKey }) => publicKey === key))
      .map(([, { x, y }]) => ({ x: x * radius, y: y * radius }))
    const lines = ends.slice(1).map((end, i) => lineBetween(ends[i]!, end, radius, LANE_PX))
    const path = lines.map(line => line.path).join('')
    return { id, status: status as Tie['status'], mine, members, path, symbol: symbolOn(lines[0]!, nodes, isCrowd) }
  })
}
