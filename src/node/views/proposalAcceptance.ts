/**
 * Derives the outcome of a proposal. Only votes decide it; the clock merely distinguishes `pending`
 * from `timeout`.
 */

import type { Acceptance } from '#shared/views/chain'

export interface ProposalFacts {
  /** The hash of the final block at the proposal's height, or null if there is none yet. */
  finalHash: string | null
  hash: string
  notarised: boolean
  invalid: boolean
  /** When this node first saw the proposal. This and `now` are in ms by the node's own clock. */
  seenAt: number
  now: number
  /** The time that the family allows for a decision. */
  deadlineMs: number
}

/**
 * Returns the proposal's current outcome, which can still change. `timeout` gives way to a decision
 * that arrives late, and a notarised block goes from `accepted` to `rejected` if a sibling becomes
 * final.
 */
export function acceptanceOf({
  finalHash,
  hash,
  notarised,
  invalid,
  seenAt,
  now,
  deadlineMs
}: ProposalFacts): Acceptance {
  if (finalHash !== null) return finalHash === hash ? 'accepted' : 'rejected'
  if (invalid) return 'rejected'
  if (notarised) return 'accepted'
  return now - seenAt >= deadlineMs ? 'timeout' : 'pending'
}
