/**
 * Makes one alliance of two offers that a pair of agents have sent each other. The chain keeps both,
 * so both pages choose the same one to keep, and each answers only the offer that it has received.
 * Neither withdraws its own, because that transaction would break an alliance formed in the meantime.
 */
import { untrack } from 'svelte'
import type { OwnTransaction } from '#shared/chain/lookups'
import type { Hex } from '#shared/hex'
import type { AllianceView, SocialView } from '#shared/social/alliances'
import type { Session } from '../../session/session.svelte.ts'

/** A program accepts within two blocks, and knows nothing of this choice. The page leaves it the first move. */
export const CROSSING_WAIT_BLOCKS = 3

interface OfferAnswer {
  kind: 'accept-alliance' | 'decline-alliance'
  alliance: Hex
}

interface Crossing {
  kept: AllianceView
  spare: AllianceView
}

/** Whether someone who has offered `other` has already agreed to all that `offer` demands. */
const demandsNoMore = ({ terms: offer }: AllianceView, { terms: other }: AllianceView): boolean =>
  offer.breakPenalty <= other.breakPenalty &&
  offer.rewardShare <= other.rewardShare &&
  (other.exclusive || !offer.exclusive) &&
  (other.supportVote || !offer.supportVote)

const partnersOf = ({ members }: AllianceView): string => members.map(({ publicKey }) => publicKey).join()

function crossingOf(older: AllianceView, newer: AllianceView): Crossing | null {
  if (older.proposer === newer.proposer || partnersOf(older) !== partnersOf(newer)) return null
  if (older.status === 'offered' && newer.status === 'active') return { kept: newer, spare: older }
  if (newer.status !== 'offered') return null
  // An offer to someone who is an ally already is deliberate.
  if (older.status === 'active') return newer.offeredAt <= older.formedAt ? { kept: older, spare: newer } : null
  const isNewerLighter = demandsNoMore(newer, older) && !demandsNoMore(older, newer)
  return isNewerLighter ? { kept: newer, spare: older } : { kept: older, spare: newer }
}

/** @param alliances newest first */
function crossingsIn(alliances: readonly AllianceView[]): Crossing[] {
  const open = alliances.filter(
    ({ mine, members, status }) => mine && members.length === 2 && (status === 'offered' || status === 'active')
  )
  return open.flatMap((newer, i) => open.slice(i + 1).flatMap(older => crossingOf(older, newer) ?? []))
}

const acceptsByItself = ({ kept, spare }: Crossing): boolean => !kept.signedByMe && demandsNoMore(kept, spare)

/** Leaves out one of each two crossed offers. A user who need not answer goes on seeing their own. */
export function withoutCrossedOffers(alliances: readonly AllianceView[]): AllianceView[] {
  const hidden = crossingsIn(alliances).map(crossing => (acceptsByItself(crossing) ? crossing.kept : crossing.spare))
  return alliances.filter(alliance => !hidden.includes(alliance))
}

/** Returns the offers that wait for the user's answer, newest first. */
export const unansweredOffers = (social: SocialView | null): AllianceView[] =>
  withoutCrossedOffers(social?.alliances ?? []).filter(
    ({ status, mine, signedByMe }) => status === 'offered' && mine && !signedByMe
  )

/** Accepts the offer to keep, and declines the spare one once the alliance is active. */
export function answersToCrossedOffers(alliances: readonly AllianceView[], height: number): OfferAnswer[] {
  return crossingsIn(alliances).flatMap((crossing): OfferAnswer[] => {
    const { kept, spare } = crossing
    if (height < Math.max(kept.offeredAt, spare.offeredAt) + CROSSING_WAIT_BLOCKS) return []
    if (acceptsByItself(crossing)) return [{ kind: 'accept-alliance', alliance: kept.id }]
    return kept.status === 'active' && !spare.signedByMe ? [{ kind: 'decline-alliance', alliance: spare.id }] : []
  })
}

const answers = ({ transaction: { kind, fields } }: OwnTransaction, alliance: Hex): boolean =>
  (kind === 'accept-alliance' || kind === 'break-alliance') && fields.alliance === alliance

/** Sends those answers. Call it while a component that shows the user's offers is being initialised. */
export function settleCrossedOffers({ node, tab }: Session): void {
  /** The node lists a transaction only some time after it was requested. */
  let requested: Hex[] = []
  $effect(() => {
    const due = answersToCrossedOffers(node.social?.alliances ?? [], node.status?.height ?? 0)
    untrack(() => {
      for (const answer of due) {
        const isAnswered = node.transactions.some(sent => answers(sent, answer.alliance))
        if (!isAnswered && !requested.includes(answer.alliance)) void tab.transactions.submit(answer)
      }
    })
    requested = due.map(({ alliance }) => alliance)
  })
}
