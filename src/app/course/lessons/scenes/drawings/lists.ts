/** Draws the lists of names from which nodes draw a leader with one shared number. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { block, CARD, cross, EMPTY, portrait, tag, tear, tick, tinted } from '#app/ui/drawing/figures'
import {
  arrow,
  box,
  COLOUR,
  face,
  faded,
  group,
  label,
  line,
  MIDDLE,
  moved,
  note,
  placeInGrid
} from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH } from '#app/lab/scriptedFaults'
import { avatarOf, memberOf, nameOf } from '../cast.ts'
import { GREY } from '#app/ui/drawing/things'

const text = pictureText.lists

const ALL = firstNodes(8)
/** Whose lists are drawn. Null stands for the nodes that know everyone. */
const OWNERS = [null, MOTH, FERN]

const TITLE_AT: Point = [MIDDLE, 18]
/** One list of names, with its heading above and its verdict below. */
const COLUMN = { pitch: 112, width: 100, headingY: 47, noteY: 64, footY: 281 }
/** The parts of a row lie this far from the middle of its column. */
const ROW = { firstY: 90, pitch: 22.5, position: -38, face: -18, name: -4, faceSize: 17 }
/** What a list's card and its pointer add to the rows that they frame. */
const MARGIN = { card: 6, pointer: 4 }

const columnX = (column: number, count: number): number => MIDDLE + COLUMN.pitch * (column - (count - 1) / 2)
const rowAt = (x: number, position: number): Point => [x, ROW.firstY + ROW.pitch * position]
const title = (words: string): Marks => label(TITLE_AT, words, { isBold: true, colour: COLOUR.accent, size: 14 })

const listCard = (x: number, heading: string, detail: string, rows: number): Marks => [
  label([x, COLUMN.headingY], heading, { isBold: true }),
  note([x, COLUMN.noteY], detail),
  box(rowAt(x, (rows - 1) / 2), [COLUMN.width, ROW.pitch * rows + MARGIN.card], CARD)
]

const nameRow = (at: Point, position: string, node: number): Marks => [
  note(moved(at, ROW.position, 0), position),
  face(moved(at, ROW.face, 0), avatarOf(node), ROW.faceSize),
  label(moved(at, ROW.name, 0), nameOf(node), { anchor: 'start' })
]

/** Without a link between them, Moth and Fern each lack the other's name. */
function listOf(owner: number | null, isFromChain: boolean): number[] {
  if (owner === null || isFromChain) return ALL
  return ALL.filter(node => node !== (owner === MOTH ? FERN : MOTH))
}

/** @param owner the node whose list it is, or null for one that knows everyone */
export function leaderFor(owner: number | null, isFromChain: boolean, number: number): number {
  const list = listOf(owner, isFromChain)
  return list[number % list.length] ?? 0
}

/** The missing link lies between the headings of Moth and Fern. */
const LINK = { at: [MIDDLE + COLUMN.pitch / 2, COLUMN.headingY] as Point, reach: 34 }
const brokenLink: Marks = [line(moved(LINK.at, -LINK.reach, 0), moved(LINK.at, LINK.reach, 0), EMPTY), cross(LINK.at)]

/** The chain below the lists, and the arrows that lead up from it. */
const CHAIN = { y: 285, blocks: 11, pitch: 28, blockSize: 18, arrowFromY: 275, arrowToY: 262 }

/** The chain lies below the lists, with an arrow to each. */
function chainAsSource(): Marks {
  const places = firstNodes(CHAIN.blocks).map(i =>
    placeInGrid([MIDDLE, CHAIN.y], { count: CHAIN.blocks, pitch: [CHAIN.pitch, 0] }, i)
  )
  const arrows = OWNERS.map((_, column) => {
    const x = columnX(column, OWNERS.length)
    return arrow([x, CHAIN.arrowFromY], [x, CHAIN.arrowToY], { stroke: COLOUR.good, width: 2.5 })
  })
  return [
    line([columnX(0, OWNERS.length) - CHAIN.pitch, CHAIN.y], [columnX(2, OWNERS.length) + CHAIN.pitch, CHAIN.y]),
    places.map(at => block(at, GREY, '', CHAIN.blockSize)),
    arrows
  ]
}

interface Draw {
  number: number
  /** How far the pointer has counted down each list. */
  progress: number
  /** The nodes that have voted for the block of the others' leader. */
  voters?: readonly number[]
}

export function nameLists(isFromChain: boolean, draw?: Draw): Marks {
  const columns = OWNERS.map((owner, column) => {
    const x = columnX(column, OWNERS.length)
    const list = listOf(owner, isFromChain)
    const remainder = (draw?.number ?? 0) % list.length
    // The pointer goes once round the list before it stops.
    const pointer = Math.round((draw?.progress ?? 0) * (list.length + remainder)) % list.length
    const accepts = owner === null || draw?.voters?.includes(owner) === true
    const name = owner === null ? text.others : nameOf(owner)
    const leader = nameOf(leaderFor(null, true, draw?.number ?? 0))
    return [
      listCard(x, name, draw ? text.leaves(list.length, remainder) : text.names(list.length), list.length),
      draw && box(rowAt(x, pointer), [COLUMN.width + MARGIN.pointer, ROW.pitch], tinted(COLOUR.accent)),
      list.map((node, position) => nameRow(rowAt(x, position), String(position), node)),
      draw?.voters && tag([x, COLUMN.footY], text.stance(accepts, leader), accepts ? 'good' : 'warn')
    ]
  })
  const source = isFromChain ? chainAsSource() : note([MIDDLE, COLUMN.footY], text.fromLinks)
  const heading = isFromChain && draw === undefined ? text.fromChain : text.number(draw?.number ?? '?')
  return [title(heading), columns, brokenLink, draw?.voters === undefined && source]
}

/** The pairs of leaders lie around the origin, with their verdict below. */
interface PairLayout {
  pitch: number
  faceSize: number
  /** How far the two rows are from the middle. */
  rowY: number
  verdictY: number
}

/** Compares the leaders that the full list and Moth's give for the same numbers. */
function leaderPairs(isFromChain: boolean, numbers: readonly number[], progress: number, layout: PairLayout): Marks {
  const shown = numbers.slice(0, Math.ceil(progress * numbers.length))
  const pairs = shown.map(
    number => [leaderFor(null, isFromChain, number), leaderFor(MOTH, isFromChain, number)] as const
  )
  const same = pairs.filter(([theirs, own]) => theirs === own).length
  return [
    pairs.map(([theirs, own], i) => {
      const at = placeInGrid([0, 0], { count: numbers.length, pitch: [layout.pitch, 0] }, i)
      return [
        portrait(moved(at, 0, -layout.rowY), memberOf(theirs), layout.faceSize),
        portrait(moved(at, 0, layout.rowY), memberOf(own), layout.faceSize),
        theirs === own ? tick(at) : cross(at)
      ]
    }),
    tag([0, layout.verdictY], text.same(same, shown.length), same === shown.length ? 'good' : 'warn')
  ]
}

/** Two rows of drawn leaders around a middle line: in the whole picture, and in a panel. */
const DRAWS = { titleY: 30, middleY: 146, captionY: 70, pitch: 48, faceSize: 32, rowY: 38, verdictY: 116 }
const DRAWS_IN_PANEL = { middleY: -14, pitch: 42, faceSize: 21, rowY: 21, verdictY: 54 }

export const repeatedDraws = (isFromChain: boolean, numbers: readonly number[], progress: number): Marks => [
  label([MIDDLE, DRAWS.titleY], text.leaders(numbers.length), { isBold: true, size: 15 }),
  note([MIDDLE, DRAWS.middleY - DRAWS.captionY], text.byFullList),
  note([MIDDLE, DRAWS.middleY + DRAWS.captionY], text.byList(nameOf(MOTH), isFromChain)),
  group([MIDDLE, DRAWS.middleY], leaderPairs(isFromChain, numbers, progress, DRAWS))
]

export const drawsInPanel = (isFromChain: boolean, numbers: readonly number[]): Marks =>
  group([0, DRAWS_IN_PANEL.middleY], leaderPairs(isFromChain, numbers, 1, DRAWS_IN_PANEL))

/** The nodes that can reach each other, and the order in which they put all nodes. */
export interface Ranking {
  reachable: readonly number[]
  order: readonly number[]
}

/** The nodes on each side of a partition, and the line between them. */
const SIDES = { y: 226, pitch: 30, columns: 3, faceSize: 26, tearTop: 38, tearBottom: 258, unreachableOpacity: 0.6 }

/**
 * The two sides of a partition with a list each.
 * @param rankings a third one is that of a network without the partition
 */
export function rankingsOfSides(rankings: readonly Ranking[], isRanked: boolean): Marks {
  const columns = rankings.map(({ reachable, order }, column) => {
    const x = columnX(column, rankings.length)
    const heading = reachable.length === order.length ? text.noPartition : text.side(reachable.length)
    const grid = { count: reachable.length, columns: SIDES.columns, pitch: [SIDES.pitch, SIDES.pitch] } as const
    return [
      listCard(x, heading, isRanked ? text.ranking : text.names(order.length), order.length),
      order.map((node, position) =>
        faded(
          reachable.includes(node) ? 1 : SIDES.unreachableOpacity,
          nameRow(rowAt(x, position), isRanked ? String(position + 1) : '', node)
        )
      ),
      reachable.map((node, i) => portrait(placeInGrid([x, SIDES.y], grid, i), memberOf(node), SIDES.faceSize))
    ]
  })
  const tearX = columnX(1 / 2, rankings.length)
  const areAlike = new Set(rankings.map(({ order }) => order.join())).size === 1
  return [
    title(text.onChain),
    columns,
    tear([tearX, SIDES.tearTop], [tearX, SIDES.tearBottom]),
    isRanked && areAlike && tag([MIDDLE, COLUMN.footY], text.sameOrder, 'good')
  ]
}
