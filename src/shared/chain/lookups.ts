/** The results of looking up transactions, agents, disputes, payments and custom kinds. */
import type { ConflictChoice, ConflictKind } from '../social/conflicts.ts'
import type { Hex } from '../hex.ts'
import type { PersonalityName } from './intents.ts'
import type { AgentView } from '../views/agents.ts'
import type { TransactionView } from '../views/chain.ts'

/**
 * A transaction that is in this node's mempool or in a block that is not final yet. The node that
 * signed a transaction reports it as pending until it is final or can never be.
 */
export interface PendingTransaction {
  id: Hex
  status: 'pending'
  /**
   * The block on this node's current branch that contains the transaction, if any. That block is
   * not final and may still be abandoned.
   */
  tentative: { height: number; blockHash: Hex } | null
  /** Why it is delayed, if the node that signed it knows. Do not send it again meanwhile. */
  message?: string
  /** Omitted only if the transaction has left the mempool during the look-up. */
  transaction?: TransactionView
}

/** A transaction in a final block. Blocks contain only transactions that succeed. */
export interface FinalTransaction {
  id: Hex
  status: 'final'
  height: number
  blockHash: Hex
  /** The position in the block's `transactionList`, from 0. */
  index: number
  /** Omitted if the node no longer stores the block. */
  transaction?: TransactionView
}

/**
 * Why a transaction left the mempool.
 * - `replaced`: a transaction with the same sender and nonce pays more per byte.
 * - `nonce-used`: a different transaction with the same sender and nonce is final.
 * - `evicted`: the mempool was full.
 * - `expired`: it waited too long, or is a heartbeat that names a block that is too old or was abandoned.
 * - `insufficient-balance`: the sender can no longer pay the amount and the fee.
 * - `invalid`: it now breaks another rule, which `message` names.
 */
export type DropReason = 'replaced' | 'nonce-used' | 'evicted' | 'expired' | 'insufficient-balance' | 'invalid'

/** A transaction that this node accepted and later removed from its mempool. */
export interface DroppedTransaction {
  id: Hex
  status: 'dropped'
  reason: DropReason
  message: string
  /** The id of the transaction that took this one's nonce, if this node knows it. */
  replacedBy: Hex | null
  /**
   * True once a different transaction with this nonce is final. Until then, another node may still
   * hold this transaction and include it in a block. The node that signed a transaction reports it
   * as dropped only when that is permanent.
   */
  permanent: boolean
}

export type TransactionStatus = PendingTransaction | FinalTransaction | DroppedTransaction

/** A transaction that this node has signed on request. `dropped` means that it has failed and will never execute. */
export type OwnTransaction = TransactionStatus & {
  /** Its id differs from `id` only for a meme that was held for this node's next block. */
  transaction: TransactionView
  /** Unix time in ms. */
  submittedAt: number
  /** False if the user requested it. True if the user's agent did, or a tab that was closing. */
  byAgent: boolean
}

/** An agent's account in the state after the newest final block. */
export interface AgentAccount extends Omit<AgentView, 'mine' | 'online'>, AgentCharacter {
  /** The number of the agent's transactions that are final. */
  nonce: number
  /**
   * The nonce for a new transaction. It also counts the agent's transactions that are pending on
   * this node.
   */
  nextNonce: number
  /** The height of the final block at which the account was read. */
  height: number
  blockHash: Hex
}

/** A balance in thousandths of a unit, after a final block. */
export interface FinalBalance {
  height: number
  balance: string
}

/** The newest final balance of a node's own agent. */
export interface OwnFunds extends FinalBalance {
  /** The number of the agent's transactions that the balance includes. */
  nonce: number
  /** The room's grant, with which the account began unless the treasury had less. Null for a founder. */
  opening: FinalBalance | null
}

/** What a custom transaction kind stores in the state after the newest final block. */
export interface CustomState {
  name: string
  /** The height of the final block at which the memory was read. */
  height: number
  blockHash: Hex
  /** The fields depend on the kind. Agents appear as public keys. */
  memory: Record<string, unknown>
}

/** What an agent has declared about itself on the chain, and what the chain has recorded of its conduct. */
export interface AgentCharacter {
  /** An agent that has declared none has the default for its key. */
  personality: Exclude<PersonalityName, 'unset'> | 'custom'
  /** From 0 to 1000. It starts at 500, and falls for offences, lost disputes and broken alliances. */
  reputation: number
}

/** The other agents' trust in one agent, after a final block. */
export interface AgentTrust {
  publicKey: Hex
  height: number
  /** Trust ranges from −1000 to 1000 and decays towards 0. Agents whose trust is 0 are omitted. */
  trustedBy: { publicKey: Hex; trust: number }[]
}

/** An accusation that an agent has contradicted itself. Others give their opinion with a `judge` transaction. */
export interface Dispute {
  id: Hex
  kind: ConflictKind
  /** The public key of the accused agent. */
  subject: Hex
  openedBy: Hex
  openedAt: number
  /** The height of the block that decides it. Only opinions in earlier blocks count. */
  closesAt: number
  /** The ids of the two transactions or alliances, or the roots of the claimed and the actual record. */
  first: Hex
  second: Hex
  opinions: { publicKey: Hex; choice: ConflictChoice }[]
  /** Null while the dispute is open. */
  outcome: ConflictChoice | null
}

/** The latest 64 disputes after the final block `height`, newest first. */
export interface DisputeList {
  height: number
  disputes: Dispute[]
}

/** A final transaction that pays an account. Fees and block rewards are not payments. */
export interface Payment {
  /** The id of the transaction. */
  id: Hex
  /** An offer is an `interact` transaction, which also buys the recipient's trust. */
  kind: 'transfer' | 'offer'
  from: Hex
  to: Hex
  /** In thousandths of a unit. */
  amount: string
  height: number
  blockHash: Hex
  /** The transaction's position in its block. */
  index: number
  /** The time of the block, in Unix ms. */
  timestamp: number
}

/** The payments to one account in a run of final blocks, which ends below `nextHeight`. */
export interface PaymentPage {
  payments: Payment[]
  /** Every block of the run, with which a reader checks that its cursor is on this chain. */
  blocks: Pick<Payment, 'height' | 'blockHash' | 'timestamp'>[]
  nextHeight: number
}
