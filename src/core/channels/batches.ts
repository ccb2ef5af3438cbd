/** Collects a block's messages by channel, and chains the batches into the digest that the state stores. */
import { taggedHash } from '../crypto/hash.ts'
import { cachedHex } from '../encoding/bytes.ts'
import { decodeTrusted, encode } from '../encoding/codec.ts'
import { memo } from '../memo.ts'
import type { Header, Transaction } from '../schema.ts'
import type { StateReader } from '../state/worldState.ts'
import { TX_POST } from '../transactions/dispatcher.ts'
import { Batch, channelId, PostPayload } from './schema.ts'

/** The digest of a channel without messages. */
export const EMPTY_DIGEST = new Uint8Array(32)

export const nextDigest = (digest: Uint8Array, batch: Batch): Uint8Array =>
  taggedHash('channel-batch', digest, encode(Batch, batch))

const readPost = memo((transaction: Transaction) => {
  const payload = decodeTrusted(PostPayload, transaction.payload)
  return { ...payload, id: channelId(payload.channel) }
})

/** Returns the message in a well-formed transaction with its channel's id, or null for any other kind. */
export const postIn = (transaction: Transaction): ReturnType<typeof readPost> | null =>
  transaction.kind === TX_POST ? readPost(transaction) : null

/** Returns the ids of the channels to which these well-formed transactions post, each once. */
export function channelsIn(transactions: readonly Transaction[]): Uint8Array[] {
  const ids = transactions.flatMap(transaction => postIn(transaction)?.id ?? [])
  return [...new Map(ids.map(id => [cachedHex(id), id])).values()]
}

/**
 * Returns the batches of a valid block, by channel id in hex.
 * @param state any state from this block on, because an agent's name never changes
 */
export function batchesOf(
  { height, timestamp, seed }: Pick<Header, 'height' | 'timestamp' | 'seed'>,
  transactions: readonly Transaction[],
  state: StateReader
): Map<string, Batch> {
  const batches = new Map<string, Batch>()
  for (const [position, transaction] of transactions.entries()) {
    const post = postIn(transaction)
    if (post === null) continue
    const { sender, nonce } = transaction
    const padded = state.agent(sender)?.name ?? new Uint8Array(0)
    const name = padded.subarray(0, padded.findLastIndex(byte => byte !== 0) + 1)
    const id = cachedHex(post.id)
    if (!batches.has(id)) batches.set(id, { height, timestamp, seed, posts: [] })
    batches.get(id)!.posts.push({ sender, nonce, position, name, text: post.text })
  }
  return batches
}
