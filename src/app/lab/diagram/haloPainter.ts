/** Paints what each node has counted, as a ring of seats around it. */
import { countsCommits } from '../moment.ts'
import { COMPACT_NODE_COUNT, CROWDED_NODE_COUNT } from './layout.ts'
import { blockColour, type Scene } from './scene.ts'
import { FULL_TURN } from './shapes.ts'

/** The angle that stays free on each side of a seat. */
const SEAT_GAP = 0.12

/** Draws one seat for each vote that is needed. A vote has its block's colour, and a commit vote has a dark core too. */
export function paintHalo(context: CanvasRenderingContext2D, scene: Scene, node: number): void {
  const { layout, moment, palette, avatars, observer, quorum } = scene
  const { x, y } = layout.nodes[node]!
  const nodeState = moment.nodeStates[node]!
  const radius = layout.avatarSize / 2 + (avatars.length >= COMPACT_NODE_COUNT ? 2 : 7)
  context.beginPath()
  context.arc(x, y, radius + (avatars.length >= COMPACT_NODE_COUNT ? 0 : 3), 0, FULL_TURN)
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
        nodeState.finalVotes.length > 0 ? palette.good : blockColour(scene, moment.leadingBlock),
        avatars.length >= COMPACT_NODE_COUNT ? 3 : 4
      )
    return
  }
  const isCommitting = countsCommits(nodeState, node)
  const counted = isCommitting ? nodeState.finalVotes : nodeState.mostVotes
  const colour = blockColour(scene, isCommitting ? moment.leadingBlock : nodeState.mostVotedBlock)
  // Without a quorum to show, the votes take their share of the ring and no seat is drawn.
  const places = quorum ?? avatars.length
  const filled = Math.min(places, counted.length)
  const step = FULL_TURN / places
  const paintVotes = (begin: number, end: number, width: number): void => {
    if (!palette.isDark) ring(radius, palette.ink, 1.5 * width, begin - 0.03, end + 0.03)
    ring(radius, colour, width, begin, end)
    if (isCommitting) ring(radius, palette.ink, 0.3 * width, begin + SEAT_GAP, end - SEAT_GAP)
  }
  context.lineCap = 'butt'
  if (avatars.length >= CROWDED_NODE_COUNT) {
    ring(radius, palette.edge, 1)
    if (filled > 0) paintVotes(0, filled * step, 3)
  } else
    for (let seat = 0; seat < (quorum ?? filled); seat++) {
      const begin = seat * step + SEAT_GAP
      const end = (seat + 1) * step - SEAT_GAP
      context.setLineDash(seat < filled ? [] : [3, 3])
      if (seat < filled) paintVotes(begin, end, 5)
      else ring(radius, palette.edge, 1.3, begin, end)
    }
  context.setLineDash([])
  context.lineCap = 'round'
}
