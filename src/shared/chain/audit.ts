/** View types for the state changes that a block made, as sent to the page and the console. */
import type { Hex } from '../hex.ts'

/**
 * Identifies the state record that a change belongs to.
 * - For an agent's record, `name` and `publicKey` identify that agent.
 * - For a `relation` (one agent's trust in another), they identify the trusted agent.
 * - For any other record, `name` is the record's index.
 */
export interface AuditSubject {
  kind:
    | 'agent'
    | 'relation'
    | 'treasury'
    | 'plot'
    | 'blockRecord'
    | 'history'
    | 'chain'
    | 'config'
    | 'validators'
    | 'alliance'
    | 'memeInfluence'
    | 'drama'
    | 'conflict'
    | 'agenda'
    | 'custom'
    | 'meme'
    | 'sketch'
    | 'counter'
  name: string
  publicKey: Hex | null
}

export interface AuditChange {
  subject: AuditSubject
  /** The path of the field from the root of the state. */
  path: string
  field: string
  /**
   * The field's value before the change, or null if the record did not exist. Long values are
   * truncated.
   */
  before: string | null
  after: string | null
}

export interface AuditStep {
  /**
   * The step of block execution that made the changes. `start` is the scheduled work before the
   * transactions, `transaction` is a single transaction, and `end` is the settlement of rewards
   * after them.
   */
  part: 'start' | 'transaction' | 'end'
  transaction: { id: Hex; text: string } | null
  changes: AuditChange[]
}

/**
 * The result of re-executing a block from its witness, which is the part of the parent state that
 * the block reads. Hashes are hex.
 */
export interface BlockCheck {
  height: number
  hash: string
  /**
   * `oldRoot` is the state root before the block. `newRoot` is the state root in the block's
   * header.
   */
  oldRoot: string
  newRoot: string
  transactions: number
  /**
   * The number of signatures verified: those of the transactions' senders and of the block's
   * proposer.
   */
  signatures: number
  /**
   * The number of Merkle tree nodes that the block's execution needs from the parent state.
   * `witnessBytes` is their total size.
   */
  nodes: number
  witnessBytes: number
  /** The height of the final state against which the block's inclusion in the chain was proved. */
  provedAt: number
  /** The argument for `prove` that returns the proof of this block's inclusion in the chain. */
  place: string
  /**
   * Null if the block is valid. Otherwise `code` (one of `WITNESS_ERRORS`) identifies the rule or
   * hash check that failed.
   */
  finding: { code: string; detail: string } | null
}

export interface BlockAudit {
  height: number
  steps: AuditStep[]
}
