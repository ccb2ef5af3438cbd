/** Draws how nodes wait for a block that may never come, and where their time goes. */
import { pictureText } from '#app/i18n/course/pictures/liveness'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, EMPTY, member, portrait, seats, solid, stopwatch, tag, tinted } from '#app/ui/drawing/figures'
import type { Member } from '#app/ui/drawing/figures'
import {
  arrow,
  bar,
  box,
  COLOUR,
  disc,
  fractionOf,
  label,
  MIDDLE,
  moved,
  note,
  placeInGrid
} from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { FERN, MOTH } from '#app/features/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf, nameOf, quorumOf, TIMEOUT_MS } from '../cast'
import { GREY, ticket } from './things'

const text = pictureText.waiting

/** The time that the whole width of a time bar stands for. */
const BAR_MS = 1600

/** Times in ms since the block was due. */
export interface Wait {
  elapsed: number
  /** 0 if nobody has to wait for the timeout. */
  timeout: number
  final: number
}

function timeBar(centre: Point, { elapsed, timeout, final }: Wait): Marks {
  const widthOf = (ms: number): number => (300 * ms) / BAR_MS
  const at = (ms: number): Point => moved(centre, widthOf(ms) - 150, 0)
  const waited = Math.min(elapsed, timeout)
  return [
    bar(at(0), [widthOf(BAR_MS), 24], { stroke: COLOUR.line }),
    waited > 0 && bar(at(0), [widthOf(waited), 24], tinted(COLOUR.warn)),
    waited > TIMEOUT_MS / 2 &&
      label(at(waited / 2), `${drawingText.timeout} ${text.elapsed(waited)}`, { colour: COLOUR.warn, isBold: true }),
    elapsed > timeout && bar(at(timeout), [widthOf(elapsed - timeout), 24], tinted(COLOUR.good)),
    elapsed >= final && [
      note(at((timeout + final) / 2), text.voting, { colour: COLOUR.good }),
      label(moved(at(BAR_MS), 0, 24), text.finalAfter(final), { anchor: 'end', isBold: true, colour: COLOUR.good })
    ]
  ]
}

export interface Proposals {
  /** The nodes, beginning with the two that are ranked best. */
  order: readonly number[]
  hasCrashed: boolean
  /** Those that have proposed a block so far. */
  proposers: readonly number[]
}

function proposalOf(at: Point, node: number, { order, proposers }: Proposals, size: number): Marks {
  if (proposers.includes(node)) return block(at, colourOf(node), '', size)
  return node === order[0] && [box(at, [size, size], EMPTY), note(at, '?', { size: 16 })]
}

const messagesOf = ({ proposers, order }: Proposals): number => proposers.length * (order.length - 1)

const memberAt = ({ hasCrashed }: Proposals, node: number, place: number): Member =>
  memberOf(node, hasCrashed && place === 0 ? 'crashed' : undefined)

/** @param votes those for the block that wins, once they are cast */
export function waitForBlock(
  proposals: Proposals,
  wait: Wait,
  votes?: { proposer: number; voters: readonly number[] }
): Marks {
  const { order } = proposals
  const columns = order.map((node, place) => {
    const at = placeInGrid([MIDDLE, 54], { count: order.length, pitch: [80, 0] }, place)
    return [
      place < 2 && ticket(moved(at, 0, -38), GREY, text.places[place] ?? ''),
      member(at, memberAt(proposals, node, place)),
      proposalOf(moved(at, 0, 76), node, proposals, 32),
      place === 0 && wait.timeout > 0 && stopwatch(moved(at, 0, 138), wait.elapsed / wait.timeout),
      votes?.proposer === node && seats(moved(at, 0, 116), votes.voters.map(avatarOf), quorumOf(order.length), 16)
    ]
  })
  const messages = messagesOf(proposals)
  return [columns, messages > 0 && note([212, 208], text.messages(messages)), timeBar([MIDDLE, 252], wait)]
}

/** One protocol in a panel: the blocks that were proposed, and how long the wait was. */
export function smallWait(proposals: Proposals, wait?: Wait): Marks {
  const nodes = proposals.order.map((node, place) => {
    const at = placeInGrid([-14, wait ? -26 : -4], { count: proposals.order.length, pitch: [78, 0] }, place)
    const who = memberAt(proposals, node, place)
    return [wait ? portrait(at, who, 30) : member(at, who, 34), proposalOf(moved(at, 32, 0), node, proposals, 20)]
  })
  return [
    nodes,
    wait && [timeBar([0, 16], wait), label([-150, 40], text.messages(messagesOf(proposals)), { anchor: 'start' })]
  ]
}

/** The times at which one node has received messages, from Fern and from everyone else. */
export function inbox(messages: readonly { from: number; arriveAt: number }[], start: number, end: number): Marks {
  const xOf = (time: number): number => -70 + 215 * fractionOf(time, start, end)
  const lanes = [false, true].map(isFern => {
    const y = isFern ? 30 : 0
    const times = messages.filter(({ from }) => (from === FERN) === isFern).map(({ arriveAt }) => arriveAt)
    return [
      label([-152, y], isFern ? text.from(nameOf(FERN)) : text.fromOthers, { anchor: 'start' }),
      arrow([-76, y], [158, y]),
      times.map(time => disc([xOf(time), y], 6, solid(isFern ? colourOf(FERN) : GREY)))
    ]
  })
  return [
    note([-152, -26], text.receives(nameOf(MOTH)), { anchor: 'start' }),
    lanes,
    tag([40, 30], text.silence, 'muted')
  ]
}
