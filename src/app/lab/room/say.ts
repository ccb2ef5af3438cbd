/** Describes a moment of the real room, using only what this tab's node knew at that time. */
import { labText } from '../../i18n/lab'
import type { Moment } from '../moment'
import type { Said } from '../say'
import type { HeardRoom } from './heard'

const { heard } = labText

/** A round that lasts longer than this many block intervals is described as stalled. */
const STANDS_PACES = 1.5

export function sayHeard({ trace, me, members }: HeardRoom, { at, story, leader, seats }: Moment): Said {
  if (story === null) return { head: heard.nothing, note: heard.nothingNote, quip: null }
  const { height } = story
  const own = seats[me]!
  const missing = members.flatMap(({ name }, node) => (node !== me && !own.votes.includes(node) ? [name] : []))
  const silent = members.flatMap(({ name }, node) => (seats[node]!.isOut ? [name] : []))
  const note = (...parts: string[]): string => parts.filter(part => part !== '').join(' ')
  const best = leader === null ? null : trace.blocks[leader]!
  const maker = best === null ? '' : members[best.maker]!.name
  if (own.isFinal) {
    const took = story.final.get(me)!.at - best!.madeAt
    return {
      head: heard.final(maker, height),
      note: note(took > 0 ? heard.after(took) : '', missing.length === 0 ? heard.all : heard.without(missing)),
      quip: null
    }
  }
  const since = at - story.struckAt
  if (since > STANDS_PACES * trace.room.intervalMs)
    return { head: heard.stands(height), note: note(heard.standsFor(since), silent.length === 0 ? '' : heard.silent(silent)), quip: null }
  if (own.isProved) return { head: heard.proved(maker, height), note: heard.provedNote, quip: null }
  if (own.votes.length > 0)
    return { head: heard.votes(own.votes.length, maker, height), note: missing.length === 0 ? heard.all : heard.missing(missing), quip: null }
  const here = own.blocks.map(block => trace.blocks[block]!).sort((a, b) => a.rank - b.rank)
  const first = members[(here[0] ?? trace.blocks[story.blocks[0]!]!).maker]!.name
  return here.length > 1
    ? { head: heard.several(here.length, height), note: heard.first(first), quip: null }
    : { head: heard.here(first, height), note: '', quip: null }
}
