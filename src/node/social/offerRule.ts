/**
 * The rule by which a node without a user answers alliance offers. It never gives away rewards or
 * reputation, and it always has room for the next agent that asks.
 */
import type { AllianceTermsView } from '#shared/social/alliances'
import { equalBytes } from '#core/encoding/bytes'
import { isBacked } from '#core/families/midnight/rules'
import { MAX_ALLIANCES_PER_AGENT } from '#core/limits'
import type { AllianceRecord, ChainConfig } from '#core/schema'

/**
 * The maximum number of alliances with a break penalty that an unattended node holds. Its other
 * places hold alliances that it can end for free, so that no group of keys can fill them permanently.
 */
export const MAX_BINDING_ALLIANCES = 4

export type OfferVerdict =
  /** `replaces` is the alliance to end first, because every place is taken. */
  { accept: true; replaces: AllianceRecord | null } | { accept: false; reason: string }

const isBinding = ({ offer }: AllianceRecord): boolean => offer.terms.breakPenalty > 0
const isExclusive = ({ offer }: AllianceRecord): boolean => offer.terms.exclusive === 1
const decline = (reason: string): OfferVerdict => ({ accept: false, reason })

/** @param held the alliances and open offers that the node has signed, oldest first */
export function judgeOffer(record: AllianceRecord, held: readonly AllianceRecord[]): OfferVerdict {
  const { proposer, terms } = record.offer
  if (terms.rewardShare > 0) return decline('it shares rewards')
  // Anyone could dispute two exclusive alliances, which would cost the node reputation.
  if (isExclusive(record) && held.some(isExclusive)) return decline('this node already has an exclusive alliance')
  if (held.some(({ offer }) => equalBytes(offer.proposer, proposer)))
    return decline('its proposer already has an alliance with this node')
  if (isBinding(record) && held.filter(isBinding).length >= MAX_BINDING_ALLIANCES)
    return decline(`this node already has ${MAX_BINDING_ALLIANCES} alliances with a break penalty`)
  if (held.length < MAX_ALLIANCES_PER_AGENT) return { accept: true, replaces: null }
  const replaces = held.find(alliance => !isBinding(alliance))
  return replaces === undefined ? decline('this node has no free place') : { accept: true, replaces }
}

/**
 * Adjusts terms so that `judgeOffer` accepts them. The chain does not say which agents are
 * unattended, so every suggested and automatic offer uses such terms. With backing they have no
 * penalty, because such a node ends the alliance when its ally leaves (departures.ts).
 * @param alliances the number of alliances and offers that the candidate has signed
 */
export function acceptableTerms(terms: AllianceTermsView, alliances: number, config?: ChainConfig): AllianceTermsView {
  const mayBind = alliances < MAX_BINDING_ALLIANCES && (config === undefined || !isBacked(config))
  const breakPenalty = mayBind ? terms.breakPenalty : 0
  return { ...terms, exclusive: false, rewardShare: 0, breakPenalty }
}
