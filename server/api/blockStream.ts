/** Streams the final blocks as server-sent events, each once and in order. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { ApiFailure } from '#shared/apiResult'
import { finalBlocks } from '../node/finalBlocks.ts'
import type { ServerNode } from '../node/serverNode.ts'
import type { ApiError } from '../http/apiTypes.ts'
import { CORS_HEADERS } from '../http/cors.ts'
import type { EventStreams } from '../http/eventStreams.ts'

/** An event id holds this many hex digits of the network id, which tell two rooms apart. */
export const ROOM_DIGITS = 16

const BAD_HEIGHT: ApiFailure = {
  ok: false,
  code: 'bad-height',
  message: '"from" must be a block height, and Last-Event-ID must be a height or the id of an event of this stream.'
}
const OTHER_ROOM: ApiFailure = {
  ok: false,
  code: 'other-room',
  message: 'The server has changed to another room since that event. Open a new stream, without Last-Event-ID.'
}
const TOO_MANY: ApiFailure = {
  ok: false,
  code: 'too-many-listeners',
  message: 'Too many block streams are open. Close one, or poll /api/blocks/final.'
}
const STOPPED: ApiError = { code: 'stopped', message: 'The server is stopping or changing to another room.' }

interface StreamRequest {
  request: IncomingMessage
  response: ServerResponse
  node: ServerNode
  query: URLSearchParams
}

/** @returns null once the stream has ended, or the reason why it was not opened */
export async function streamBlocks(context: StreamRequest, streams: EventStreams): Promise<ApiFailure | null> {
  const { response, node } = context
  const room = node.networkId.slice(0, ROOM_DIGITS)
  const { finalHeight } = node.status()
  const from = firstHeight(context, room) ?? finalHeight + 1
  if (typeof from !== 'number') return from
  // An error status stops an EventSource, which would otherwise ask for a missing block for ever.
  const first = from <= finalHeight && !streams.isFull ? await node.block(from) : null
  if (first?.ok === false && first.code !== 'busy') return first
  if (streams.isFull) return TOO_MANY
  await streams.serve(response, CORS_HEADERS, async ({ closed, send }) => {
    const end = ({ code, message }: ApiError) => send({ event: 'end', data: JSON.stringify({ code, message }) })
    // An id without data lets a client that is disconnected before its first block resume here.
    await send({ id: `${from - 1}-${room}` })
    for await (const block of finalBlocks(node, from, closed)) {
      if (!block.ok) return end(block)
      await send({ id: `${block.value.height}-${room}`, data: JSON.stringify(block.value) })
    }
    return end(STOPPED)
  })
  return null
}

/** @returns null if the request names no height */
function firstHeight({ request, query }: StreamRequest, room: string): number | ApiFailure | null {
  const lastEventId = String(request.headers['last-event-id'] ?? '')
  if (lastEventId !== '') {
    const [, height, ofRoom = room] = /^(\d{1,10})(?:-([0-9a-f]+))?$/.exec(lastEventId) ?? []
    if (height === undefined) return BAD_HEIGHT
    return ofRoom === room ? Number(height) + 1 : OTHER_ROOM
  }
  const from = query.get('from')
  if (from === null) return null
  return /^\d{1,10}$/.test(from) ? Math.max(1, Number(from)) : BAD_HEIGHT
}
