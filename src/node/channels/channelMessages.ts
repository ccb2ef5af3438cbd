/** Converts between a channel's encoded forms and the plain data that users see. */
import type { ChannelMessage } from '#bridge/apps/channels'
import { channelId } from '#core/channels/schema'
import type { Batch } from '#core/channels/schema'
import { fromUtf8, toHex, utf8 } from '#core/encoding/bytes'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { CHANNEL_NAME_RULE, channelRulesRejection, isChannelName } from '#core/transactions/post'

/** Returns the id of the channel that a user has named, if the room can have such a channel. */
export function idOfChannel(name: unknown, rulesVersion: number): Result<Uint8Array> {
  if (!isChannelName(name)) return fail('bad-channel', `a channel’s name must be ${CHANNEL_NAME_RULE}`)
  const rejection = channelRulesRejection(rulesVersion)
  return rejection === null ? ok(channelId(utf8(name))) : { ...rejection, code: 'no-channels' }
}

/** @param first the number of the first message */
export function messagesOf(batches: readonly Batch[], first: number): ChannelMessage[] {
  let index = first
  return batches.flatMap(({ height, timestamp: time, seed: beacon, posts }) => {
    const seed = toHex(beacon)
    return posts.map(({ sender, name, nonce, text, position }) => ({
      index: index++,
      sender: toHex(sender),
      name: fromUtf8(name) ?? '',
      nonce,
      text: fromUtf8(text)!,
      height,
      position,
      time,
      seed
    }))
  })
}
