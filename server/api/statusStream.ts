/** Streams a status of the node as server-sent events: one immediately, and one after each change. */
import type { ServerResponse } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ApiFailure } from '#shared/apiResult'
import { CORS_HEADERS } from '../http/cors.ts'
import type { EventStreams } from '../http/eventStreams.ts'

/** How often a stream reads its status. */
const POLL_INTERVAL_MS = 1000

const TOO_MANY: ApiFailure = {
  ok: false,
  code: 'too-many-listeners',
  message: 'Too many event streams are open. Send the request without text/event-stream.'
}

/**
 * @param read returns the status as JSON, or null if the node has stopped
 * @returns null once the stream has ended, or the reason why it was not opened
 */
export async function streamStatus(
  response: ServerResponse,
  streams: EventStreams,
  read: () => Promise<string | null>
): Promise<ApiFailure | null> {
  if (streams.isFull) return TOO_MANY
  await streams.serve(response, CORS_HEADERS, async ({ closed, send }) => {
    let lastSent = ''
    while (!closed.aborted) {
      const data = await read()
      // Ending the stream makes the client reconnect, and so reach the node of the next room.
      if (data === null) return
      if (data !== lastSent) await send({ data })
      lastSent = data
      await sleep(POLL_INTERVAL_MS, undefined, { signal: closed }).catch(() => undefined)
    }
  })
  return null
}
