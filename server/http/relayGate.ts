/**
 * Hands WebSocket upgrades from the server's public port to the relay, and enforces the limits on
 * socket count, bandwidth and idle time.
 */
import type { Socket } from 'node:net'
import { STATUS_CODES } from 'node:http'
import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { MAX_RELAY_CONNECTIONS } from '#platform/libp2p/limits'
import type { WebSocketUpgrade } from '#platform/server/sharedPort'
import type { ApiError } from './apiTypes.ts'
import { ownPath } from './mountPath.ts'
import { isLocalClient } from './requestAddress.ts'
import { throttledSocket } from './throttledSocket.ts'
import type { RateLimit } from './throttledSocket.ts'

export type AcceptWebSocket = (upgrade: WebSocketUpgrade) => void

/** The bytes on all of the relay's sockets since the start, without TCP's own headers. */
export interface RelayTraffic {
  sent: number
  received: number
}

export interface RelayLimits extends RateLimit {
  maxSockets: number
  maxSocketsPerAddress: number
  idleTimeoutMs: number
}

export const RELAY_LIMITS: RelayLimits = {
  /**
   * Maximum concurrent WebSockets. This allows all followers and twice the relay's reservations,
   * because a reloading tab briefly overlaps with its old connection.
   */
  maxSockets: MAX_RELAY_CONNECTIONS,
  /**
   * Maximum WebSockets per IP address. A lecture hall behind one router shares an address, so this
   * must allow all followers, the nodes in gossip and some tabs that are reloading.
   */
  maxSocketsPerAddress: 1_840,
  /**
   * Sustained rate at which one socket may send to the relay. The gossip of a busy room stays far
   * below it, but relayed block bodies can reach it.
   */
  bytesPerSecond: 2 * 1024 * 1024,
  /**
   * The number of bytes that a socket may send in a burst before the rate limit applies. A joining
   * node fetches a few batches of blocks of 2 MiB each.
   */
  burstBytes: 8 * 1024 * 1024,
  /**
   * A socket that is idle for this long is closed. Live connections are pinged more often than
   * this.
   */
  idleTimeoutMs: 120_000
}

/** Clients dial the root path, or `relay` if the server is below a path of a proxy. */
const PATHS = new Set(['/', '/relay'])

export const isRelayPath = ({ url = '' }: IncomingMessage): boolean => PATHS.has(ownPath(url.split('?')[0]!))

export class RelayGate {
  private readonly relay: () => AcceptWebSocket | null
  private readonly limits: RelayLimits
  private readonly sockets = new Set<Socket>()
  private readonly perAddress = new Map<string, number>()
  private readonly browserSockets = new Set<Duplex>()
  private readonly closedTraffic: RelayTraffic = { sent: 0, received: 0 }
  private closed = false

  /** @param relay returns the relay's upgrade handler, or null while the relay is not running */
  constructor(relay: () => AcceptWebSocket | null, limits: RelayLimits = RELAY_LIMITS) {
    this.relay = relay
    this.limits = limits
  }

  /** The number of open sockets. */
  get size(): number {
    return this.sockets.size
  }

  traffic(): RelayTraffic {
    const total = { ...this.closedTraffic }
    for (const socket of this.sockets) addTraffic(total, socket)
    return total
  }

  /** Whether a page is connected. Browsers send an `Origin` header, and this program's nodes do not. */
  get hasBrowser(): boolean {
    return this.browserSockets.size > 0
  }

  /** Handles the HTTP server's `upgrade` event. A rejected request gets an HTTP error response. */
  upgrade(request: IncomingMessage, client: Duplex, head: Buffer): void {
    // Attach the handler before any write, or a disconnected client would crash the process.
    client.on('error', () => client.destroy())
    const address = request.socket.remoteAddress ?? 'unknown'
    const accept = this.relay()
    const rejection = this.rejectionStatus(request, address)
    if (rejection !== null || accept === null) return sendRejection(client, rejection ?? '503 Service Unavailable')
    const socket = client as Socket
    this.track(socket, address)
    if (request.headers.origin !== undefined) this.browserSockets.add(client)
    socket.setTimeout(this.limits.idleTimeoutMs, () => socket.destroy())
    accept({ request, socket: throttledSocket(socket, this.limits), head, isLocal: isLocalClient(request) })
  }

  /** Closes all sockets and rejects new ones. */
  close(): void {
    this.closed = true
    this.disconnectAll()
  }

  disconnectAll(): void {
    for (const socket of this.sockets) socket.destroy()
  }

  private rejectionStatus(request: IncomingMessage, address: string): string | null {
    if (!isRelayPath(request)) return '404 Not Found'
    if (request.method !== 'GET' || String(request.headers.upgrade).toLowerCase() !== 'websocket')
      return '400 Bad Request'
    if (this.closed || this.sockets.size >= this.limits.maxSockets) return '503 Service Unavailable'
    if ((this.perAddress.get(address) ?? 0) >= this.limits.maxSocketsPerAddress) return '429 Too Many Requests'
    return null
  }

  private track(client: Socket, address: string): void {
    this.sockets.add(client)
    this.perAddress.set(address, (this.perAddress.get(address) ?? 0) + 1)
    client.once('close', () => {
      this.sockets.delete(client)
      addTraffic(this.closedTraffic, client)
      this.browserSockets.delete(client)
      const remaining = (this.perAddress.get(address) ?? 1) - 1
      if (remaining === 0) this.perAddress.delete(address)
      else this.perAddress.set(address, remaining)
    })
  }
}

function addTraffic(total: RelayTraffic, { bytesWritten, bytesRead }: Socket): void {
  total.sent += bytesWritten
  total.received += bytesRead
}

/** A browser shows a page neither the status nor the reason, so `/api/bootstrap` has the reason too. */
export function sendRefusedUpgrade(client: Duplex, status: number, { code, message }: ApiError): void {
  const body = JSON.stringify({ code, message })
  const headers = `connection: close\r\ncontent-type: application/json\r\ncontent-length: ${Buffer.byteLength(body)}`
  endWith(client, `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${headers}\r\n\r\n${body}`)
}

export function sendRejection(client: Duplex, status: string): void {
  endWith(client, `HTTP/1.1 ${status}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`)
}

/** A client that never closes its own end would otherwise keep the connection. */
function endWith(client: Duplex, response: string): void {
  if (client.writable) client.end(response, () => client.destroy())
}
