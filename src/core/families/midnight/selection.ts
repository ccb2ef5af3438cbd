/**
 * Selects the proposal to vote for from those that have arrived, as one pure function for all
 * midnight modes.
 *
 * The consensus rounds apply the same rule over time, using slots to decide how long to wait for
 * better proposals. This function applies it at a single moment. If the mode's first choice is
 * unavailable, the result gives the reason: no proposal, a missing leader, or no quorum yet.
 */
import { compareBytes, equalBytes } from '../../encoding/bytes'
import { fail, ok } from '../../result'
import type { Failure, Result } from '../../result'
import { isQuorum } from '../../state/worldState'
import type { RankedProposer } from '../family'

/** The fields of a valid proposal that selection needs. */
export interface Proposal {
  proposer: Uint8Array
  /** The block hash. It only breaks ties between two blocks from the same proposer. */
  hash: Uint8Array
  /** Total weight of the votes for this proposal. */
  weight: number
}

export interface Selection<P> {
  proposal: P
  /** `leader-missing` if this proposal replaces the mode's first choice, otherwise null. */
  fallback: Failure | null
}

interface Rules {
  /** The family's ranking for the proposals' parent. */
  ranking: readonly RankedProposer[]
  /** Total weight of the validator set. */
  total: number
}

type Selector = <P extends Proposal>(proposals: readonly P[], rules: Rules) => Result<Selection<P>>

/** Returns the best-ranked proposal, ignoring those from unranked proposers. */
function bestRanked<P extends Proposal>(proposals: readonly P[], ranking: readonly RankedProposer[]): P | null {
  const ranked = proposals
    .map(proposal => ({
      proposal,
      rank: ranking.findIndex(({ publicKey }) => equalBytes(publicKey, proposal.proposer))
    }))
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => a.rank - b.rank || compareBytes(a.proposal.hash, b.proposal.hash))
  return ranked[0]?.proposal ?? null
}

/** Mode `lowestHash` selects the proposal with the lowest ticket. */
const byTicket: Selector = (proposals, { ranking }) => {
  const proposal = bestRanked(proposals, ranking)
  return proposal === null ? fail('no-proposal') : ok({ proposal, fallback: null })
}

/** Modes `vrf` and `leader` select the leader's proposal, or the next rank's if it is missing. */
const leaderFirst: Selector = (proposals, { ranking }) => {
  const proposal = bestRanked(proposals, ranking)
  if (proposal === null) return fail('no-proposal')
  const [leader] = ranking
  const isFromLeader = leader !== undefined && equalBytes(leader.publicKey, proposal.proposer)
  return ok({
    proposal,
    fallback: isFromLeader ? null : fail('leader-missing', 'the leader sent no proposal, so the next rank was selected')
  })
}

/**
 * Mode `firstToQuorum` selects the first proposal, in arrival order, that has a quorum of votes.
 */
const firstWithQuorum: Selector = (proposals, { total }) => {
  const proposal = proposals.find(({ weight }) => isQuorum(weight, total))
  return proposal === undefined
    ? fail('no-quorum', 'no proposal has more than two thirds of the votes yet')
    : ok({ proposal, fallback: null })
}

/** The selector of each mode, indexed by mode number. */
const SELECTORS: readonly Selector[] = [byTicket, leaderFirst, firstWithQuorum, leaderFirst]

/**
 * Selects the proposal to vote for.
 * @param mode the midnight mode number
 * @param proposals valid proposals on the same parent, in arrival order
 * @returns the selection, `no-proposal` if none qualifies, or `no-quorum` in mode `firstToQuorum`
 */
export function selectCanonical<P extends Proposal>(
  mode: number,
  proposals: readonly P[],
  rules: Rules
): Result<Selection<P>> {
  const select = SELECTORS[mode]
  if (select === undefined) return fail('unknown-mode', `midnight has no mode ${mode}`)
  return proposals.length === 0 ? fail('no-proposal') : select(proposals, rules)
}
