/**
 * Types for sending an agent's transfers again after its node has discarded the chain that
 * contained them.
 */
import type { Hex } from '../hex.ts'

/**
 * A summary of the discarded chain. The page keeps it while the node deletes that chain and rejoins
 * the room.
 */
export interface DiscardedHistory {
  /**
   * The hashes of the discarded chain's stored final blocks, plus the hash of the oldest block's
   * parent.
   */
  hashes: Hex[]
  /**
   * This agent's transactions in the discarded blocks, oldest first. Routine ones, such as
   * heartbeats, are left out.
   */
  transactions: { height: number; nonce: number; kind: number; fee: string; payload: Hex }[]
}

export interface ResubmissionReport {
  /** The number of resubmitted transfers that the mempool accepted. They are not final yet. */
  resubmitted: number
  /**
   * The number of discarded transactions that need no resubmission, because the surviving chain
   * already includes them after the fork.
   */
  alreadyIncluded: number
  failed: { reason: string; count: number }[]
}
