/**
 * Streams the status of the node's proof-of-space plots as server-sent events: one immediately, and
 * one after each change.
 */
import type { ServerResponse } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Failure } from '../../src/bridge/api'
import type { ServerNode } from '../node/serverNode'
import { CORS_HEADERS } from './cors'
import type { EventStreams } from './eventStreams'

/** How often the plot status is read. */
const POLL_INTERVAL_MS = 1000

const TOO_MANY: Failure = {
  ok: false,
  code: 'too-many-listeners',
  message: 'Too many event streams are open. Send the request without text/event-stream.'
}

/** @returns null once the stream has ended, or the reason why it was not opened */
export async function streamSpace(
  { response, node }: { response: ServerResponse; node: ServerNode },
  streams: EventStreams
): Promise<Failure | null> {
  if (streams.isFull) return TOO_MANY
  await streams.serve(response, CORS_HEADERS, async ({ closed, send }) => {
    let lastSent = ''
    while (!closed.aborted) {
      const found = await node.space(null)
      // Ending the stream makes the client reconnect, and so reach the node of the next room.
      if (!found.ok && found.code === 'stopped') return
      const data = JSON.stringify(found.ok ? found.value : found)
      if (data !== lastSent) await send({ data })
      lastSent = data
      await sleep(POLL_INTERVAL_MS, undefined, { signal: closed }).catch(() => undefined)
    }
  })
  return null
}
