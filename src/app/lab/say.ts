/** Describes a moment of a simulated run with a headline, a note and a speech bubble. */
import type { LabScript } from '../../bridge/lab'
import { labText } from '../i18n/lab'
import { ARRIVED, splitAt, VOTE } from './moment'
import type { Moment, Seat } from './moment'
import type { Trace } from './trace'

export interface Said {
  head: string
  note: string
  /** A speech bubble and the node that it belongs to. */
  quip: { node: number; text: string } | null
}

const { say, quip } = labText

/** Returns the time of the next height's first proposal, or null if the trace ends before it. */
function nextStrike(trace: Trace, time: number): number | null {
  const next = trace.stories.find(({ struckAt }) => struckAt > time)
  return next === undefined ? null : next.struckAt
}

/** Returns the next vote for the leading block that will reach this node. */
function nextVote({ messages: m }: Trace, { flying, leader, at }: Moment, node: number): { from: number; inMs: number } | null {
  const coming = flying
    .filter(i => m.to[i] === node && m.kind[i] === VOTE && m.block[i] === leader && m.fate[i] === ARRIVED)
    .sort((a, b) => m.arriveAt[a]! - m.arriveAt[b]!)[0]
  return coming === undefined ? null : { from: m.from[coming]!, inMs: m.arriveAt[coming]! - at }
}

/**
 * Describes a partition or a shortage of running nodes. Returns null if neither is holding up the
 * current block.
 */
function obstacle({ room: { quorum, names } }: Trace, script: LabScript, { at, seats, story }: Moment): Said | null {
  if (story !== null && seats.every(({ isFinal, isOut }) => isFinal || isOut)) return null
  const here = seats.flatMap(({ isOut }, node) => (isOut ? [] : [node]))
  const tear = splitAt(script, at)
  if (tear !== null) {
    const left = here.filter(node => tear.left.includes(node)).length
    const right = here.length - left
    const note = say.tornNote(quorum, left, right)
    return { head: Math.max(left, right) >= quorum ? say.tornOne : say.torn, note, quip: null }
  }
  if (here.length >= quorum) return null
  const out = names.filter((_, node) => seats[node]!.isOut)
  return { head: say.few(out), note: say.fewNote(quorum, here.length), quip: null }
}

const most = (seats: readonly Seat[], count: (seat: Seat) => number): number =>
  seats.reduce((best, seat, node) => (!seat.isOut && count(seat) > count(seats[best]!) ? node : best), 0)

function onVotes(trace: Trace, moment: Moment, leader: number): Said {
  const { names, quorum } = trace.room
  const { seats } = moment
  const maker = names[trace.blocks[leader]!.maker]!
  const ahead = seats.findIndex(({ isProved, isOut }) => isProved && !isOut)
  if (ahead >= 0) return { head: say.proved(names[ahead]!, quorum), note: say.provedNote(quorum), quip: { node: ahead, text: quip.enough(quorum) } }
  const node = most(seats, ({ votes }) => votes.length)
  const votes = seats[node]!.votes.length
  const coming = nextVote(trace, moment, node)
  return {
    head: say.counting(names[node]!, votes, maker),
    note: `${say.missing(votes, quorum)} ${coming === null ? (moment.flying.length === 0 ? say.nothing : '') : say.arrives(names[coming.from]!, coming.inMs)}`.trim(),
    quip: { node, text: quip.more(quorum - votes) }
  }
}

export function sayMoment(trace: Trace, script: LabScript, moment: Moment): Said {
  const { names } = trace.room
  const { at, seats, story, leader } = moment
  const { broken } = trace
  if (broken !== null && at >= broken.at) return { head: broken.isFork ? say.fork : say.broken, note: broken.isFork ? say.forkNote : broken.text, quip: null }
  const strike = nextStrike(trace, at)
  const soon = strike === null ? '' : say.strikesIn(strike - at)
  if (story === null) return { head: say.wait, note: soon, quip: null }
  const knowing = seats.filter(({ isFinal, isOut }) => isFinal && !isOut).length
  const here = seats.filter(({ isOut }) => !isOut).length
  if (leader !== null && knowing > 0) {
    const { maker } = trace.blocks[leader]!
    const proud = seats[maker]!.isOut ? null : { node: maker, text: quip.mine }
    if (knowing === here) return { head: say.final(names[maker]!), note: soon, quip: proud }
    return { head: say.someFinal(names[maker]!, knowing, here), note: say.someNote, quip: proud }
  }
  const hindered = obstacle(trace, script, moment)
  if (hindered !== null) return hindered
  if (leader !== null && seats.some(({ votes }) => votes.length > 1)) return onVotes(trace, moment, leader)
  const made = story.blocks.filter(block => trace.blocks[block]!.madeAt <= at).sort((a, b) => trace.blocks[a]!.rank - trace.blocks[b]!.rank)
  const first = trace.blocks[made[0]!]!.maker
  if (made.length === 1) return { head: say.turn(names[first]!), note: say.turnNote, quip: null }
  return { head: say.struck(made.length), note: say.first(names[first]!), quip: seats[first]!.isOut ? null : { node: first, text: quip.first } }
}
