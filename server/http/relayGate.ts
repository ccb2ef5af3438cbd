/**
 * Forwards WebSocket upgrades from the server's public port to the libp2p listener on loopback, as
 * raw bytes.
 *
 * libp2p sees every tab as 127.0.0.1 and cannot apply per-address limits, so this gate enforces the
 * limits on socket count, bandwidth and idle time.
 */
import { connect } from 'node:net'
import type { Socket } from 'node:net'
import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { isLocalClient } from './requestAddress'

export interface RelayLimits {
  maxSockets: number
  maxSocketsPerAddress: number
  bytesPerSecond: number
  burstBytes: number
  idleTimeoutMs: number
}

export const RELAY_LIMITS: RelayLimits = {
  /**
   * Maximum concurrent WebSockets. This is twice the relay's reservation limit, because a reloading
   * tab briefly overlaps with its old connection.
   */
  maxSockets: 1_024,
  /**
   * Maximum WebSockets per IP address. A classroom behind one router shares an address, so this
   * must allow several tabs for each of thirty students.
   */
  maxSocketsPerAddress: 512,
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

/** libp2p dials the root path. `/relay` is an alias for proxies that route by path. */
const PATHS = new Set(['/', '/relay'])
/**
 * The timeout for connecting to the libp2p listener. The listener is on this machine, so it either
 * accepts quickly or is down.
 */
const CONNECT_TIMEOUT_MS = 5_000

export class RelayGate {
  private readonly sockets = new Map<Duplex, string>()
  private readonly perAddress = new Map<string, number>()
  private readonly localPorts = new Set<number>()
  private closed = false

  /** @param relayPort returns the listener's loopback port, or null while it is not running */
  constructor(
    private readonly relayPort: () => number | null,
    private readonly limits: RelayLimits = RELAY_LIMITS
  ) {}

  /** The number of open sockets. */
  get size(): number {
    return this.sockets.size
  }

  /**
   * Returns whether the client behind a forwarded connection runs on this machine. `port` is the
   * source port that the libp2p listener sees.
   */
  isLocalPort(port: number): boolean {
    return this.localPorts.has(port)
  }

  /** Handles the HTTP server's `upgrade` event. A rejected request gets an HTTP error response. */
  upgrade(request: IncomingMessage, client: Duplex, head: Buffer): void {
    // Attach the handler before any write, or a disconnected client would crash the process.
    client.on('error', () => client.destroy())
    const address = request.socket.remoteAddress ?? 'unknown'
    const port = this.relayPort()
    const rejection = this.rejectionStatus(request, address, port)
    if (rejection || port === null) return sendRejection(client, rejection ?? '503 Service Unavailable')
    this.track(client, address)
    this.splice(request, client as Socket, head, port)
  }

  /** Closes all sockets and rejects new ones. */
  close(): void {
    this.closed = true
    for (const socket of [...this.sockets.keys()]) socket.destroy()
  }

  private rejectionStatus(request: IncomingMessage, address: string, port: number | null): string | null {
    if (!PATHS.has((request.url ?? '').split('?')[0] ?? '')) return '404 Not Found'
    if (request.method !== 'GET' || String(request.headers.upgrade).toLowerCase() !== 'websocket')
      return '400 Bad Request'
    if (this.closed || port === null || this.sockets.size >= this.limits.maxSockets) return '503 Service Unavailable'
    if ((this.perAddress.get(address) ?? 0) >= this.limits.maxSocketsPerAddress) return '429 Too Many Requests'
    return null
  }

  private track(client: Duplex, address: string): void {
    this.sockets.set(client, address)
    this.perAddress.set(address, (this.perAddress.get(address) ?? 0) + 1)
    client.once('close', () => {
      this.sockets.delete(client)
      const remaining = (this.perAddress.get(address) ?? 1) - 1
      if (remaining === 0) this.perAddress.delete(address)
      else this.perAddress.set(address, remaining)
    })
  }

  private splice(request: IncomingMessage, client: Socket, head: Buffer, port: number): void {
    const relay = connect({ host: '127.0.0.1', port, timeout: CONNECT_TIMEOUT_MS })
    const isLocal = isLocalClient(request)
    const end = (): void => {
      client.destroy()
      relay.destroy()
    }
    relay.once('connect', () => {
      const sourcePort = relay.localPort!
      // Record whether this source port belongs to a local client. The entry is not removed when
      // the socket closes, because libp2p may still look it up. The set cannot grow beyond the
      // number of ports.
      if (isLocal) this.localPorts.add(sourcePort)
      else this.localPorts.delete(sourcePort)
      relay.setTimeout(0)
      client.setTimeout(this.limits.idleTimeoutMs, end)
      relay.write(requestHead(request))
      if (head.length > 0) relay.write(head)
      forward(client, relay, this.limits)
      relay.pipe(client)
    })
    relay.once('timeout', end)
    relay.once('error', () => {
      // Until the relay has responded, the client still expects an HTTP response.
      if (relay.bytesRead === 0 && !client.destroyed) sendRejection(client, '502 Bad Gateway')
      end()
    })
    // When one side closes, flush its remaining data to the other side before closing that too.
    relay.once('close', () => client.destroySoon())
    client.once('close', () => relay.destroySoon())
  }
}

/**
 * Forwards data with backpressure and a token bucket. A client that exceeds the rate is paused, and
 * no data is dropped.
 */
function forward(client: Socket, relay: Socket, limits: RelayLimits): void {
  let tokens = limits.burstBytes
  let refilledAt = performance.now()
  client.on('data', chunk => {
    const now = performance.now()
    tokens = Math.min(limits.burstBytes, tokens + ((now - refilledAt) / 1000) * limits.bytesPerSecond) - chunk.length
    refilledAt = now
    const canWriteMore = relay.write(chunk)
    if (canWriteMore && tokens >= 0) return
    client.pause()
    const pauseMs = Math.max(0, (-tokens / limits.bytesPerSecond) * 1000)
    const resume = (): unknown => setTimeout(() => client.resume(), pauseMs)
    if (canWriteMore) resume()
    else relay.once('drain', resume)
  })
  client.once('end', () => relay.end())
}

/**
 * Rebuilds the request head for the root path. The headers are unchanged, because they include the
 * WebSocket handshake key.
 */
function requestHead(request: IncomingMessage): string {
  const lines = ['GET / HTTP/1.1']
  for (let i = 0; i + 1 < request.rawHeaders.length; i += 2)
    lines.push(`${request.rawHeaders[i]}: ${request.rawHeaders[i + 1]}`)
  return `${lines.join('\r\n')}\r\n\r\n`
}

function sendRejection(client: Duplex, status: string): void {
  if (client.writable) client.end(`HTTP/1.1 ${status}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`)
}
