/**
 * Dispatches each transaction to the rule for its kind. CONTRIBUTING.md explains how to add a kind.
 * A rule's check is pure, and applying a transaction cannot fail once the check has passed (see
 * rule.ts).
 */
import { decode } from '../encoding/codec.ts'
import type { Schema } from '../encoding/codec.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'
import { MAX_PAYLOAD_BYTES } from '../limits.ts'
import { assert, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { AGENT_PENALISED } from '../schema.ts'
import type { Transaction } from '../schema.ts'
import { transactionBytes } from '../crypto/signing.ts'
import { memo } from '../memo.ts'
import { reject } from './rule.ts'
import type { Rejection, Rule, StateError, TransactionContext } from './rule.ts'
import { alliance, breakOrDeclineAlliance, signAlliance } from './alliances.ts'
import { conflict, conflictOpinion } from './conflicts.ts'
import { custom } from './custom.ts'
import { checkpoint, configure, upgrade } from './governance.ts'
import { heartbeat, invite, leave, producer, profile, register } from './membership.ts'
import { meme, reaction } from './memes.ts'
import { deposit, transfer, withdraw } from './balances.ts'
import { evidence, voteEvidence } from './offences.ts'
import { plot } from './plots.ts'
import { post } from './post.ts'
import { shares } from './shares.ts'
import { social } from './social.ts'

/** Transaction kinds as they are encoded on chain. A number is never reused. */
export const TX_REGISTER = 1
export const TX_TRANSFER = 2
export const TX_HEARTBEAT = 3
export const TX_LEAVE = 4
export const TX_EVIDENCE = 5
export const TX_VOTE_EVIDENCE = 6
export const TX_DEPOSIT = 7
export const TX_WITHDRAW = 8
export const TX_PRODUCER = 9
export const TX_PLOT = 10
export const TX_INVITE = 11
export const TX_CONFIGURE = 12
export const TX_CHECKPOINT = 13
export const TX_PROFILE = 14
export const TX_MEME = 15
export const TX_REACT = 16
/** Offers an alliance. The other members then sign it, and any member may break it. */
export const TX_ALLIANCE = 17
export const TX_ALLIANCE_SIGN = 18
export const TX_ALLIANCE_BREAK = 19
export const TX_SOCIAL = 20
export const TX_CONFLICT = 21
export const TX_CONFLICT_OPINION = 22
export const TX_CUSTOM = 23
export const TX_UPGRADE = 24
export const TX_SHARES = 25
export const TX_POST = 26

/**
 * One descriptor for each transaction kind, in ascending order. `label` is the kind's name in views
 * and in the API. The tables that describe transactions to users have the same keys, so the
 * compiler reports any kind that is missing from them.
 */
export const TRANSACTION_KINDS = {
  register: { number: TX_REGISTER, label: 'register', rule: register },
  transfer: { number: TX_TRANSFER, label: 'transfer', rule: transfer },
  heartbeat: { number: TX_HEARTBEAT, label: 'heartbeat', rule: heartbeat },
  leave: { number: TX_LEAVE, label: 'leave', rule: leave },
  evidence: { number: TX_EVIDENCE, label: 'evidence', rule: evidence },
  voteEvidence: { number: TX_VOTE_EVIDENCE, label: 'evidence', rule: voteEvidence },
  deposit: { number: TX_DEPOSIT, label: 'deposit', rule: deposit },
  withdraw: { number: TX_WITHDRAW, label: 'withdraw', rule: withdraw },
  producer: { number: TX_PRODUCER, label: 'produce', rule: producer },
  plot: { number: TX_PLOT, label: 'plot', rule: plot },
  invite: { number: TX_INVITE, label: 'invite', rule: invite },
  configure: { number: TX_CONFIGURE, label: 'configure', rule: configure },
  reanchor: { number: TX_CHECKPOINT, label: 'reanchor', rule: checkpoint },
  profile: { number: TX_PROFILE, label: 'profile', rule: profile },
  meme: { number: TX_MEME, label: 'meme', rule: meme },
  react: { number: TX_REACT, label: 'react', rule: reaction },
  alliance: { number: TX_ALLIANCE, label: 'propose-alliance', rule: alliance },
  allianceSign: { number: TX_ALLIANCE_SIGN, label: 'accept-alliance', rule: signAlliance },
  allianceBreak: { number: TX_ALLIANCE_BREAK, label: 'break-alliance', rule: breakOrDeclineAlliance },
  social: { number: TX_SOCIAL, label: 'interact', rule: social },
  conflict: { number: TX_CONFLICT, label: 'dispute', rule: conflict },
  conflictOpinion: { number: TX_CONFLICT_OPINION, label: 'judge', rule: conflictOpinion },
  custom: { number: TX_CUSTOM, label: 'custom', rule: custom },
  upgrade: { number: TX_UPGRADE, label: 'upgrade', rule: upgrade },
  shares: { number: TX_SHARES, label: 'shares', rule: shares },
  post: { number: TX_POST, label: 'post', rule: post }
} as const satisfies Record<string, { number: number; label: string; rule: Rule<unknown> }>

export type TransactionName = keyof typeof TRANSACTION_KINDS
export type TransactionLabel = (typeof TRANSACTION_KINDS)[TransactionName]['label']
/** The decoded payload of one kind. */
export type TransactionPayload<N extends TransactionName> = Parameters<
  (typeof TRANSACTION_KINDS)[N]['rule']['apply']
>[2]

export interface TransactionKind {
  readonly name: TransactionName
  readonly number: number
  readonly label: TransactionLabel
  readonly rule: Rule<unknown>
}

const KINDS_BY_NUMBER = new Map<number, TransactionKind>(
  Object.entries(TRANSACTION_KINDS).map(([name, kind]) => [kind.number, { name: name as TransactionName, ...kind }])
)
assert(KINDS_BY_NUMBER.size === Object.keys(TRANSACTION_KINDS).length, 'each transaction kind must have its own number')

/** Returns the descriptor for a kind's number, or undefined if this version has no such kind. */
export const transactionKindOf = (number: number): TransactionKind | undefined => KINDS_BY_NUMBER.get(number)

/**
 * Lists all transaction kinds in ascending order, each with its payload schema, or null if it has
 * no payload.
 */
export function transactionKinds(): { kind: number; payload: Schema<unknown> | null }[] {
  return [...KINDS_BY_NUMBER].map(([kind, { rule }]) => ({ kind, payload: rule.payload }))
}

interface Parsed {
  rule: Rule<unknown>
  payload: unknown
}

type ParseResult = { readonly ok: true; readonly value: Parsed } | Rejection

/** Transactions are immutable, so the parse result can be cached by object identity. */
const parse = memo(parseUncached)

function parseUncached(transaction: Transaction): ParseResult {
  const rule = transactionKindOf(transaction.kind)?.rule
  if (rule === undefined) return reject('unknown-transaction', `unknown transaction kind ${transaction.kind}`)
  if (rule.payload === null)
    return transaction.payload.length === 0
      ? { ok: true, value: { rule, payload: null } }
      : reject('malformed', 'this transaction kind must have an empty payload')
  const payload = decode(rule.payload, transaction.payload, MAX_PAYLOAD_BYTES)
  if (!payload.ok) return reject(payload.code as StateError, payload.detail)
  const shape = rule.shape?.(payload.value)
  return shape ?? { ok: true, value: { rule, payload: payload.value } }
}

/**
 * Returns the payload of a transaction of the named kind, or null if it is malformed or of another
 * kind. A payload is decoded only once, so callers share the value and must not change it.
 */
export function payloadOf<N extends TransactionName>(transaction: Transaction, name: N): TransactionPayload<N> | null {
  const parsed = transaction.kind === TRANSACTION_KINDS[name].number ? parse(transaction) : null
  return parsed?.ok === true ? (parsed.value.payload as TransactionPayload<N>) : null
}

/**
 * Runs the stateless checks and returns every signature that must be verified. It is called when a
 * transaction arrives from a peer.
 */
export function inspectTransaction(networkId: Uint8Array, transaction: Transaction): Result<SignatureCheck[]> {
  const parsed = parse(transaction)
  if (!parsed.ok) return parsed
  const own = {
    publicKey: transaction.sender,
    message: transactionBytes(networkId, transaction),
    signature: transaction.signature
  }
  return ok([own, ...(parsed.value.rule.signatures?.(parsed.value.payload, networkId) ?? [])])
}

/**
 * Checks a transaction against a state without changing the state. Signatures are not checked here,
 * because they were verified when the transaction arrived.
 */
export function checkTransaction(context: TransactionContext, transaction: Transaction): Rejection | null {
  const parsed = parse(transaction)
  if (!parsed.ok) return parsed
  const { rule, payload } = parsed.value
  const tooNew = rule.underRules?.(payload, context.state.rulesVersion)
  if (tooNew != null) return tooNew
  const sender = context.state.agent(transaction.sender)
  if (sender === null && transaction.kind !== TX_REGISTER)
    return reject('unknown-sender', 'the sender must register first')
  if (sender?.status === AGENT_PENALISED) return reject('penalised')
  const expected = sender?.nonce ?? 0
  if (transaction.nonce !== expected)
    return reject(
      transaction.nonce < expected ? 'nonce-used' : 'nonce-gap',
      `expected nonce ${expected}, got ${transaction.nonce}`
    )
  if (sender !== null && sender.balance < transaction.fee) return reject('insufficient-balance')
  return rule.check(context, transaction, payload, sender)
}

/**
 * Applies a transaction that has just passed `checkTransaction` on the same state. The fee is
 * deducted here and is in no account until the block pays it out.
 */
export function applyTransaction(context: TransactionContext, transaction: Transaction): void {
  const parsed = parse(transaction)
  assert(parsed.ok, 'a transaction must be checked before it is applied')
  const { rule, payload } = parsed.value
  const sender = context.state.agent(transaction.sender)
  if (sender !== null)
    context.state.update(transaction.sender, {
      nonce: sender.nonce + 1,
      balance: sender.balance - transaction.fee,
      lastActivity: context.height
    })
  rule.apply(context, transaction, payload)
}
