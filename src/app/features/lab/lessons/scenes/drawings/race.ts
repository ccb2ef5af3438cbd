/** Draws five blocks that race to the validators, each in a lane. Otter's connection is slow. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, EMPTY, member, tag } from '#app/ui/drawing/figures'
import { between, COLOUR, label, line, note } from '#app/ui/drawing/marks'
import type { Marks } from '#app/ui/drawing/marks'
import { OTTER } from '#app/features/lab/scriptedFaults'
import { colourOf, memberOf } from '../cast'
import { GREY, ticket } from './things'

const text = pictureText.lottery

export interface Lane {
  /** How much of its way the block has come. */
  fraction: number
  /** The node's ticket, if the rule uses one. */
  rank?: number | undefined
  /** Set once the nodes have voted. */
  hasWon?: boolean
}

export function raceLanes(lanes: readonly Lane[], rule?: keyof typeof text.rules): Marks {
  const finish = 244
  const rows = lanes.map(({ fraction, rank, hasWon }, node) => {
    const y = 52 + 52 * node
    const at = between([122, y], [finish, y], fraction)
    return [
      member([30, y - 6], memberOf(node), 28),
      rank !== undefined && ticket([78, y], rank === 1 ? colourOf(node) : GREY, String(rank)),
      line([108, y], [finish, y], EMPTY),
      line([108, y], at, { width: 2.5 }),
      block(at, colourOf(node)),
      node === OTTER && note([180, y + 18], drawingText.faults.slow, { colour: COLOUR.warn, isBold: true }),
      hasWon && tag([300, y], text.wins, 'good'),
      hasWon === false && node === OTTER && tag([300, y], text.tooLate, 'warn')
    ]
  })
  return [
    rule && label([10, 16], text.rules[rule], { isBold: true, size: 14, anchor: 'start' }),
    note([finish, 16], text.arrived),
    line([finish, 28], [finish, 286], { stroke: COLOUR.text, width: 3 }),
    rows
  ]
}
