/** Describes the proposer ranking of one height, as far as this node knows it. */
import type { Candidate } from '#shared/views/chain'
import type { FamilyRules } from '#shared/views/room'

/**
 * The candidates of one height and the rules that ranked them. `rules` is null if the node no
 * longer has them.
 */
export interface ProposerRanking {
  rules: FamilyRules | null
  candidates: readonly Candidate[]
}

/**
 * Returns whether the whole proposer ranking is known in advance. It is false for a ranking by
 * proofs of disk space, which lists only the proposers whose proofs have arrived.
 */
export const isKnownInAdvance = (candidates: readonly Candidate[]): boolean =>
  candidates.some(candidate => candidate.ticket !== '')
