/** Draws the two sides of a room whose server is cut off, and the checkpoint with which it may remove the others. */
import { pictureText } from '#app/i18n/course/pictures/realSystems'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, member, RIVAL_COLOURS, seats, solid, tag, tear } from '#app/ui/drawing/figures'
import { box, COLOUR, face, faded, label, line, MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH } from '#app/features/lab/scriptedFaults'
import { avatarOf, memberOf, quorumOf } from '../cast'
import { GREY } from './things'

const text = pictureText.recovery

const NODES = firstNodes(7)
const QUORUM = quorumOf(NODES.length)
const SERVER_SIDE: readonly number[] = [MOTH, FERN]

export interface Recovery {
  /** The voters for A on the side of five, and for B on the server's. */
  five?: readonly number[]
  two?: readonly number[]
  hasCheckpoint?: boolean
  ending?: 'fork' | 'waits'
}

const checkpointSheet = (at: Point): Marks => [
  box(at, [152, 72], solid(COLOUR.paper), 3),
  label(moved(at, 0, -22), text.checkpoint, { colour: COLOUR.ink, isBold: true }),
  note(moved(at, 0, -5), text.validators, { colour: COLOUR.ink }),
  NODES.map(node => {
    const place = placeInGrid(moved(at, 0, 18), { count: NODES.length, pitch: [20, 0] }, node)
    return faded(SERVER_SIDE.includes(node) ? 1 : 0.4, face(place, avatarOf(node), 18))
  }),
  line(moved(at, -28, 18), moved(at, 70, 18), { stroke: COLOUR.ink, width: 2.5 })
]

export function recovery({ five, two, hasCheckpoint = false, ending }: Recovery): Marks {
  const others = NODES.filter(node => !SERVER_SIDE.includes(node))
  const shared: Point = [MIDDLE, 280]
  const branch = (x: number, version: 0 | 1, voters: readonly number[], needed: number): Marks => [
    seats([x, 184], voters.map(avatarOf), needed, 20),
    line(shared, [x, 226], { width: 2 }),
    block([x, 226], RIVAL_COLOURS[version], 'AB'.charAt(version), 32)
  ]
  return [
    tear([MIDDLE, 8], [MIDDLE, 204]),
    SERVER_SIDE.map(node => member([52 + 62 * node, 30], memberOf(node), 34)),
    note([52, 71], text.server, { colour: COLOUR.warn, isBold: true }),
    others.map((node, i) =>
      member(placeInGrid([258, 64], { count: others.length, columns: 3, pitch: [52, 68] }, i), memberOf(node), 34)
    ),
    hasCheckpoint && checkpointSheet([83, 122]),
    five && [branch(258, 0, five, QUORUM), tag([306, 226], drawingText.final, ending === 'fork' ? 'warn' : 'good')],
    two && branch(83, 1, two, hasCheckpoint ? two.length : QUORUM),
    block(shared, GREY, '', 28),
    note(moved(shared, 20, 6), text.shared, { anchor: 'start' }),
    ending === 'waits' && tag([34, 226], drawingText.waits, 'muted'),
    ending === 'fork' && [
      tag([34, 226], drawingText.final, 'warn'),
      label([MIDDLE, 236], text.fork, { colour: COLOUR.warn, isBold: true, size: 18 })
    ]
  ]
}
