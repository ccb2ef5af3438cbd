/** Works out why a member lent the ticket that won a block. The block names the lender, but not the reason. */
import type { Hex } from '#shared/hex'
import type { AllianceView, SocialView } from '#shared/social/alliances'
import { MAX_ALLIANCES_SHOWN } from '#core/limits'

export type KnownAlliances = Pick<SocialView, 'alliances' | 'standings'>

/**
 * Whether the alliance is known to have counted in the draw for a block, which reads the state after its parent.
 * @param brokenAt the height of the block that broke it, if that is known
 */
export function wasInForce(
  { status, formedAt, until }: Pick<AllianceView, 'status' | 'formedAt' | 'until'>,
  height: number,
  brokenAt: number | null
): boolean {
  const lastHeight = status === 'broken' ? (brokenAt ?? 0) : until
  return formedAt > 0 && formedAt < height && height <= lastHeight
}

/** Returns null if the alliances that this node lists do not settle the question. */
export function loanReason(
  { height, proposer, lender }: { height: number; proposer: Hex; lender: Hex },
  social: KnownAlliances | null
): 'ally' | 'meme' | null {
  if (social === null) return null
  const hasMember = ({ members }: AllianceView, key: Hex) => members.some(({ publicKey }) => publicKey === key)
  const shared = social.alliances.filter(each => hasMember(each, proposer) && hasMember(each, lender))
  if (shared.some(each => wasInForce(each, height, null))) return 'ally'
  // A light node has no standings, and knows only some of the alliances.
  const listsAll = social.standings !== null && social.alliances.length < MAX_ALLIANCES_SHOWN
  const mayHaveBeenAllies = shared.some(each => wasInForce(each, height, each.until))
  return listsAll && !mayHaveBeenAllies ? 'meme' : null
}
