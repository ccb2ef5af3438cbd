/** Accepts transactions that were signed outside this node. */
import type { Result as ApiResult } from '../../bridge/api'
import { toHex } from '../../core/bytes'
import { decode } from '../../core/codec'
import { Transaction } from '../../core/schema'
import { transactionId } from '../../core/signing'
import { messageBytes } from '../../core/wire'
import type { Door } from './door'
import type { Effect, Input } from '../messages'
import { isRefusal } from '../peers/ingress'
import { apiFailure } from '../wishes/refusals'

/**
 * The peer id used for all senders that are not peers. Together they share the rate limit of one
 * peer.
 */
const VISITORS = 'visitors'

/**
 * Validates an encoded transaction as if a peer had gossiped it, and publishes it if the node
 * accepts it.
 * @param input passes a message to the node's core
 * @param publish gossips a message to peers
 */
export async function handIn(
  bytes: Uint8Array,
  door: Door,
  input: (message: Extract<Input, { type: 'gossip' }>) => readonly Effect[],
  tell: (message: Uint8Array) => void
): Promise<ApiResult<{ id: string }>> {
  const read = decode(Transaction, bytes)
  if (!read.ok) return apiFailure(read)
  const gossip = messageBytes({ kind: 'transaction', value: read.value })
  const message = await door.gossip(VISITORS, 'tx', gossip)
  if (isRefusal(message)) return apiFailure({ ok: false, code: message.code, detail: '' })
  const verdict = input({ type: 'gossip', from: VISITORS, message }).find(effect => effect.type === 'verdict')
  if (verdict?.verdict !== 'accept') return apiFailure({ ok: false, code: verdict?.code ?? 'stopped', detail: '' })
  tell(gossip)
  return { ok: true, value: { id: toHex(transactionId(read.value)) } }
}
