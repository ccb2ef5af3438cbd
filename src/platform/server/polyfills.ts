/**
 * Polyfills the APIs that libp2p needs and Node 20 lacks. Import this file before any libp2p
 * module. It has no effect on Node 22 and later.
 */
import { WebSocket } from 'ws'
import '../withResolvers'

const platform: { WebSocket?: unknown } = globalThis
// Unlike the standard class, `ws` throws an error event that has no listener. libp2p has none after
// it has abandoned a dial, so a connection that is refused later would end the process.
platform.WebSocket ??= new Proxy(WebSocket, {
  construct: (Socket, [url]: [string]) => new Socket(url).on('error', () => undefined)
})
