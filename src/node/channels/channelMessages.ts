/** Converts between a channel's encoded forms and the plain data that users see. */
import type { ChannelMessage } from '#shared/apps/channels'
import { channelId } from '#core/channels/schema'
import type { Batch, SignedBatch } from '#core/channels/schema'
import { transactionsOf } from '#core/channels/signedBatches'
import { fromUtf8, toHex, utf8 } from '#core/encoding/bytes'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { CHANNEL_NAME_RULE, channelRulesRejection, isChannelName } from '#core/transactions/post'
import { idOf } from '../transactions/journal.ts'

/** A batch whose messages may have their transactions' ids. Only those tell equal messages of one key and nonce apart. */
export type IdentifiedBatch = Omit<Batch, 'posts'> & { posts: (Batch['posts'][number] & { id?: string })[] }

/** @param signed a batch that has passed ingress */
export function withIds(signed: SignedBatch): IdentifiedBatch {
  const { batch } = signed
  const transactions = transactionsOf(signed)
  if (!transactions.ok) return batch
  return { ...batch, posts: batch.posts.map((post, i) => ({ ...post, id: idOf(transactions.value[i]!) })) }
}

/** Returns the id of the channel that a user has named, if the room can have such a channel. */
export function idOfChannel(name: unknown, rulesVersion: number): Result<Uint8Array> {
  if (!isChannelName(name)) return fail('bad-channel', `a channel’s name must be ${CHANNEL_NAME_RULE}`)
  const rejection = channelRulesRejection(rulesVersion)
  return rejection === null ? ok(channelId(utf8(name))) : { ...rejection, code: 'no-channels' }
}

/** @param first the number of the first message */
export function messagesOf(batches: readonly IdentifiedBatch[], first: number): ChannelMessage[] {
  let index = first
  return batches.flatMap(({ height, timestamp: time, seed: beacon, posts }) => {
    const seed = toHex(beacon)
    return posts.map(({ sender, name, nonce, text, position, id }) => ({
      index: index++,
      sender: toHex(sender),
      name: fromUtf8(name) ?? '',
      nonce,
      ...(id !== undefined && { id }),
      text: fromUtf8(text)!,
      height,
      position,
      time,
      seed
    }))
  })
}
