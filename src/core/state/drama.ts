/**
 * Records drama events: notable incidents between agents, such as a broken alliance. Only the state
 * transition function creates them; no transaction can declare one directly.
 */
import { concat } from '../encoding/bytes.ts'
import { taggedHash } from '../crypto/hash.ts'
import { MAX_DRAMA_EVENTS, MAX_DRAMA_PARTICIPANTS, MAX_DRAMA_REFS } from '../limits.ts'
import { DramaEvent } from '../schema.ts'
import type { StateEdit, StateReader } from './worldState.ts'

/**
 * The numeric code and the intensity level (0 to 10) of each kind of incident between agents.
 * `splitVote` is a close vote on a dispute. A chain reorganisation has no event, because it is not
 * visible within any one chain.
 */
export const DRAMA = {
  allianceFormed: { kind: 1, level: 3 },
  allianceBroken: { kind: 2, level: 7 },
  equivocation: { kind: 3, level: 10 },
  splitVote: { kind: 4, level: 5 },
  memeWar: { kind: 5, level: 6 },
  leaderMissed: { kind: 7, level: 2 },
  partitionHealed: { kind: 8, level: 6 },
  bribe: { kind: 9, level: 4 },
  custom: { kind: 10, level: 3 }
} as const
export type DramaName = keyof typeof DRAMA

/** Returns the name of an event kind as meme tags spell it, for example `alliance-formed`. */
export function dramaName(kind: number): string {
  const [name] = Object.entries(DRAMA).find(([, row]) => row.kind === kind) ?? ['']
  return name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)
}

/**
 * Folds an event that is evicted from the ring buffer into the running hash of all evicted events.
 */
export function foldDrama(folded: Uint8Array, event: DramaEvent): Uint8Array {
  return taggedHash('drama', concat(folded, DramaEvent.hashTreeRoot(event)))
}

export function recordDrama(
  edit: StateEdit,
  name: DramaName,
  height: number,
  participants: readonly Uint8Array[],
  refs: readonly Uint8Array[] = []
): void {
  const { drama } = edit.view.social
  const event: DramaEvent = {
    height,
    ...DRAMA[name],
    participants: participants.slice(0, MAX_DRAMA_PARTICIPANTS),
    refs: refs.slice(0, MAX_DRAMA_REFS)
  }
  const position = drama.count % MAX_DRAMA_EVENTS
  drama.count++
  const view = DramaEvent.toViewDU(event)
  if (position >= drama.events.length) drama.events.push(view)
  else {
    drama.folded = foldDrama(drama.folded, drama.events.getReadonly(position).toValue())
    drama.events.set(position, view)
  }
}

/** Yields the events that are still in the ring buffer, newest first. */
export function* recentDrama(state: StateReader): Iterable<DramaEvent> {
  const { count, events } = state.view.social.drama
  for (let number = count - 1; number >= 0 && count - number <= events.length; number--)
    yield events.getReadonly(number % MAX_DRAMA_EVENTS).toValue()
}
