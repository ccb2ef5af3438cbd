/** Draws the candidate blocks with their seats, and below them what each of four nodes says and votes for. */
import { pictureText } from '#app/i18n/course/pictures/agreement'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, CARD, member, seats, tag } from '#app/ui/drawing/figures'
import { arrow, between, box, label, MIDDLE, moved, note, path, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/features/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf, nameOf, quorumOf } from '../cast'

const text = pictureText.ballot

const NODES = firstNodes(4)
const QUORUM = quorumOf(NODES.length)
const placeOf = (node: number): Point => placeInGrid([MIDDLE, 198], { count: NODES.length, pitch: [83, 0] }, node)

export interface Ballot {
  /** The best-ranked block comes first, and is drawn on the right. */
  candidates: readonly { proposer: number; voters: readonly number[] }[]
  /** Up to two short lines. */
  says: (node: number) => readonly string[] | undefined
  /** Whether the best-ranked block is final at this time. */
  ending?: { isFinal: boolean; at: number }
}

const speech = (at: Point, lines: readonly string[]): Marks => [
  box(at, [79, 40], CARD, 10),
  path(`M${moved(at, -6, -19.5).join()}l6-8 6 8`, CARD),
  lines.map((words, row) => label(moved(at, 0, 15 * (row - (lines.length - 1) / 2)), words, { size: 12 }))
]

/** @param progress how far the votes for the last candidate have travelled */
export function ballot({ candidates, says, ending }: Ballot, progress = 1): Marks {
  const columns = candidates.map(({ proposer, voters }, rank) => {
    const at = placeInGrid([MIDDLE, 110], { count: candidates.length, pitch: [-166, 0] }, rank)
    const travelled = rank === candidates.length - 1 ? progress : 1
    const seated = travelled === 1 ? voters : []
    return [
      label(moved(at, 0, -94), text.ranked(nameOf(proposer), rank), { isBold: true }),
      block(moved(at, 0, -62), colourOf(proposer), '', 34),
      note(moved(at, 0, -31), drawingText.votes(seated.length, QUORUM)),
      ending === undefined &&
        voters.map(node => {
          const start = moved(placeOf(node), 0, -24)
          return arrow(start, between(start, moved(at, 14 * node - 21, 24), travelled))
        }),
      seats(at, seated.map(avatarOf), QUORUM, 28),
      rank === 0 && ending?.isFinal && tag(moved(at, 48, -62), drawingText.final, 'good')
    ]
  })
  const nodes = NODES.map(node => {
    const lines = says(node)
    return [member(placeOf(node), memberOf(node)), lines && speech(moved(placeOf(node), 0, 68), lines)]
  })
  return [columns, nodes, ending?.isFinal === false && tag([MIDDLE, 155], text.stuck(ending.at), 'warn')]
}
