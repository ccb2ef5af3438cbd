import { expect, it } from 'vitest'
import { findFreePort } from './freePort'
import './polyfills'

it('reports a refused WebSocket that has no error listener as closed, instead of throwing', async () => {
  const socket = new WebSocket(`ws://127.0.0.1:${await findFreePort()}`)
  await expect.poll(() => socket.readyState, { timeout: 5000 }).toBe(WebSocket.CLOSED)
})
