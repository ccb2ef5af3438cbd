/**
 * Streams the status of the node's proof-of-space plots as server-sent events: one immediately, and
 * one after each change.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { ServerNode } from '../node/serverNode'
import { CORS_HEADERS } from './cors'

/** How often the plot status is read. */
const POLL_INTERVAL_MS = 1000
/**
 * Interval of keep-alive comments, since the server and proxies close connections that stay idle
 * for longer.
 */
const KEEP_ALIVE_MS = 15_000
/** Maximum concurrent streams. Each one costs a status read per second. */
const MAX_LISTENERS = 32

let listeners = 0

export const wantsEvents = ({ headers }: IncomingMessage): boolean =>
  headers.accept?.includes('text/event-stream') === true

/** @returns false, without responding, if too many streams are open */
export function streamSpace(response: ServerResponse, node: ServerNode): boolean {
  if (listeners >= MAX_LISTENERS) return false
  listeners++
  response.writeHead(200, {
    'content-type': 'text/event-stream',
    // Proxies would otherwise hold events back, to compress them or to fill a buffer.
    'cache-control': 'no-store, no-transform',
    'x-accel-buffering': 'no',
    ...CORS_HEADERS
  })
  let lastSent = ''
  let lastSentAt = 0
  const poll = async (): Promise<void> => {
    const found = await node.space(null)
    const text = JSON.stringify(found.ok ? found.value : found)
    const now = Date.now()
    if (text === lastSent && now - lastSentAt < KEEP_ALIVE_MS) return
    response.write(text === lastSent ? ':\n\n' : `data: ${text}\n\n`)
    lastSent = text
    lastSentAt = now
  }
  const timer = setInterval(() => void poll(), POLL_INTERVAL_MS)
  void poll()
  response.on('close', () => {
    clearInterval(timer)
    listeners--
  })
  return true
}
