/**
 * Closes the WebSocket of a dial or a connection that has been aborted. libp2p's transport abandons
 * the socket of an aborted dial. For a connection it asks for the close code 1006, which no WebSocket
 * may send, and ignores the exception. Both ends would then hold the socket until it timed out.
 * Browsers open one WebSocket per server at a time (RFC 6455, section 4.1), so an abandoned one would
 * also hold up every later dial.
 */
import { ConnectionFailedError } from '@libp2p/interface'
import type { MultiaddrConnection, Transport, Upgrader } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { multiaddrToUri } from '@multiformats/multiaddr-to-uri'

interface Socket {
  binaryType: string
  addEventListener(type: 'open' | 'error', listener: () => void): void
  close(): void
}

/** Creates an object with the interface of the standard `WebSocket`. */
export type OpenSocket = (url: string) => Socket

/** The close code that stands for a connection that ended without a closing handshake. */
export const ABNORMAL_CLOSURE = 1006

/** The class of a WebSocket connection has these public methods, which the interface omits. */
type WebSocketConnection = MultiaddrConnection & { sendReset(): void; sendClose(): Promise<void> }

/** Wraps a WebSocket transport so that an abort closes the socket with a valid code. */
export function closingOnAbort<Components>(
  create: (components: Components) => Transport,
  openSocket: OpenSocket = url => new WebSocket(url)
): (components: Components) => Transport {
  return components => {
    const transport = create(components)
    Object.assign(transport, {
      _connect: (address: Multiaddr, { signal }: { signal?: AbortSignal }) => connect(openSocket, address, signal)
    })
    const dial = transport.dial.bind(transport)
    transport.dial = (address, options) => dial(address, { ...options, upgrader: resetAsClose(options.upgrader) })
    return transport
  }
}

/** Stands in for the transport's own method, which gives no access to the socket before it is open. */
async function connect(openSocket: OpenSocket, address: Multiaddr, signal: AbortSignal | undefined): Promise<Socket> {
  signal?.throwIfAborted()
  const url = multiaddrToUri(address)
  const socket = openSocket(url)
  socket.binaryType = 'arraybuffer'
  let giveUp = (): void => undefined
  try {
    await new Promise<void>((resolve, reject) => {
      giveUp = () => reject(new ConnectionFailedError(`Could not connect to ${url}`))
      socket.addEventListener('open', () => resolve())
      socket.addEventListener('error', giveUp)
      signal?.addEventListener('abort', giveUp)
    })
    return socket
  } catch (error) {
    socket.close()
    throw error
  } finally {
    signal?.removeEventListener('abort', giveUp)
  }
}

/**
 * Returns an upgrader that overwrites `sendReset` on each outbound connection, so that an abort closes the socket
 * normally. It inherits everything else from the given upgrader, which stays unchanged.
 */
const resetAsClose = (upgrader: Upgrader): Upgrader =>
  Object.assign(Object.create(upgrader) as Upgrader, {
    upgradeOutbound: ((connection, options) => {
      const socket = connection as WebSocketConnection
      socket.sendReset = () => void socket.sendClose().catch(() => undefined)
      return upgrader.upgradeOutbound(connection, options)
    }) satisfies Upgrader['upgradeOutbound']
  })
