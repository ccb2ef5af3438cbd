/** Resubmission of a discarded history's transfers, as the page sees it. */
import type { Hex } from './hex'

/** What the page holds while its node deletes the chain and rejoins the room. */
export interface DiscardedHistory {
  /** Hashes of the stored final blocks, and of the oldest one's parent. */
  hashes: Hex[]
  /** This agent's transactions in those blocks, oldest first, without routine ones. */
  transactions: { height: number; nonce: number; kind: number; fee: string; payload: Hex }[]
}

export interface ResubmissionReport {
  /** Transfers that the mempool accepted. They are not final yet. */
  resubmitted: number
  /** Transactions that the surviving chain also contains after the fork. */
  alreadyIncluded: number
  failed: { reason: string; count: number }[]
}
