/** Builds the user's alliance offers, and recognises them among this node's transactions. */
import type { AllianceTermsView } from '#shared/social/alliances'
import type { TransactionIntent } from '#shared/api'
import type { Hex } from '#shared/hex'
import type { TransactionView } from '#shared/views/chain'
import type { Status } from '#shared/views/status'
import type { NodeState } from '../../session/nodeState.svelte.ts'
import { hasOpinions } from '../live/turnSummary.ts'

/** The terms for an agent that the node has no suggestion for. Joining or breaking costs nothing. */
export const DEFAULT_ALLIANCE_TERMS: AllianceTermsView = {
  durationBlocks: 512,
  supportVote: true,
  exclusive: false,
  memeBoost: 50,
  rewardShare: 0,
  breakPenalty: 0
}

/** An alliance lasts as long as one that a full node suggests. */
const DEFAULT_DURATION_MS = 3_600_000
/** The longest alliance that the chain accepts. */
export const MAX_DURATION_BLOCKS = 10_000

function defaultTerms(status: Status | null): AllianceTermsView {
  if (status === null) return DEFAULT_ALLIANCE_TERMS
  const blocks = Math.ceil(DEFAULT_DURATION_MS / status.room.blockIntervalMs)
  return { ...DEFAULT_ALLIANCE_TERMS, durationBlocks: Math.min(blocks, MAX_DURATION_BLOCKS) }
}

/** Returns an offer on the suggested terms, without those that have no effect in this room. */
export function suggestedOffer({ social, status }: Pick<NodeState, 'social' | 'status'>, publicKey: Hex) {
  const terms = social?.suggestions.find(each => each.publicKey === publicKey)?.terms ?? defaultTerms(status)
  return {
    kind: 'propose-alliance',
    members: [publicKey],
    purpose: 'blockProduction',
    label: '',
    terms: { ...terms, supportVote: hasOpinions(status) }
  } satisfies TransactionIntent
}

/** Whether agents prove disk space here, by which an alliance without a name divides what it shares. */
export const hasMiningPools = (status: Status | null): boolean =>
  status?.room.pools === true && (status.family === 'spacetime' || status.room.membership === 'space')

export const isOfferTo = ({ kind, fields }: TransactionView, publicKey: Hex): boolean =>
  kind === 'propose-alliance' && fields.members.includes(publicKey)
