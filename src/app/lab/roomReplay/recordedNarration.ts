/** Describes a moment of the real room, using only what this tab's node knew at that time. */
import { labText } from '#app/i18n/lab/lab'
import { describeDelivery } from '../eventNarration.ts'
import type { Moment } from '../moment.ts'
import { sentences as note, type Narration } from '../narration.ts'
import type { RecordedRoom } from './recordedRoom.ts'

const { recorded: text } = labText

/** A round that lasts longer than this many block intervals is described as stalled. */
const STALL_INTERVALS = 1.5

export function narrateRecordedMoment(room: RecordedRoom, moment: Moment): Narration {
  const narration = narrateRound(room, moment)
  const delivery = describeDelivery(room.trace, { ...room.script, acts: [] }, moment)
  return delivery === '' ? narration : { ...narration, event: { text: delivery, isMinor: true } }
}

function narrateRound(
  { trace, me, members }: RecordedRoom,
  { at, timeline, leadingBlock, nodeStates }: Moment
): Narration {
  if (timeline === null) return { headline: text.nothing, note: text.nothingNote, quip: null }
  const { height } = timeline
  const own = nodeStates[me]!
  const missing = members.flatMap(({ name }, node) => (node !== me && !own.votes.includes(node) ? [name] : []))
  const silent = members.flatMap(({ name }, node) => (nodeStates[node]!.isDown ? [name] : []))
  const best = leadingBlock === null ? null : trace.blocks[leadingBlock]!
  const proposer = best === null ? '' : members[best.proposer]!.name
  if (own.isFinal) {
    const took = timeline.final.get(me)!.at - best!.madeAt
    return {
      headline: text.final(proposer, height),
      note: note(took > 0 ? text.after(took) : '', missing.length === 0 ? text.all : text.without(missing)),
      quip: null
    }
  }
  const elapsedMs = at - timeline.proposedAt
  if (elapsedMs > STALL_INTERVALS * trace.room.intervalMs)
    return {
      headline: text.stands(height),
      note: note(text.standsFor(elapsedMs), silent.length === 0 ? '' : text.silent(silent)),
      quip: null
    }
  if (own.isNotarised) return { headline: text.proved(proposer, height), note: text.provedNote, quip: null }
  if (own.votes.length > 0)
    return {
      headline: text.votes(own.votes.length, proposer, height),
      note: missing.length === 0 ? text.all : text.missing(missing),
      quip: null
    }
  const received = own.blocks.map(block => trace.blocks[block]!).sort((a, b) => a.rank - b.rank)
  const first = members[(received[0] ?? trace.blocks[timeline.blocks[0]!]!).proposer]!.name
  return received.length > 1
    ? { headline: text.several(received.length, height), note: text.first(first), quip: null }
    : { headline: text.here(first, height), note: '', quip: null }
}
