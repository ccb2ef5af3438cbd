import { expect, it } from 'vitest'
import { findFreePort } from './freePort'

/** From version 22, Node has its own class, which the polyfill leaves in place. */
const HAS_OWN_WEBSOCKET = 'WebSocket' in globalThis

it.skipIf(HAS_OWN_WEBSOCKET)(
  'reports a refused WebSocket that has no error listener as closed, instead of throwing',
  async () => {
    await import('./polyfills')
    const socket = new WebSocket(`ws://127.0.0.1:${await findFreePort()}`)
    await expect.poll(() => socket.readyState, { timeout: 5000 }).toBe(WebSocket.CLOSED)
  }
)

it.runIf(HAS_OWN_WEBSOCKET)('keeps the WebSocket class of a Node that has one', async () => {
  const ownClass = WebSocket
  await import('./polyfills')
  expect(WebSocket).toBe(ownClass)
})
