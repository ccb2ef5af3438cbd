/** Draws a block that pays its proposer far too much, beside a usual one, and the nodes that vote on them. */
import { pictureText } from '#app/i18n/course/pictures/agreement'
import { drawingText } from '#app/i18n/ui/drawings'
import { CARD, cross, seats, tag, tinted } from '#app/ui/drawing/figures'
import { arrow, between, box, COLOUR, face, group, label, MIDDLE, moved, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Paint, Point } from '#app/ui/drawing/marks'
import { firstNodes, WREN } from '#app/features/lab/scriptedFaults'
import { avatarOf, nameOf, quorumOf } from '../cast'
import { coin, magnifier } from './things'

const text = pictureText.rewards

/** How many times the usual reward the greedy block pays. */
const INFLATION = 1000
const NODES = firstNodes(4)
const USUAL_AT: Point = [88, 76]
const GREEDY_AT: Point = [252, 76]
const placeOf = (node: number): Point => placeInGrid([MIDDLE, 250], { count: NODES.length, pitch: [80, 0] }, node)

const heap = (at: Point): Marks =>
  [7, 6, 5, 4, 3, 2].map((count, row) =>
    firstNodes(count).map(i => coin(placeInGrid(moved(at, 0, 22 - 9 * row), { count, pitch: [15, 0] }, i)))
  )

export interface RewardVote {
  /** Whether the nodes check a block, once the story has said so. */
  checks?: boolean
  /** The voters for each block. */
  greedy?: readonly number[]
  usual?: readonly number[]
  final?: 'greedy' | 'usual'
}

export function rewardVote({ checks, greedy = [], usual = [], final }: RewardVote, progress = 1): Marks {
  const card = (at: Point, heading: string, times: number, paint: Paint): Marks => [
    box(at, [150, 124], paint, 12),
    label(moved(at, 0, -44), heading, { isBold: true, size: 14 }),
    label(moved(at, 0, 48), text.pays(times))
  ]
  const votes = (at: Point, voters: readonly number[]): Marks => {
    const ways = voters.map(node =>
      arrow(
        moved(placeOf(node), 0, -24),
        between(moved(placeOf(node), 0, -24), moved(at, 12 * node - 18, 108), progress)
      )
    )
    return [
      final === undefined && ways,
      seats(moved(at, 0, 86), progress < 1 ? [] : voters.map(avatarOf), quorumOf(NODES.length))
    ]
  }
  return [
    card(USUAL_AT, text.usual, 1, final === 'usual' ? tinted(COLOUR.good) : CARD),
    coin(USUAL_AT),
    card(GREEDY_AT, text.of(nameOf(WREN)), INFLATION, final === 'greedy' ? tinted(COLOUR.warn) : CARD),
    votes(USUAL_AT, usual),
    votes(GREEDY_AT, greedy),
    NODES.map(node => [
      face(placeOf(node), avatarOf(node), 38, checks === false && node !== WREN ? 'closed' : 'open'),
      label(moved(placeOf(node), 0, 30), nameOf(node), { isBold: true }),
      checks === true && node !== WREN && magnifier(moved(placeOf(node), 22, -6))
    ]),
    heap(GREEDY_AT),
    checks === false && tag([88, 204], text.unchecked, 'warn'),
    checks === true && [cross(GREEDY_AT, 5), tag(moved(GREEDY_AT, 0, -63), text.invalid, 'warn')],
    final === 'usual' && tag(moved(USUAL_AT, 0, -63), drawingText.final, 'good'),
    final === 'greedy' && [
      tag(moved(GREEDY_AT, 0, -63), text.invalidButFinal, 'warn'),
      group([316, 264], heap([0, 0]), { scale: 0.4 }),
      tag([282, 212], text.keeps(nameOf(WREN)), 'warn')
    ]
  ]
}
