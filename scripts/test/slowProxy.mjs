// @ts-check
/** A TCP proxy on loopback that delays all data and loses none. Unlike the network suites, it needs no namespaces. */
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { onTestFinished } from 'vitest'

/** @typedef {import('node:net').Socket} Socket */

/**
 * Starts a proxy that ends with the test. A new connection first waits one round trip, as for TCP's handshake.
 * @param {number} target the server's port
 * @param {number} delayMs how long data takes in each direction. A test may change it on the result.
 * @returns {Promise<{ url: string, delayMs: number, dropConnections: () => void }>}
 */
export async function slowProxy(target, delayMs) {
  /** @type {Set<Socket>} */
  const sockets = new Set()
  /** @param {Socket} from @param {Socket} to */
  function forward(from, to) {
    const openAt = performance.now() + 2 * proxy.delayMs
    /** @type {Promise<unknown>} */
    let previous = Promise.resolve()
    /** @param {() => unknown} step */
    const later = step => {
      const waitMs = Math.max(0, openAt - performance.now()) + proxy.delayMs
      previous = Promise.all([previous, sleep(waitMs, undefined, { ref: false })]).then(step)
    }
    sockets.add(from)
    from.on('error', () => undefined)
    from.on('data', data => later(() => to.write(data)))
    from.on('close', () => later(() => to.end()))
  }
  const listener = createServer(client => {
    const server = connect(target, '127.0.0.1')
    forward(client, server)
    forward(server, client)
  })
  await once(listener.listen(0, '127.0.0.1'), 'listening')
  const { port } = /** @type {import('node:net').AddressInfo} */ (listener.address())
  const proxy = {
    url: `http://127.0.0.1:${port}`,
    delayMs,
    dropConnections: () => {
      for (const socket of sockets) socket.destroy()
      sockets.clear()
    }
  }
  onTestFinished(() => {
    listener.close()
    proxy.dropConnections()
  })
  return proxy
}
