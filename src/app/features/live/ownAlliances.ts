/** Looks up the user's alliances and offers. */
import type { AllianceView, SocialView } from '#bridge/social/alliances'
import type { Hex } from '#bridge/hex'
import { withoutCrossedOffers } from '../alliances/crossedOffers'

/** Returns the active alliances and open offers that the user shares with an agent. */
export const openAlliancesWith = (social: SocialView | null, agent: Hex): AllianceView[] =>
  withoutCrossedOffers(social?.alliances ?? []).filter(
    ({ status, members, mine }) =>
      mine && (status === 'offered' || status === 'active') && members.some(({ publicKey }) => publicKey === agent)
  )

/** Returns the offers that wait for the user's answer, newest first. */
export const unansweredOffers = (social: SocialView | null): AllianceView[] =>
  withoutCrossedOffers(social?.alliances ?? []).filter(
    ({ status, mine, signedByMe }) => status === 'offered' && mine && !signedByMe
  )
