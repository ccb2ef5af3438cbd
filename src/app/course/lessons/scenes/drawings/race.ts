/** Draws five blocks that race to the validators, each in a lane. Otter's connection is slow. */
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, EMPTY, member, stopwatch, tag } from '#app/ui/drawing/figures'
import { between, COLOUR, label, line, moved, note } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { OTTER } from '#app/lab/scriptedFaults'
import { colourOf, memberOf } from '../cast.ts'
import { GREY, ticket } from '#app/ui/drawing/things'

const text = pictureText.lottery

/** What lies along a lane, from the left. A block starts at `block`, a little after the track begins. */
const X = { node: 30, ticket: 78, track: 108, block: 122, reason: 162, finish: 244, verdict: 300 }
const LANE = { firstY: 58, pitch: 51, nodeRise: 6, nodeSize: 28, reasonRise: 12 }
const HEADER = { ruleX: 10, y: 16 }
const FINISH = { top: 28, bottom: 288 }
const CLOCK = { at: [X.verdict, 22] as Point, radius: 9, captionDrop: 18 }

export interface Lane {
  /** How much of its way the block has come. */
  fraction: number
  /** The node's ticket, if the rule uses one. */
  rank?: number | undefined
  /** Set once the nodes have voted. */
  hasWon?: boolean | undefined
}

/** @param waited how much of the timeout has passed, if the validators wait for the best ticket */
export function raceLanes(lanes: readonly Lane[], rule?: keyof typeof text.rules, waited?: number): Marks {
  const rows = lanes.map(({ fraction, rank, hasWon }, node) => {
    const y = LANE.firstY + LANE.pitch * node
    const at = between([X.block, y], [X.finish, y], fraction)
    return [
      member([X.node, y - LANE.nodeRise], memberOf(node), LANE.nodeSize),
      rank !== undefined && ticket([X.ticket, y], rank === 1 ? colourOf(node) : GREY, String(rank)),
      line([X.track, y], [X.finish, y], EMPTY),
      line([X.track, y], at, { width: 2.5 }),
      block(at, colourOf(node)),
      hasWon &&
        rule === 'speed' &&
        note([X.reason, y - LANE.reasonRise], text.quorum, { colour: COLOUR.good, isBold: true }),
      hasWon === undefined && node === OTTER && tag([X.verdict, y], drawingText.faults.slow, 'warn'),
      hasWon && tag([X.verdict, y], text.wins, 'good'),
      hasWon === false && node === OTTER && tag([X.verdict, y], text.tooLate, 'warn')
    ]
  })
  return [
    rule && label([HEADER.ruleX, HEADER.y], text.rules[rule], { isBold: true, size: 14, anchor: 'start' }),
    note([X.finish, HEADER.y], text.arrived),
    line([X.finish, FINISH.top], [X.finish, FINISH.bottom], { stroke: COLOUR.text, width: 3 }),
    waited !== undefined && [
      stopwatch(CLOCK.at, waited, CLOCK.radius),
      note(moved(CLOCK.at, 0, CLOCK.captionDrop), drawingText.timeout)
    ],
    rows
  ]
}
