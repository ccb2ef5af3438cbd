/**
 * Lets libp2p accept WebSockets that arrive on the port of the server's own HTTP server. Forwarding
 * them to libp2p's port over loopback would send every packet through the kernel twice.
 */
import type { IncomingMessage } from 'node:http'
import { isIPv6 } from 'node:net'
import type { Duplex } from 'node:stream'
import type { Connection, Listener } from '@libp2p/interface'
import { webSockets } from '@libp2p/websockets'
import { multiaddr } from '@multiformats/multiaddr'
import type { Multiaddr } from '@multiformats/multiaddr'

export interface WebSocketUpgrade {
  request: IncomingMessage
  socket: Duplex
  /** The bytes that arrived after the request's headers. */
  head: Buffer
  /** Whether the client runs on this machine. Its address alone does not show that behind a proxy. */
  isLocal: boolean
}

/** The class of the WebSocket listener has this public method, which `Listener` omits. */
type WebSocketListener = Listener & {
  onUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void
}

const endpointOf = (address: Multiaddr): string =>
  address
    .getComponents()
    .slice(0, 2)
    .map(({ value }) => value)
    .join(' ')

export class SharedPort {
  #listener: WebSocketListener | null = null
  readonly #sockets = new Set<Duplex>()
  readonly #localEndpoints = new Set<string>()

  /** The WebSocket transport whose listener receives the upgrades. */
  readonly transport: ReturnType<typeof webSockets> = components => {
    const transport = webSockets()(components)
    const createListener = transport.createListener.bind(transport)
    transport.createListener = options => this.#adopt(createListener(options) as WebSocketListener)
    return transport
  }

  /** Completes the WebSocket handshake, or closes the socket if the node is not running. */
  accept({ request, socket, head, isLocal }: WebSocketUpgrade): void {
    const { remoteAddress, remotePort } = request.socket
    if (this.#listener === null || remoteAddress === undefined) return void socket.destroy()
    const host = remoteAddress.replace(/%.*/, '')
    const endpoint = endpointOf(multiaddr(`/${isIPv6(host) ? 'ip6' : 'ip4'}/${host}/tcp/${remotePort}`))
    if (isLocal) this.#localEndpoints.add(endpoint)
    this.#sockets.add(socket)
    socket.once('close', () => {
      this.#sockets.delete(socket)
      this.#localEndpoints.delete(endpoint)
    })
    this.#listener.onUpgrade(request, socket, head)
  }

  /** Whether this connection was accepted from a client on this machine. */
  isLocal(connection: Connection): boolean {
    return this.#localEndpoints.has(endpointOf(connection.remoteAddr))
  }

  #adopt(listener: WebSocketListener): Listener {
    // The listener waits for all its WebSockets when it closes, but ends only those from its own port.
    const close = listener.close.bind(listener)
    listener.close = () => {
      this.#listener = null
      for (const socket of this.#sockets) socket.destroy()
      return close()
    }
    return (this.#listener = listener)
  }
}
