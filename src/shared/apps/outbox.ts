/** What the library's outbox and a node say to each other. */
import type { TransactionIntent } from '../chain/intents.ts'
import type { Hex } from '../hex.ts'
import type { DroppedTransaction, FinalTransaction } from '../chain/lookups.ts'

/** A message for a channel. */
export interface Post {
  channel: string
  text: string
}

export interface SigningRequest {
  intent: TransactionIntent
  /**
   * Lets the request wait. The node then leaves it unsigned while this many of its transactions are
   * pending, or while it does not know its own account.
   */
  window?: number
}

/** Any node with the sender's key may send it any number of times, and it executes at most once. */
export interface SignedTransaction {
  id: Hex
  nonce: number
  /** The encoded transaction. */
  bytes: Hex
}

/** A transaction that a node's journal holds without an outcome. */
export interface JournalledTransaction {
  signed: SignedTransaction
  /** Unix time in ms. */
  submittedAt: number
  post: Post | null
}

export type TransactionOutcome = Omit<FinalTransaction, 'transaction'> | DroppedTransaction

/** A transaction that a node adds to its journal. The node sends it, unless it has an outcome. */
export interface Adoption {
  signed: SignedTransaction
  /** Unix time in ms. */
  submittedAt: number
  outcome: TransactionOutcome | null
}
