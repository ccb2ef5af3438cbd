/** Puts into words an alliance's state and terms, what it has done for the user, and what its end costs. */
import type { AllianceTermsView, AllianceView } from '#shared/social/alliances'
import type { AllianceEffectView, AllianceRecordView } from '#shared/social/standings'
import type { Status } from '#shared/views/status'
import { allianceText } from '../../i18n/social/alliances.ts'
import type { NodeState } from '../../session/nodeState.svelte.ts'
import { hasOpinions } from '../live/turnSummary.ts'

const text = allianceText.record

type NameOf = (publicKey: string) => string

/** A program answers an offer within two blocks, so a longer wait means that a person must. */
const OVERDUE_BLOCKS = 5

const millisecondsOf = (blocks: number, status: Status | null): number =>
  Math.max(0, blocks) * (status?.room.blockIntervalMs ?? 0)

/** The terms that bind a member or cost it something. */
function duties({ durationBlocks, exclusive, rewardShare, breakPenalty }: AllianceTermsView, status: Status | null) {
  const { terms } = allianceText
  return [
    terms.lasts(millisecondsOf(durationBlocks, status)),
    ...(exclusive ? [terms.exclusive] : []),
    ...(rewardShare > 0 ? [terms.rewardShare(rewardShare)] : []),
    ...(breakPenalty > 0 ? [terms.penalty(breakPenalty)] : [])
  ]
}

/** Lists the terms that have an effect under the room's current rules. */
export function termsSentence(terms: AllianceTermsView, status: Status | null): string {
  return `${[
    ...duties(terms, status),
    ...(terms.memeBoost > 0 ? [allianceText.terms.memeBoost(terms.memeBoost)] : []),
    ...(terms.supportVote && hasOpinions(status) ? [allianceText.terms.support] : [])
  ].join('; ')}.`
}

/** Says what the alliance is waiting for, how long it has left, or how it ended. */
export function statusSentence(
  alliance: AllianceView,
  view: Pick<NodeState, 'status' | 'social' | 'names' | 'agentOf'>
): string {
  const { status, social, names } = view
  const { row } = allianceText
  const height = status?.height ?? 0
  const nameOf = (key: string) => (key === status?.publicKey ? null : (names.get(key) ?? '?'))
  if (alliance.status === 'active') return row.left(millisecondsOf(alliance.until - height, status))
  if (alliance.brokenBy !== null) return row.brokenBy(nameOf(alliance.brokenBy))
  if (alliance.status !== 'offered') {
    const by = social?.standings?.declined.find(({ id }) => id === alliance.id)?.by
    return by === undefined ? '' : row.declinedBy(nameOf(by), by === alliance.proposer)
  }
  if (alliance.mine && !alliance.signedByMe) return `${duties(alliance.terms, status).join('; ')}.`
  const missing = alliance.members.filter(({ signed }) => !signed)
  const isOffline = missing.some(({ publicKey }) => view.agentOf(publicKey)?.online === false)
  const delay = isOffline ? 'offline' : height >= alliance.offeredAt + OVERDUE_BLOCKS ? 'overdue' : null
  return row.waiting(
    missing.map(({ name }) => name),
    delay,
    millisecondsOf(alliance.until - height, status)
  )
}

/** Returns one line for each value that the start or the end of an alliance changes. */
export function effectLines({ influence, reputation, trust }: AllianceEffectView, nameOf: NameOf): string[] {
  return [
    text.change(text.influence, influence),
    ...(reputation.before === reputation.after ? [] : [text.change(text.reputation, reputation)]),
    ...trust.map(each => text.change(text.trustOf(nameOf(each.publicKey)), each))
  ]
}

/** @param isJudged whether validators judge blocks under the room's current rules */
export function recordLines(
  { terms, status }: Pick<AllianceView, 'terms' | 'status'>,
  { start, ifBroken, opinions, boostedFame, rewardsGiven, rewardsReceived }: AllianceRecordView,
  isJudged: boolean,
  nameOf: NameOf
): string[] {
  const isActive = status === 'active'
  const lines = start === null ? [] : [text.started(start, nameOf)]
  for (const { publicKey, before } of ifBroken?.trust ?? []) lines.push(text.trustNow(nameOf(publicKey), before))
  if (opinions.all > 0) lines.push(`${text.backed(opinions)} ${text.decisive(opinions)}`)
  else if (isActive && isJudged) lines.push(text.notJudged(opinions.since))
  if (boostedFame > 0) lines.push(text.boosted(boostedFame))
  else if (isActive && terms.memeBoost > 0) lines.push(text.notBoosted)
  if (rewardsGiven + rewardsReceived > 0) lines.push(text.shared(rewardsReceived, rewardsGiven))
  else if (isActive && terms.rewardShare > 0) lines.push(text.notShared)
  return lines
}
