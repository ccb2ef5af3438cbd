/** Accepts transactions that were signed outside this node. */
import type { ApiResult } from '#shared/apiResult'
import type { TransactionStatus } from '#shared/chain/lookups'
import { concat } from '#core/encoding/bytes'
import { decodeTrusted } from '#core/encoding/codec'
import { assert, fail } from '#core/result'
import type { Failure } from '#core/result'
import { Transaction } from '#core/schema'
import { MESSAGES } from '#core/encoding/wire'
import type { InboundVerifier } from './driver/inboundVerifier.ts'
import type { Effect, Input } from '../base/messages.ts'
import { isRejection } from '../network/ingress.ts'
import { apiFailure } from '../intents/rejectionMessages.ts'
import { idOf } from '../transactions/journal.ts'

/**
 * The peer id used for all senders that are not peers. Together they share the rate limit of one
 * peer.
 */
const EXTERNAL_SENDER_ID = 'visitors'

const MESSAGE_PREFIX = Uint8Array.of(MESSAGES.transaction.id)

interface Receiver {
  inbound: Pick<InboundVerifier, 'gossip'>
  /** Passes a message to the node's core. */
  input(message: Extract<Input, { type: 'gossip' }>): readonly Effect[]
  /** Returns the chain's reason for rejecting a transaction, of which a verdict has only the code. */
  check(transaction: Transaction): Failure | null
  /** Gossips a message to peers. */
  publish(message: Uint8Array): void
  /** Looks up a transaction by its id. */
  find(id: string): Promise<ApiResult<TransactionStatus>>
}

/**
 * Validates an encoded transaction as if a peer had gossiped it, and publishes it if the node
 * accepts it.
 * @param isLocal whether the sender is in this process, and may therefore send at any rate
 */
export async function submitSignedTransaction(
  bytes: Uint8Array,
  isLocal: boolean,
  node: Receiver
): Promise<ApiResult<{ id: string }>> {
  const gossip = concat(MESSAGE_PREFIX, bytes)
  const message = await node.inbound.gossip(isLocal ? null : EXTERNAL_SENDER_ID, 'tx', gossip)
  if (isRejection(message)) return refuse(message, bytes, node)
  assert(message.kind === 'transaction', 'the message must be the transaction that was submitted')
  const effects = node.input({ type: 'gossip', from: EXTERNAL_SENDER_ID, message })
  const verdict = effects.find(effect => effect.type === 'verdict')
  if (verdict === undefined) return apiFailure(fail('stopped'))
  if (verdict.verdict !== 'accept') {
    const reason = node.check(message.value)
    return refuse(reason?.code === verdict.code ? reason : fail(verdict.code), bytes, node)
  }
  node.publish(gossip)
  return { ok: true, value: { id: idOf(message.value) } }
}

/**
 * A client that is told `nonce-used` signs again with a new nonce. If this very transaction used the
 * nonce, that would execute it twice, so it is reported as a duplicate.
 */
async function refuse(failure: Failure, bytes: Uint8Array, node: Receiver): Promise<ApiResult<never>> {
  if (failure.code !== 'nonce-used') return apiFailure(failure)
  const known = await node.find(idOf(decodeTrusted(Transaction, bytes)))
  if (!known.ok && known.code !== 'unknown-transaction') return known
  return apiFailure(known.ok && known.value.status !== 'dropped' ? fail('duplicate') : failure)
}
