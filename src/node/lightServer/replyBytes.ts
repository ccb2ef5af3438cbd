/** Encodes a node's replies. A crowd of newcomers gets the same list of state headers, which is encoded once. */
import { encodeMessage, messageBytes } from '#core/encoding/wire'
import type { Message } from '#core/encoding/wire'
import type { StateHeader } from '#core/light/schema'
import { memo } from '#core/memo'

const headersReply = memo((headers: StateHeader[]) => encodeMessage('stateHeaderReply', { headers }))

export const replyBytes = (reply: Message): Uint8Array =>
  reply.kind === 'stateHeaderReply' ? headersReply(reply.value.headers) : messageBytes(reply)
