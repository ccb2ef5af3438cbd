/**
 * Defines the rule that each transaction kind implements: a payload schema, a pure check and an
 * apply step. The apply step cannot fail once the check has passed, so transactions are atomic by
 * construction.
 */
import { equalBytes } from '../encoding/bytes.ts'
import type { Schema } from '../encoding/codec.ts'
import { MEMBERSHIP_INVITED } from '../consensus/validatorSet.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'
import type { Failure } from '../result.ts'
import type { AgentRecord, Genesis, Transaction } from '../schema.ts'
import type { StateEdit } from '../state/worldState.ts'

/**
 * Every code with which a transaction can be rejected. The first group applies to all kinds; the
 * others come from the rules of individual kinds.
 */
export const STATE_ERRORS = [
  'unknown-transaction',
  'malformed',
  'not-canonical',
  'too-large',
  'unknown-sender',
  'penalised',
  'nonce-used',
  'nonce-gap',
  'insufficient-balance',
  // Errors of membership transactions.
  'bad-name',
  'bad-key',
  'bad-fee',
  'bad-personality',
  'bad-status',
  'already-registered',
  'not-invited',
  'not-authority',
  'registry-full',
  'not-active',
  'still-active',
  'stale-heartbeat',
  'foreign-heartbeat',
  'no-change',
  // Errors of transfers, deposits and proofs of disk space.
  'bad-amount',
  'bad-recipient',
  'too-early',
  'bad-plot',
  'bad-share',
  'enough-shares',
  // Errors in evidence of equivocation.
  'bad-evidence',
  'stale-evidence',
  'already-penalised',
  // Errors of governance transactions, such as configuration changes.
  'bad-config',
  'bad-validators',
  'bad-anchor',
  'already-scheduled',
  'newer-rules',
  // Errors of meme transactions.
  'bad-meme',
  'unknown-meme',
  'already-published',
  'already-reacted',
  'own-meme',
  'reactions-closed',
  // Errors of alliances and other social transactions.
  'bad-alliance',
  'unknown-member',
  'unknown-alliance',
  'not-a-member',
  'already-signed',
  'not-open',
  'too-many-alliances',
  'bad-interaction',
  // Errors in opening or voting on a dispute between agents (a conflict).
  'bad-conflict',
  'unknown-conflict',
  'already-open',
  'already-voted',
  'opinions-closed',
  // Errors of custom transaction kinds.
  'unknown-custom-kind',
  'custom-refused',
  // Errors of messages to a channel.
  'bad-post',
  'channel-full',
  'too-many-channels'
] as const
export type StateError = (typeof STATE_ERRORS)[number]

export interface Rejection extends Failure {
  readonly code: StateError
}

export function reject(code: StateError, detail = ''): Rejection {
  return { ok: false, code, detail }
}

/**
 * The inputs of a rule: the state before the transaction, the height of the block that contains it,
 * and the network's parameters.
 */
export interface TransactionContext {
  state: StateEdit
  height: number
  genesis: Genesis
  networkId: Uint8Array
}

export interface Rule<P> {
  /** The payload's schema, or null if the payload must be empty. */
  readonly payload: Schema<P> | null
  /** Runs the checks that depend only on the payload and not on the state. */
  shape?(payload: P): Rejection | null
  /**
   * Rejects a payload that the room's rules do not have. It runs before the nonce is checked, so that
   * no mempool holds and relays a transaction that can never execute.
   */
  underRules?(payload: P, rulesVersion: number): Rejection | null
  /** Returns the signatures inside the payload that must be verified. */
  signatures?(payload: P, networkId: Uint8Array): SignatureCheck[]
  /**
   * Checks the transaction against the state without changing it. `sender` is null only if the key
   * is not registered.
   */
  check(context: TransactionContext, transaction: Transaction, payload: P, sender: AgentRecord | null): Rejection | null
  apply(context: TransactionContext, transaction: Transaction, payload: P): void
}

export type PayloadOf<S> = S extends { deserialize(bytes: Uint8Array): infer T } ? T : never

/** Whether this block is one of the recent ancestors that the state records. */
export function isAncestor(state: StateEdit, { height, hash }: { height: number; hash: Uint8Array }): boolean {
  const record = state.blockRecord(height)
  return record !== null && equalBytes(record.hash, hash)
}

/**
 * Whether this key is the network's authority. An all-zero authority means that the network has
 * none.
 *
 * Never compare a key with `genesis.authority` directly. All zeros encode a point of small order,
 * and under ZIP215 a valid signature for that key can be produced for any message.
 */
export function isAuthority(genesis: Genesis, key: Uint8Array): boolean {
  return equalBytes(genesis.authority, key) && genesis.authority.some(byte => byte !== 0)
}

/**
 * Whether this key is allowed to register itself as an agent. In an invitation-only network, only
 * the authority's key is allowed. In other networks, every key is.
 */
export function mayRegister(genesis: Genesis, key: Uint8Array): boolean {
  return genesis.membership !== MEMBERSHIP_INVITED || isAuthority(genesis, key)
}
