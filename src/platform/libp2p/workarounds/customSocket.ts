/**
 * Lets the caller open the WebSocket of a dial. libp2p's transport always uses the global class, without options,
 * but a joining server must send a password and limit how long a closing socket waits.
 */
import { ConnectionFailedError } from '@libp2p/interface'
import type { Transport } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { multiaddrToUri } from '@multiformats/multiaddr-to-uri'

interface Socket {
  binaryType: string
  addEventListener(type: 'open' | 'error', listener: () => void): void
  close(): void
}

/** Creates an object with the interface of the standard `WebSocket`. */
export type OpenSocket = (url: string) => Socket

/** Wraps a WebSocket transport so that it dials with `openSocket`. */
export function withCustomSocket<Components>(
  create: (components: Components) => Transport,
  openSocket: OpenSocket
): (components: Components) => Transport {
  return components =>
    Object.assign(create(components), {
      _connect: (address: Multiaddr, { signal }: { signal?: AbortSignal }) => connect(openSocket, address, signal)
    })
}

/** Stands in for the transport's own method. Like that, it closes the socket of a dial that fails or is aborted. */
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
