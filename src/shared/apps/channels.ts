/** The messages of a channel, as the library and the API return them. */
import type { Hex } from '../hex.ts'

export interface ChannelMessage {
  /** The message's number in its channel, from 0. */
  index: number
  /** The sender's public key. */
  sender: Hex
  /** The sender's name, which need not be unique. */
  name: string
  nonce: number
  /** The id of the message's transaction. A node that reads a channel sets it, and the HTTP API does not. */
  id?: Hex
  text: string
  /** The block that holds the message, and the position of its transaction there. */
  height: number
  position: number
  /** The block's time, in milliseconds since 1970. */
  time: number
  /** The block's random beacon. */
  seed: Hex
}

/** How much of a channel a reader has verified. */
export interface ChannelCursor {
  /** The height of the channel's first message, or 0 if it has none. */
  openedAt: number
  length: number
  digest: Hex
  /** The final block up to which these messages are all that the channel has. */
  height: number
}

/** The cursor before the first message. */
export const START_CURSOR: ChannelCursor = {
  openedAt: 0,
  length: 0,
  digest: '0'.repeat(64),
  height: 0
}

/** The result of one step of reading a channel. */
export interface ChannelStep {
  /** The verified messages after the cursor that was passed. There are none while a download is incomplete. */
  messages: ChannelMessage[]
  cursor: ChannelCursor
  /** While a download is incomplete, how many of the new messages have arrived. */
  progress: { done: number; total: number } | null
  /** The final height that the node had when it took the step. */
  finalHeight: number
}

/** A part of a channel at the latest final block. */
export interface ChannelPage {
  channel: string
  /** The final block, and the number of messages that the channel has after it. */
  height: number
  length: number
  /** The height of the channel's first message, or 0. It changes if the channel expires and is opened again. */
  openedAt: number
  messages: ChannelMessage[]
  /** The index of the message after these. The page is the last if that equals `length`. */
  next: number
}
