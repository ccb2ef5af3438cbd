/** Draws who gets how much. Every number in these pictures counts what is drawn beside it. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { CARD, EMPTY, member, portrait, solid } from '#app/ui/drawing/figures'
import type { Member } from '#app/ui/drawing/figures'
import { bar, box, COLOUR, dots, face, label, line, MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/features/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf, nameOf } from '../cast'

const text = pictureText.lottery

/**
 * Stacks each node's blocks above it.
 * @param winners the proposer of each block
 */
export function winsByNode(nodes: number, winners: readonly number[], progress: number): Marks {
  const winsOf = (node: number, among: readonly number[]): number => among.filter(each => each === node).length
  const shown = winners.slice(0, Math.ceil(progress * winners.length))
  const most = Math.max(...winners.map(node => winsOf(node, winners)))
  const pitch: Size = [320 / nodes, Math.min(24, 180 / most)]
  const floor = 240
  const fairAt = floor - (pitch[1] * winners.length) / nodes
  const stacks = firstNodes(nodes).map(node => {
    const at = placeInGrid([MIDDLE, floor], { count: nodes, pitch }, node)
    const wins = winsOf(node, shown)
    return [
      nodes > 5 ? portrait(moved(at, 0, 22), memberOf(node), 27) : member(moved(at, 0, 22), memberOf(node), 30),
      firstNodes(wins).map(i => box(moved(at, 0, -(i + 0.5) * pitch[1]), [24, pitch[1] - 1], solid(colourOf(node)), 3)),
      box(moved(at, 0, -wins * pitch[1] - 9), [20, 15], { fill: COLOUR.ground }),
      label(moved(at, 0, -wins * pitch[1] - 9), String(wins), { isBold: true })
    ]
  })
  return [
    label([12, 20], text.won(winners.length), { isBold: true, size: 15, anchor: 'start' }),
    line([230, 20], [256, 20], EMPTY),
    note([262, 20], text.equalShare, { anchor: 'start' }),
    line([8, fairAt], [332, fairAt], EMPTY),
    stacks
  ]
}

/** A run's chain in a panel, with the blocks of one node marked. */
export const winsOfOne = (node: number, winners: readonly number[]): Marks => [
  line([-146, 6], [146, 6]),
  winners.map((winner, i) => {
    const at = placeInGrid([0, 6], { count: winners.length, pitch: [312 / winners.length, 0] }, i)
    if (winner !== node) return box(at, [11, 11], CARD, 3)
    return [box(at, [13, 13], solid(colourOf(node)), 3), face(moved(at, 0, -22), avatarOf(node), 24)]
  }),
  label([0, 38], text.share(nameOf(node), winners.filter(each => each === node).length, winners.length), {
    isBold: true
  })
]

/** Compares the share that someone has put in with the share that they get, in bars of the same length. */
export function shareBars(who: Member, shares: readonly (readonly [heading: string, share: number])[]): Marks {
  const putIn = 20 + 300 * (shares[0]?.[1] ?? 0)
  const bars = shares.map(([heading, share], row) => {
    const start: Point = [20, 138 + 72 * row]
    return [
      label(moved(start, 0, row === 0 ? -34 : 34), heading, { anchor: 'start', isBold: true }),
      bar(start, [300, 40], CARD),
      bar(start, [300 * share, 40], solid(who.avatar.fill)),
      label(moved(start, 8, 0), text.percent(share), {
        anchor: 'start',
        colour: COLOUR.ink,
        isBold: true,
        size: 17
      })
    ]
  })
  return [member([MIDDLE, 40], who, 44), bars, line([putIn, 158], [putIn, 190], { ...EMPTY, stroke: COLOUR.text })]
}

/** One dot for each case, with the marked ones in red. */
export function manyCases(heading: string, marked: readonly boolean[]): Marks {
  const columns = Math.ceil(Math.sqrt(1.35 * marked.length))
  const gap = 312 / columns
  const where = (wanted: boolean): Point[] =>
    marked.flatMap((isMarked, i): Point[] =>
      isMarked === wanted ? [[14 + gap * ((i % columns) + 0.5), 54 + gap * Math.floor(i / columns)]] : []
    )
  return [
    label([MIDDLE, 24], heading, { isBold: true, size: 15, colour: COLOUR.warn }),
    dots(where(false), 0.45 * gap, COLOUR.edge),
    dots(where(true), 0.85 * gap, COLOUR.warn)
  ]
}
