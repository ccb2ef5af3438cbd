/** Draws four validators, some of them faulty, and the seats that their votes must fill. */
import { pictureText } from '#app/i18n/course/pictures/liveness'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, member, portrait, RIVAL_COLOURS, seats, tag } from '#app/ui/drawing/figures'
import type { Member } from '#app/ui/drawing/figures'
import { between, face, line, MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/features/lab/scriptedFaults'
import { avatarOf, memberOf, nameOf, quorumOf } from '../cast'
import type { Position } from '../story'
import { GREY } from './things'

const text = pictureText.faults

/** The fault of each node, if it has one. */
export type Faults = readonly Member['fault'][]

const NODES = firstNodes(4)
const QUORUM = quorumOf(NODES.length)
const placeOf = (node: number): Point => placeInGrid([MIDDLE, 234], { count: NODES.length, pitch: [82, 0] }, node)
const SEATS_AT: Point = [MIDDLE, 100]

const verdict = (at: Point, isFinal: boolean): Marks =>
  isFinal ? tag(at, drawingText.final, 'good') : tag(at, text.halts, 'warn')

/** @param progress how far the votes have travelled */
function voting(faults: Faults, voters: readonly number[], progress: number): Marks {
  const seatOf = (i: number): Point =>
    placeInGrid(SEATS_AT, { count: Math.max(QUORUM, voters.length), pitch: [39, 0] }, i)
  const seated = progress < 1 ? [] : voters
  return [
    voters.map((node, i) =>
      line(moved(placeOf(node), 0, -26), between(moved(placeOf(node), 0, -26), seatOf(i), progress))
    ),
    seats(SEATS_AT, seated.map(avatarOf), QUORUM, 34),
    note([MIDDLE, 66], drawingText.votes(seated.length, QUORUM)),
    progress < 1 && voters.map((node, i) => face(between(placeOf(node), seatOf(i), progress), avatarOf(node), 24)),
    NODES.map(node => [
      member(placeOf(node), memberOf(node, faults[node])),
      faults[node] === 'byzantine' &&
        RIVAL_COLOURS.map((colour, i) => block(moved(placeOf(node), 22 * i - 11, -48), colour, 'AB'.charAt(i), 18))
    ])
  ]
}

export const faultyVote = (faults: Faults, voters: readonly number[], progress: number, isFinal?: boolean): Marks => [
  block([MIDDLE, 32], GREY, '', 36),
  voting(faults, voters, progress),
  isFinal !== undefined && verdict([222, 32], isFinal)
]

/** One run in a panel, with its result once that is known. */
export const smallFaults = (faults: Faults, result?: { voters: readonly number[]; isFinal: boolean }): Marks => [
  NODES.map(node =>
    portrait(
      placeInGrid([0, result ? -48 : -12], { count: NODES.length, columns: 2, pitch: [46, 58] }, node),
      memberOf(node, faults[node])
    )
  ),
  result && [seats([0, 46], result.voters.map(avatarOf), QUORUM), verdict([0, 88], result.isFinal)]
]

/** The learner chooses each node's fault, and sees which of the two promises still holds. */
export function chooseFaults(faults: Faults = NODES.map(() => undefined), hasMoved = false): Position {
  const cycle: Faults = [undefined, 'crashed', 'byzantine']
  const honest = NODES.filter(node => faults[node] === undefined)
  const liars = faults.filter(fault => fault === 'byzantine').length
  const isLive = honest.length >= QUORUM
  // A crashed node may have voted before it stopped, so only the overlap matters.
  const isSafe = liars < 2 * QUORUM - NODES.length
  return {
    marks: [
      tag([96, 28], text.progress(isLive), isLive ? 'good' : 'warn'),
      tag([250, 28], text.safety(isSafe), isSafe ? 'good' : 'warn'),
      voting(faults, honest, 1)
    ],
    sentence: hasMoved ? text.outcome(isLive, isSafe) : text.task,
    moves: NODES.map(node => ({
      label: text.change(nameOf(node), faults[node]),
      at: moved(placeOf(node), 0, 11),
      size: [74, 88],
      play: () => chooseFaults(faults.with(node, cycle[(cycle.indexOf(faults[node]) + 1) % cycle.length]), true)
    }))
  }
}
