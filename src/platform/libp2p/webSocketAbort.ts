/**
 * Closes the WebSocket of a dialled connection that has been aborted. libp2p's transport asks for the
 * close code 1006, which no WebSocket may send, and ignores the exception. Both ends would then hold
 * the socket until it timed out.
 */
import type { MultiaddrConnection, Transport, Upgrader } from '@libp2p/interface'

/** The close code that stands for a connection that ended without a closing handshake. */
export const ABNORMAL_CLOSURE = 1006

/** The class of a WebSocket connection has these public methods, which the interface omits. */
type WebSocketConnection = MultiaddrConnection & { sendReset(): void; sendClose(): Promise<void> }

/** Wraps a WebSocket transport so that an abort closes the socket with a valid code. */
export function closingOnAbort<Components>(
  create: (components: Components) => Transport
): (components: Components) => Transport {
  return components => {
    const transport = create(components)
    const dial = transport.dial.bind(transport)
    transport.dial = (address, options) => dial(address, { ...options, upgrader: resetAsClose(options.upgrader) })
    return transport
  }
}

const resetAsClose = (upgrader: Upgrader): Upgrader =>
  Object.assign(Object.create(upgrader) as Upgrader, {
    upgradeOutbound: ((connection, options) => {
      const socket = connection as WebSocketConnection
      socket.sendReset = () => void socket.sendClose().catch(() => undefined)
      return upgrader.upgradeOutbound(connection, options)
    }) satisfies Upgrader['upgradeOutbound']
  })
