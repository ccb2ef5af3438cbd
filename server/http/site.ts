/** What a room adds to the port, beside the page's files. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'

/**
 * Handles requests that are not for static files.
 * @returns false if the handler does not serve this path
 */
export type Handler = (request: IncomingMessage, response: ServerResponse, path: string) => Promise<boolean>

export interface Site {
  /** Answers a request for the API, the metrics or the health check. */
  answer: Handler
  /** Passes a WebSocket to the relay, or refuses it. */
  upgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => void
  /** Whether a class is running. The page then opens on its join form. */
  hasClass: () => boolean
}
