import { WebSocket } from 'ws'
import type { OpenSocket } from '../libp2p/workarounds/customSocket.ts'

/** How long a closing socket waits for the server's answer. It keeps the process alive meanwhile. */
const CLOSE_TIMEOUT_MS = 1000

/** Opens a WebSocket that ends soon after it is closed. The built-in class waits for a dead server indefinitely. */
export function openSocket(url: string, headers: object = {}): ReturnType<OpenSocket> {
  const options = { closeTimeout: CLOSE_TIMEOUT_MS, headers } as WebSocket.ClientOptions
  // Unlike the standard class, `ws` throws an error event that has no listener.
  return new WebSocket(url, options).on('error', () => undefined)
}
