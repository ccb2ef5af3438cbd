/** Accepts transactions that were signed outside this node. */
import type { Result as ApiResult } from '../../bridge/api'
import type { TransactionStatus } from '../../bridge/lookups'
import { toHex } from '../../core/encoding/bytes'
import { decode } from '../../core/encoding/codec'
import { Transaction } from '../../core/schema'
import { transactionId } from '../../core/crypto/signing'
import { messageBytes } from '../../core/encoding/wire'
import type { InboundVerifier } from './inboundVerifier'
import type { Effect, Input } from '../full/messages'
import { isRejection } from '../network/ingress'
import { apiFailure } from '../transactions/rejectionMessages'

/**
 * The peer id used for all senders that are not peers. Together they share the rate limit of one
 * peer.
 */
const EXTERNAL_SENDER_ID = 'visitors'

/**
 * Validates an encoded transaction as if a peer had gossiped it, and publishes it if the node
 * accepts it.
 * @param input passes a message to the node's core
 * @param publish gossips a message to peers
 * @param find looks up a transaction by its id
 */
export async function submitSignedTransaction(
  bytes: Uint8Array,
  inbound: Pick<InboundVerifier, 'gossip'>,
  input: (message: Extract<Input, { type: 'gossip' }>) => readonly Effect[],
  publish: (message: Uint8Array) => void,
  find: (id: string) => Promise<ApiResult<TransactionStatus>>
): Promise<ApiResult<{ id: string }>> {
  const decoded = decode(Transaction, bytes)
  if (!decoded.ok) return apiFailure(decoded)
  const gossip = messageBytes({ kind: 'transaction', value: decoded.value })
  const message = await inbound.gossip(EXTERNAL_SENDER_ID, 'tx', gossip)
  if (isRejection(message)) return apiFailure({ ok: false, code: message.code, detail: '' })
  const verdict = input({ type: 'gossip', from: EXTERNAL_SENDER_ID, message }).find(effect => effect.type === 'verdict')
  const id = toHex(transactionId(decoded.value))
  if (verdict?.verdict === 'accept') {
    publish(gossip)
    return { ok: true, value: { id } }
  }
  // A client that is told `nonce-used` signs again with a new nonce. If this very transaction used
  // the nonce, that would execute it twice.
  const known = verdict?.code === 'nonce-used' ? await find(id) : null
  const isIncluded = known?.ok === true && known.value.status !== 'dropped'
  return apiFailure({ ok: false, code: isIncluded ? 'duplicate' : (verdict?.code ?? 'stopped'), detail: '' })
}
