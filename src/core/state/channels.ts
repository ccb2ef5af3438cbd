/**
 * The state's table of channels (R21). It holds each channel's length and a digest of its messages,
 * but not the messages, which stay in the blocks.
 */
import { ChannelHead } from '../channels/schema.ts'
import { equalBytes } from '../encoding/bytes.ts'
import { decodeTrusted, encode } from '../encoding/codec.ts'
import { ListCompositeType } from '../encoding/ssz.ts'
import { CHANNEL_IDLE_MS, MAX_CHANNELS, MAX_CHANNELS_PER_AGENT, MAX_CUSTOM_BYTES } from '../limits.ts'
import { cachedRecordReader, writeCustomRecord } from './customRecords.ts'
import type { Features } from './version.ts'
import type { StateEdit, StateReader } from './worldState.ts'

/** The number of the first state record (see customRecords.ts). It is above those of the attendance list. */
const FIRST_RECORD_NUMBER = 512
const MINUTE_MS = 60_000
/** The `opener` of a channel to which several agents have posted. It is no position in the registry. */
const SHARED = 0xffff_ffff

export const HEADS_PER_RECORD = MAX_CUSTOM_BYTES / ChannelHead.maxSize
export const CHANNEL_RECORD_NUMBERS = Array.from(
  { length: Math.ceil(MAX_CHANNELS / HEADS_PER_RECORD) },
  (_, i) => FIRST_RECORD_NUMBER + i
)

const HeadList = new ListCompositeType(ChannelHead, HEADS_PER_RECORD)

export const decodeHeads = (data: Uint8Array): ChannelHead[] => decodeTrusted(HeadList, data)

const READERS = CHANNEL_RECORD_NUMBERS.map(number => cachedRecordReader(number, decodeHeads))

export const minuteOf = (timeMs: number): number => Math.floor(timeMs / MINUTE_MS)

/** Returns the whole table. The caller must not modify its entries. */
export const channelHeads = (state: StateReader): ChannelHead[] => READERS.flatMap(read => read(state) ?? [])

/** Returns a channel's head and its place in the table, or null if there is no such channel. */
export function findChannel(state: StateReader, id: Uint8Array): { head: ChannelHead; place: number } | null {
  for (const [record, read] of READERS.entries()) {
    const heads = read(state) ?? []
    const entry = heads.findIndex(head => equalBytes(head.id, id))
    if (entry !== -1) return { head: heads[entry]!, place: record * HEADS_PER_RECORD + entry }
  }
  return null
}

/** A place in the table, or the limit that leaves a new channel none. */
type ChannelPlace = number | 'room-limit' | 'agent-limit'

/**
 * Chooses the place of a new channel. If the table or the opener's share of it is full, the opener gives up its own
 * channel that has been idle for longest. Keys are free, so a rule that took anyone else's would let a crowd erase it.
 */
export function placeForChannel(
  heads: readonly ChannelHead[],
  opener: number,
  timeMs: number,
  features: Features
): ChannelPlace {
  const own = heads.filter(head => head.opener === opener)
  const isAtOwnLimit = own.length >= MAX_CHANNELS_PER_AGENT
  if (!isAtOwnLimit && heads.length < MAX_CHANNELS) return heads.length
  const replaceable = features.lastingChannels || isAtOwnLimit ? own : heads
  const idle = replaceable.filter(head => head.postedAtMinute < minuteOf(timeMs - CHANNEL_IDLE_MS))
  if (idle.length === 0) return isAtOwnLimit ? 'agent-limit' : 'room-limit'
  return heads.indexOf(idle.reduce((a, b) => (b.postedAtMinute < a.postedAtMinute ? b : a)))
}

/**
 * Returns a channel's `opener` after a message from this sender. A shared channel counts towards nobody's limit,
 * or a stranger could fill an agent's share for ever with one message to each of its channels.
 */
export const openerAfter = ({ opener }: ChannelHead, sender: number, features: Features): number =>
  features.lastingChannels && sender !== opener ? SHARED : opener

/** Whether a table of this size can have replaced a channel. It never shrinks. */
export const mayHaveReplaced = (heads: readonly ChannelHead[]): boolean => heads.length >= MAX_CHANNELS_PER_AGENT

/** @param place an existing place, or the length of the table */
export function writeChannel(edit: StateEdit, place: number, head: ChannelHead): void {
  const record = Math.floor(place / HEADS_PER_RECORD)
  const heads = [...(READERS[record]!(edit) ?? [])]
  heads[place % HEADS_PER_RECORD] = head
  writeCustomRecord(edit, CHANNEL_RECORD_NUMBERS[record]!, encode(HeadList, heads))
}
