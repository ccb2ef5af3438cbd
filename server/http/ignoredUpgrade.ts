/**
 * Serves a request that offers an upgrade to another protocol than WebSocket as an ordinary one,
 * as RFC 9110 allows. `curl --http2` and Java's HTTP client offer `h2c` with every request.
 */
import type { IncomingMessage, Server } from 'node:http'
import type { Duplex } from 'node:stream'

export const wantsWebSocket = ({ headers }: IncomingMessage): boolean => headers.upgrade?.toLowerCase() === 'websocket'

/** The option of `createServer` that ignores other upgrades. */
export const ONLY_WEBSOCKET_UPGRADES = { shouldUpgradeCallback: wantsWebSocket }

/**
 * Node 20 lacks that option, and has detached its parser by the time it reports an upgrade. So this
 * puts the request back without the offer and hands the socket to the server again.
 * @param head the bytes that arrived after the headers
 */
export function replayWithoutUpgrade(server: Server, request: IncomingMessage, socket: Duplex, head: Buffer): void {
  const headers = Object.entries(request.headersDistinct)
    .filter(([name]) => name !== 'upgrade' && name !== 'connection')
    .flatMap(([name, values = []]) => values.map(value => `${name}: ${value}`))
  // Closing the connection afterwards keeps a socket from collecting listeners with every replay.
  const lines = [`${request.method} ${request.url} HTTP/${request.httpVersion}`, ...headers, 'connection: close']
  socket.unshift(Buffer.concat([Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'), head]))
  server.emit('connection', socket)
}
