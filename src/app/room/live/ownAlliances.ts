/** Looks up the user's alliances and offers. */
import type { AllianceView, SocialView } from '#shared/social/alliances'
import type { Hex } from '#shared/hex'

/** Returns the active alliances and open offers that the user shares with an agent. */
export const openAlliancesWith = (social: SocialView | null, agent: Hex): AllianceView[] =>
  social?.alliances.filter(
    ({ status, members, mine }) =>
      mine && (status === 'offered' || status === 'active') && members.some(({ publicKey }) => publicKey === agent)
  ) ?? []
