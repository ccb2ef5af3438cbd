/** The default terms of a new alliance, chosen so that joining or breaking it costs nothing. */
import type { AllianceTermsView } from '../../../bridge/alliances'

export const DEFAULT_ALLIANCE_TERMS: AllianceTermsView = {
  durationBlocks: 512,
  supportVote: true,
  exclusive: false,
  memeBoost: 50,
  rewardShare: 0,
  breakPenalty: 0
}
