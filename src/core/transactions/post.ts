/** The transaction rule for posting a message to a channel (R21). The first message opens the channel. */
import { channelId, PostPayload } from '../channels/schema.ts'
import type { ChannelHead } from '../channels/schema.ts'
import { fromUtf8 } from '../encoding/bytes.ts'
import { MAX_CHANNEL_LENGTH, MAX_CHANNEL_NAME_BYTES, MAX_CHANNELS, MAX_CHANNELS_PER_AGENT } from '../limits.ts'
import { assert } from '../result.ts'
import { channelHeads, findChannel, minuteOf, openerAfter, placeForChannel, writeChannel } from '../state/channels.ts'
import { featuresOf, FIRST_VERSION } from '../state/version.ts'
import type { Features } from '../state/version.ts'
import { reject } from './rule.ts'
import type { Rejection, Rule } from './rule.ts'

export const CHANNEL_NAME_RULE = `1 to ${MAX_CHANNEL_NAME_BYTES} English letters, digits, dots, hyphens and underscores, starting with a letter or digit`

export const isChannelName = (name: unknown): name is string =>
  typeof name === 'string' && name.length <= MAX_CHANNEL_NAME_BYTES && /^[A-Za-z0-9][\w.-]*$/.test(name)

/** The code is the one that a node of those rules gives. */
export const channelRulesRejection = (rulesVersion: number): Rejection | null =>
  !featuresOf(rulesVersion).channels
    ? reject(
        'unknown-transaction',
        `channels need rules version ${FIRST_VERSION.channels}, but this room has version ${rulesVersion}, so use a new room`
      )
    : null

export const fullChannelRejection = ({ length }: ChannelHead): Rejection | null =>
  length < MAX_CHANNEL_LENGTH
    ? null
    : reject('channel-full', `the channel has its maximum of ${MAX_CHANNEL_LENGTH} messages, so continue in a new one`)

export function newChannelRejection(
  heads: readonly ChannelHead[],
  opener: number,
  timeMs: number,
  features: Features
): Rejection | null {
  const place = placeForChannel(heads, opener, timeMs, features)
  if (typeof place === 'number') return null
  const isRoomFull = place === 'room-limit'
  const holder = isRoomFull ? `the room has ${MAX_CHANNELS}` : `this agent has opened ${MAX_CHANNELS_PER_AGENT}`
  const remedy = isRoomFull && features.lastingChannels ? 'a new room' : 'wait until one has been idle for a day'
  return reject('too-many-channels', `${holder} channels, which is the maximum, so use an existing one or ${remedy}`)
}

export const post: Rule<PostPayload> = {
  payload: PostPayload,
  shape({ channel, text }) {
    if (!isChannelName(fromUtf8(channel))) return reject('bad-post', `a channel's name must be ${CHANNEL_NAME_RULE}`)
    return fromUtf8(text) === null ? reject('bad-post', 'a message must be UTF-8 text') : null
  },
  underRules: (_, rulesVersion) => channelRulesRejection(rulesVersion),
  check({ state }, { sender }, { channel }) {
    const found = findChannel(state, channelId(channel))
    return found === null
      ? newChannelRejection(channelHeads(state), state.positionOf(sender)!, state.chain.timestamp, state.features)
      : fullChannelRejection(found.head)
  },
  // The digest covers the block's time and beacon, so `settleChannels` extends it at the end of the block.
  apply({ state, height }, { sender }, { channel }) {
    const id = channelId(channel)
    const found = findChannel(state, id)
    const postedAtMinute = minuteOf(state.chain.timestamp)
    const position = state.positionOf(sender)!
    if (found !== null) {
      const opener = openerAfter(found.head, position, state.features)
      return writeChannel(state, found.place, { ...found.head, length: found.head.length + 1, opener, postedAtMinute })
    }
    const place = placeForChannel(channelHeads(state), position, state.chain.timestamp, state.features)
    assert(typeof place === 'number', 'the transaction must have passed its check')
    const digest = new Uint8Array(32)
    writeChannel(state, place, { id, length: 1, openedAt: height, opener: position, postedAtMinute, digest })
  }
}
