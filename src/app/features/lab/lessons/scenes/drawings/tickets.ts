/** Draws a lottery in which Moth makes a thousand attempts, and nine other nodes one each. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { block, member, portrait, tag } from '#app/ui/drawing/figures'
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
import { firstNodes, MOTH } from '#app/features/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf } from '../cast'
import { ticket } from './things'

const text = pictureText.lottery

/** The versions that Moth builds of each block. */
const VERSIONS = 1000
const OTHERS = firstNodes(10).filter(node => node !== MOTH)

const inHeap = (version: number): Point =>
  placeInGrid([200, 82], { count: VERSIONS, columns: 50, pitch: [5, 5] }, version)
const placeOf = (node: number): Point => placeInGrid([MIDDLE, 252], { count: OTHERS.length, pitch: [36, 0] }, node - 1)

/** @param ranks each node's ticket, if the lottery uses tickets instead of the blocks' hashes */
export function attempts(ranks?: readonly number[], winner?: number): Marks {
  const entry = (at: Point, node: number): Marks => [
    ranks === undefined ? dots([at], 6, avatarOf(node).deep) : ticket(at, colourOf(node), String(ranks[node]), 0.9),
    node === winner && tag(moved(at, 0, -24), text.wins, 'good')
  ]
  return [
    member([36, 72], memberOf(MOTH), 44),
    label([200, 16], text.tries(VERSIONS), { isBold: true }),
    dots(firstNodes(VERSIONS).map(inHeap), 4, colourOf(MOTH)),
    ranks && [entry([96, 152], MOTH), label([120, 152], text.oneTicket, { anchor: 'start' })],
    OTHERS.map(node => [portrait(placeOf(node), memberOf(node), 28), entry(moved(placeOf(node), 0, -30), node)]),
    label([MIDDLE, 282], text.oneEach, { isBold: true })
  ]
}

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
  const xOf = (hash = 0): number => 28 + 292 * hash
  const sorted = variants.map((hash, i): Point => between(inHeap(i), [xOf(hash), 48 + (i % 80)], progress))
  const bestAt = (node: number): Point => [xOf(hashes[node]), node === MOTH ? 88 : 178 + 11 * node]
  return [
    portrait([104, 20], memberOf(MOTH), 28),
    label([124, 20], text.tries(variants.length), { isBold: true, anchor: 'start' }),
    faded(winner === undefined ? 1 : 0.3, dots(sorted, 4, colourOf(MOTH))),
    arrow([326, 158], [14, 158], { stroke: COLOUR.text, width: 2 }),
    label([24, 144], text.smallest, { anchor: 'start', isBold: true }),
    note([326, 144], text.large, { anchor: 'end' }),
    progress === 1 && OTHERS.map(node => line([bestAt(node)[0], 158], bestAt(node), { width: 1 })),
    OTHERS.map(node => portrait(between(placeOf(node), bestAt(node), progress), memberOf(node), 24)),
    winner !== undefined && [
      block(bestAt(winner), colourOf(winner), '', 22),
      tag(moved(bestAt(winner), 0, -26), text.wins, 'good')
    ]
  ]
}
