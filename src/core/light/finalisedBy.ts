/** Summarises who made a block final, for a node's status and a proof's verdict. */
import { cachedHex } from '../encoding/bytes.ts'
import { isQuorum } from '../state/worldState.ts'
import type { ValidatorSet } from '../state/worldState.ts'

/** Who made a block final. */
export interface FinalisedBy {
  /**
   * The number of validators in the block's certificate, which holds only the first quorum of votes
   * to arrive. It is 0 if the authority's recovery checkpoint made the block final.
   */
  signers: number
  /** The number of validators that could vote on the block. */
  validators: number
  /**
   * Whether the room's authority, usually its server, needed nobody else's vote: its own was a
   * quorum, or it signed a recovery checkpoint.
   */
  isAuthorityAlone: boolean
}

/**
 * @param signers the public keys (hex) in a valid certificate of `set`
 * @param authority the authority's public key, or null if the room has none
 */
export function finalisedByVotes(
  set: ValidatorSet,
  signers: readonly string[],
  authority: Uint8Array | null
): FinalisedBy {
  // No quorum can form without a validator that is a quorum by itself, so such a one has signed.
  const authorityWeight = authority === null ? 0 : (set.weights.get(cachedHex(authority)) ?? 0)
  return {
    signers: signers.length,
    validators: set.weights.size,
    isAuthorityAlone: isQuorum(authorityWeight, set.total)
  }
}

/** @param set the validators whose votes the checkpoint replaced */
export function finalisedByCheckpoint(set: ValidatorSet): FinalisedBy {
  return { signers: 0, validators: set.weights.size, isAuthorityAlone: true }
}
