/** Server-sent event streams, with keep-alives, back-pressure and a limit on their number. */
import { once } from 'node:events'
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http'

/** The interval of keep-alive comments. The server and proxies close connections that stay idle. */
export const KEEP_ALIVE_MS = 15_000
/** The maximum number of open streams of final blocks. Each one costs a read per block. */
export const MAX_BLOCK_STREAMS = 64
/** The maximum number of open streams of each status (mining or plots). Each one costs a read per second. */
export const MAX_STATUS_STREAMS = 32
/** How soon a client reconnects to a server whose node is not running. A start takes about this long. */
const RECONNECT_MS = 1000

const STREAM_HEADERS = {
  'content-type': 'text/event-stream',
  // Proxies would otherwise hold events back, to compress them or to fill a buffer.
  'cache-control': 'no-store, no-transform',
  'x-accel-buffering': 'no',
  'x-content-type-options': 'nosniff'
}

export const wantsEvents = ({ headers }: IncomingMessage): boolean =>
  headers.accept?.includes('text/event-stream') === true

/**
 * Sends an empty stream in place of a temporary error, because any error status closes an
 * `EventSource` permanently. A blank line would dispatch an event, which may reset the last event id.
 */
export function askToReconnect(response: ServerResponse, headers: OutgoingHttpHeaders): void {
  response.writeHead(200, { ...STREAM_HEADERS, ...headers }).end(`retry: ${RECONNECT_MS}\n`)
}

export interface EventStream {
  /** Aborts when the connection closes. */
  closed: AbortSignal
  /** Resolves when the client can take another event, or the connection has closed. */
  send: (event: { event?: string; id?: string; data?: string }) => Promise<void>
}

export class EventStreams {
  private readonly limit: number
  #open = 0

  constructor(limit: number) {
    this.limit = limit
  }

  get isFull(): boolean {
    return this.#open >= this.limit
  }

  /** Sends the headers, lets `produce` write the events, and then ends the response. */
  async serve(
    response: ServerResponse,
    headers: OutgoingHttpHeaders,
    produce: (stream: EventStream) => Promise<void>
  ): Promise<void> {
    // A response that has already closed emits no `close` event.
    if (response.destroyed) return
    response.writeHead(200, { ...STREAM_HEADERS, ...headers })
    if (response.req.method === 'HEAD') return void response.end()
    const closing = new AbortController()
    const closed = closing.signal
    this.#open++
    response.once('close', () => {
      this.#open--
      closing.abort()
    })
    const keepAlive = setInterval(() => response.writableNeedDrain || response.write(':\n\n'), KEEP_ALIVE_MS)
    const send: EventStream['send'] = async event => {
      const lines = Object.entries(event).map(([field, value]) => `${field}: ${value}\n`)
      if (closed.aborted || response.write(`${lines.join('')}\n`)) return
      await once(response, 'drain', { signal: closed }).catch(() => undefined)
    }
    try {
      await produce({ closed, send })
      response.end()
    } finally {
      clearInterval(keepAlive)
    }
  }
}
