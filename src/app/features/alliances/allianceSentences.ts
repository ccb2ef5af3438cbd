/** Puts into words what an alliance has done for the user, and what its end costs. */
import type { AllianceView } from '../../../bridge/alliances'
import type { AllianceEffectView, AllianceRecordView } from '../../../bridge/standings'
import { allianceText } from '../../i18n/alliances'

const text = allianceText.record

type NameOf = (publicKey: string) => string

/** Returns one line for each value that the start or the end of an alliance changes. */
export function effectLines({ influence, reputation, trust }: AllianceEffectView, nameOf: NameOf): string[] {
  return [
    text.change(text.influence, influence),
    ...(reputation.before === reputation.after ? [] : [text.change(text.reputation, reputation)]),
    ...trust.map(each => text.change(text.trustOf(nameOf(each.publicKey)), each))
  ]
}

/** @param hasOpinions whether validators judge blocks under the room's current rules */
export function recordLines(
  { terms, status }: Pick<AllianceView, 'terms' | 'status'>,
  { opinions, boostedFame, rewardsGiven, rewardsReceived }: AllianceRecordView,
  hasOpinions: boolean
): string[] {
  const isActive = status === 'active'
  const lines: string[] = []
  if (opinions.all > 0) lines.push(`${text.backed(opinions)} ${text.decisive(opinions)}`)
  else if (isActive) lines.push(hasOpinions ? text.notJudged(opinions.since) : text.noOpinions)
  if (boostedFame > 0) lines.push(text.boosted(boostedFame))
  else if (isActive && terms.memeBoost > 0) lines.push(text.notBoosted)
  if (rewardsGiven + rewardsReceived > 0) lines.push(text.shared(rewardsReceived, rewardsGiven))
  else if (isActive) lines.push(terms.rewardShare > 0 ? text.notShared : text.noSharing)
  return lines
}
