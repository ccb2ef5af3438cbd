/** Draws a lottery in which Moth makes many attempts, and the other nodes one each. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { block, EMPTY, portrait, tag } from '#app/ui/drawing/figures'
import {
  arrow,
  between,
  COLOUR,
  dots,
  faded,
  label,
  line,
  MIDDLE,
  moved,
  note,
  placeInGrid
} from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes, MOTH } from '#app/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf } from '../cast.ts'
import { namedPortrait, ticket } from '#app/ui/drawing/things'

const text = pictureText.lottery

interface Lottery {
  nodes: number
  /** The versions that Moth builds of each block. */
  versions: number
  /** How many of them are drawn in a row. */
  columns: number
}

/** The sizes of the trials `lowest-block-hash` and `challenge-is-block-hash`. */
export const HASH_LOTTERY: Lottery = { nodes: 10, versions: 1000, columns: 50 }
export const VRF_LOTTERY: Lottery = { nodes: 5, versions: 100, columns: 20 }

const GRINDER = memberOf(MOTH, 'byzantine')
const MOTH_AT: Point = [36, 76]
/** Moth's versions fill this width, however many they are. A dot takes `fill` of its place. */
const HEAP = { x: 200, y: 82, width: 250, titleY: 16, fill: 0.8 }
/** The one ticket to which all versions lead. */
const TICKET = { y: 160, halfWidth: 16, ruleY: 182, scale: 0.9 }
const OTHERS = { y: 252, pitch: 36, size: 28, entryY: -30, dot: 6, captionY: 282 }
const SIZES = { moth: 44, winningBlock: 22 }
/** The winner's tag lies this far above its entry. */
const TAG_RISE = 25
/** The opacity of versions that no longer matter. */
const PALE = 0.3

const othersIn = (nodes: number): number[] => firstNodes(nodes).filter(node => node !== MOTH)
const placeOf = (node: number, nodes: number): Point =>
  placeInGrid([MIDDLE, OTHERS.y], { count: nodes - 1, pitch: [OTHERS.pitch, 0] }, node - 1)
const winsTag = (at: Point): Marks => tag(moved(at, 0, -TAG_RISE), text.wins, 'good')

function inHeap(version: number, { versions, columns }: Lottery): Point {
  const pitch = HEAP.width / columns
  return placeInGrid([HEAP.x, HEAP.y], { count: versions, columns, pitch: [pitch, pitch] }, version)
}

interface Tickets {
  /** Says why all versions lead to one ticket. */
  rule: string
  /** The number on each node's ticket, if the draw has taken place. */
  ranks?: readonly number[]
  winner?: number | undefined
}

/** @param tickets given if the lottery uses tickets instead of the blocks' hashes */
export function attempts(lottery: Lottery, tickets?: Tickets): Marks {
  const { nodes, versions, columns } = lottery
  const pitch = HEAP.width / columns
  const heapBottom = HEAP.y + (pitch * versions) / columns / 2
  const entry = (at: Point, node: number): Marks => {
    if (tickets === undefined) return dots([at], OTHERS.dot, avatarOf(node).deep)
    const rank = String(tickets.ranks?.[node] ?? '')
    return [ticket(at, colourOf(node), rank, TICKET.scale), node === tickets.winner && winsTag(at)]
  }
  const heap = firstNodes(versions).map(version => inHeap(version, lottery))
  const funnel = [-1, 1].map(side =>
    line([HEAP.x + (side * HEAP.width) / 2, heapBottom], [HEAP.x + side * TICKET.halfWidth, TICKET.y], EMPTY)
  )
  return [
    namedPortrait(MOTH_AT, GRINDER, SIZES.moth),
    label([HEAP.x, HEAP.titleY], text.tries(versions), { isBold: true }),
    faded(tickets === undefined ? 1 : PALE, dots(heap, HEAP.fill * pitch, colourOf(MOTH))),
    tickets && [
      funnel,
      entry([HEAP.x, TICKET.y], MOTH),
      label([HEAP.x, TICKET.ruleY], tickets.rule, { isBold: true, colour: COLOUR.good })
    ],
    othersIn(nodes).map(node => [
      portrait(placeOf(node, nodes), memberOf(node), OTHERS.size),
      entry(moved(placeOf(node, nodes), 0, OTHERS.entryY), node)
    ]),
    label([MIDDLE, OTHERS.captionY], tickets === undefined ? text.oneEach : text.oneTicketEach, { isBold: true })
  ]
}

/** The axis of hashes. A hash of 0 lies at `zeroX`, and the largest `length` further right. */
const AXIS = { y: 158, left: 14, right: 326, zeroX: 28, length: 292, captionX: 24, captionY: 144 }
/** Moth's versions lie above the axis. */
const CLOUD = { top: 48, height: 80, dot: 4, bestY: 88, mothAt: [104, 24] as Point, titleAt: [124, 24] as Point }
/** The other nodes hang below it, each a little lower so that none hides another. */
const HANGING = { top: 178, step: 11, size: 24 }

/**
 * Sorts all attempts along one axis.
 * @param variants where each of Moth's hashes lies among all hashes, from 0 to 1
 * @param hashes the same for the block that each node has proposed
 */
export function sortedByHash(
  variants: readonly number[],
  hashes: readonly number[],
  progress: number,
  winner?: number
): Marks {
  const xOf = (hash = 0): number => AXIS.zeroX + AXIS.length * hash
  const sorted = variants.map((hash, i): Point =>
    between(inHeap(i, HASH_LOTTERY), [xOf(hash), CLOUD.top + (i % CLOUD.height)], progress)
  )
  const bestAt = (node: number): Point => [
    xOf(hashes[node]),
    node === MOTH ? CLOUD.bestY : HANGING.top + HANGING.step * node
  ]
  const others = othersIn(hashes.length)
  return [
    portrait(CLOUD.mothAt, GRINDER, OTHERS.size),
    label(CLOUD.titleAt, text.tries(variants.length), { isBold: true, anchor: 'start' }),
    faded(winner === undefined ? 1 : PALE, dots(sorted, CLOUD.dot, colourOf(MOTH))),
    arrow([AXIS.right, AXIS.y], [AXIS.left, AXIS.y], { stroke: COLOUR.text, width: 2 }),
    label([AXIS.captionX, AXIS.captionY], text.smallest, { anchor: 'start', isBold: true }),
    note([AXIS.right, AXIS.captionY], text.large, { anchor: 'end' }),
    progress === 1 && others.map(node => line([xOf(hashes[node]), AXIS.y], bestAt(node), { width: 1 })),
    others.map(node =>
      portrait(between(placeOf(node, hashes.length), bestAt(node), progress), memberOf(node), HANGING.size)
    ),
    winner !== undefined && [block(bestAt(winner), colourOf(winner), '', SIZES.winningBlock), winsTag(bestAt(winner))]
  ]
}

const SMALL_HEAP = { count: 60, columns: 10, pitch: [5, 5], dot: 4 } as const

/** Stands for Moth's many versions, around the origin. */
export const smallHeap: Marks = dots(
  firstNodes(SMALL_HEAP.count).map(i => placeInGrid([0, 0], SMALL_HEAP, i)),
  SMALL_HEAP.dot,
  colourOf(MOTH)
)
