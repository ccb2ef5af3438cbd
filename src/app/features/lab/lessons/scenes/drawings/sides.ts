/** Draws the two sides of a partition, each with the votes that it has for a block of its own. */
import { pictureText } from '#app/i18n/course/pictures/safety'
import { drawingText } from '#app/i18n/ui/drawings'
import { member, portrait, seats, tag, tear } from '#app/ui/drawing/figures'
import { MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH } from '#app/features/lab/scriptedFaults'
import { avatarOf, memberOf, nameOf, quorumOf, toggled } from '../cast'
import type { Position } from '../story'

const text = pictureText.sides

const NODES = firstNodes(5)
const QUORUM = quorumOf(NODES.length)

const verdict = (at: Point, isFinal: boolean): Marks =>
  isFinal ? tag(at, drawingText.final, 'good') : tag(at, drawingText.waits, 'muted')
const sidesOf = (left: readonly number[]): number[][] =>
  [true, false].map(isLeft => NODES.filter(node => left.includes(node) === isLeft))

/**
 * One run in a panel.
 * @param finalisers the nodes that have finalised a block. Without them, only the split is drawn.
 */
export function smallSides(left: readonly number[], finalisers?: readonly number[]): Marks {
  const sides = sidesOf(left).map((nodes, side) => {
    const centre: Point = [0, 128 * side - 64]
    if (finalisers === undefined)
      return nodes.map((node, i) =>
        portrait(placeInGrid(centre, { count: nodes.length, columns: 2, pitch: [52, 48] }, i), memberOf(node))
      )
    return [
      seats(moved(centre, 0, -22), nodes.map(avatarOf), QUORUM, 27),
      note(moved(centre, 0, 10), drawingText.votes(nodes.length, QUORUM)),
      verdict(
        moved(centre, 0, 34),
        nodes.some(node => finalisers.includes(node))
      )
    ]
  })
  return [tear([-74, 0], [74, 0]), sides]
}

/** The learner moves nodes across the split. */
export function moveAcross(left: readonly number[] = [MOTH, FERN], hasMoved = false): Position {
  const placeOf = (node: number): Point =>
    placeInGrid([left.includes(node) ? 84 : 256, 192], { count: NODES.length, columns: 3, pitch: [50, 78] }, node)
  const tallies = sidesOf(left).map((nodes, side) => [
    seats([84 + 172 * side, 34], nodes.map(avatarOf), QUORUM),
    note([84 + 172 * side, 64], drawingText.votes(nodes.length, QUORUM)),
    verdict([84 + 172 * side, 88], nodes.length >= QUORUM)
  ])
  const larger = Math.max(left.length, NODES.length - left.length)
  return {
    marks: [tear([MIDDLE, 8], [MIDDLE, 292]), tallies, NODES.map(node => member(placeOf(node), memberOf(node), 34))],
    sentence: hasMoved ? text.outcome(larger, QUORUM, NODES.length) : text.task,
    moves: NODES.map(node => ({
      label: text.move(nameOf(node), left.includes(node)),
      at: moved(placeOf(node), 0, 8),
      size: [48, 66],
      play: () => moveAcross(toggled(left, node), true)
    }))
  }
}
