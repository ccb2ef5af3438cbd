/** View types for who voted for a block, and for the check of its certificate. */
import type { Hex } from '../hex.ts'

/** A member of a block's validator set, and the votes that this node has from it. */
export interface ValidatorVotes {
  publicKey: Hex
  name: string
  weight: number
  /**
   * `commit` if this node has the validator's commit vote for the block, `notarise` if it has only
   * its first-phase vote, and `other` if it has only a vote for another block at that height. A node
   * stops counting once a block is final, so `none` does not prove that the validator was silent.
   */
  vote: 'commit' | 'notarise' | 'other' | 'none'
}

/** The result of verifying the certificate that made a block final. */
export interface CertificateCheck {
  /** The height of the block that the votes name: this block, or a descendant. */
  certifiedHeight: number
  signatures: number
  /** The number of different signers whose signature is valid. */
  validSigners: number
  /**
   * The voting weight of those signers, of the whole validator set and of a quorum. Null if this
   * node no longer has the validator set of that height.
   */
  weight: { signed: number; total: number; needed: number } | null
  /** Whether the room's anchor is among those signers. Absent unless it has a seat in that set (R23). */
  hasAnchorVote?: boolean
  /** Whether the hash that the votes name covers this block's header and transactions. */
  coversBlock: boolean
}
