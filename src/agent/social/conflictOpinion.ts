/**
 * Decides how an agent votes on a conflict. The chain has verified the evidence, so the only
 * question is what should follow from it.
 */
import type { TransactionIntent } from '#shared/api'
import type { ConflictChoice, SeenConflict } from '#shared/social/conflicts'
import type { Personality } from '#core/opinions/personalities'
import { byKey } from './relations.ts'
import type { SocialMoment } from './view.ts'

/** The most opinions that an agent gives per height, so that disputes cannot crowd out its other transactions. */
const MAX_OPINIONS_PER_HEIGHT = 2
/** The middle of a trait's range. Above it, the trait shapes an opinion. */
const AVERAGE_TRAIT = 500
/** An agent forgives a lie if its trust in the liar exceeds this plus half of its `reason` trait. */
const FORGIVING_TRUST = 500

/** @param trust the voter's trust in the accused agent, from −1000 to 1000 */
export function opinionOn(
  { traits }: Personality,
  trust: number,
  { kind, older }: Pick<SeenConflict, 'kind' | 'older'>
): ConflictChoice {
  if (kind === 'inconsistent') return 2 * (trust - FORGIVING_TRUST) > traits.reason ? 'void' : 'keepSecond'
  // An honest node may reuse the nonce of a transaction that was dropped, so it gets the benefit of
  // the doubt. Upholding either transaction has the same effect, and all choose the same one.
  if (kind === 'divergent') return trust >= Math.max(0, traits.reason - AVERAGE_TRAIT) ? 'void' : 'keepFirst'
  // The earlier promise stands, except for an agent that enjoys chaos.
  const keepsOlder = traits.chaos <= AVERAGE_TRAIT
  return (older === 'first') === keepsOlder ? 'keepFirst' : 'keepSecond'
}

export const ownOpinionOn = (moment: SocialMoment, conflict: SeenConflict): ConflictChoice =>
  opinionOn(moment.personality, byKey(moment, conflict.subject)?.trusted ?? 0, conflict)

/** Gives opinions on the conflicts that close first. */
export function opinionIntents(moment: SocialMoment): TransactionIntent[] {
  return moment.conflicts
    .filter(({ mayJudge }) => mayJudge)
    .slice(0, MAX_OPINIONS_PER_HEIGHT)
    .map(conflict => ({ kind: 'judge', conflict: conflict.id, choice: ownOpinionOn(moment, conflict) }))
}
