/** A TCP proxy on loopback that delays all data and loses none. Unlike the network suites, it needs no namespaces. */
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { onTestFinished } from 'vitest'
import type { Socket, AddressInfo } from 'node:net'

/**
 * Starts a proxy that ends with the test. A new connection first waits one round trip, as for TCP's handshake.
 * @param target the server's port
 * @param delayMs how long data takes in each direction. A test may change it on the result.
 */
export async function slowProxy(
  target: number,
  delayMs: number
): Promise<{ url: string; delayMs: number; dropConnections: () => void }> {
  const sockets: Set<Socket> = new Set()
  function forward(from: Socket, to: Socket) {
    const openAt = performance.now() + 2 * proxy.delayMs
    let previous: Promise<unknown> = Promise.resolve()
    const later = (step: () => unknown) => {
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
  const { port } = listener.address() as AddressInfo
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
