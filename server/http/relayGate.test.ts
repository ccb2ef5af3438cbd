import { createServer as createHttp } from 'node:http'
import type { Server as HttpServer } from 'node:http'
import { connect } from 'node:net'
import type { AddressInfo, Server, Socket } from 'node:net'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { RELAY_LIMITS, RelayGate } from './relayGate.ts'
import type { AcceptWebSocket, RelayLimits } from './relayGate.ts'

const cleanups: (() => void)[] = []
afterEach(() => cleanups.splice(0).forEach(close => close()))

const listen = (server: Server | HttpServer): Promise<number> =>
  new Promise(resolve => server.listen(0, '127.0.0.1', () => resolve((server.address() as AddressInfo).port)))

/** A fake relay that completes the handshake, records the request and then echoes all data. */
function echoListener() {
  const requests = []
  const sockets = new Set()
  const accept = ({ request, socket, head }) => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
    requests.push(request)
    socket.write('HTTP/1.1 101 Switching Protocols\r\n\r\n')
    socket.write(head)
    socket.pipe(socket)
  }
  return { accept, requests, sockets }
}

async function startGate(
  accept: AcceptWebSocket | null,
  limits: Partial<RelayLimits> = {}
): Promise<{ gate: RelayGate; port: number }> {
  const gate = new RelayGate(() => accept, { ...RELAY_LIMITS, ...limits })
  const front = createHttp()
  front.on('upgrade', (request, socket, head) => gate.upgrade(request, socket, head))
  cleanups.push(() => {
    gate.close()
    front.close()
  })
  return { gate, port: await listen(front) }
}

const upgrade = (path: string, extra = ''): string =>
  `GET ${path} HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: k3y\r\n\r\n${extra}`

class Client {
  text = ''
  closed = false
  readonly socket: Socket

  constructor(port: number, first: string) {
    this.socket = connect(port, '127.0.0.1', () => this.socket.write(first))
    this.socket.on('data', chunk => (this.text += chunk.toString('latin1')))
    this.socket.on('error', () => undefined)
    this.socket.on('close', () => (this.closed = true))
    cleanups.push(() => this.socket.destroy())
  }
  async receives(text: string): Promise<void> {
    await vi.waitFor(() => expect(this.text).toContain(text), scaledTimeout(5000))
  }
  async closes(): Promise<void> {
    await vi.waitFor(() => expect(this.closed).toBe(true), scaledTimeout(5000))
  }
}

describe('RelayGate', () => {
  it('reports a browser only while a socket with an Origin header is open', async () => {
    const { gate, port } = await startGate(echoListener().accept)
    await new Client(port, upgrade('/')).receives('101 Switching')
    expect(gate.hasBrowser).toBe(false)
    const page = new Client(port, upgrade('/').replace('Host: x', 'Host: x\r\nOrigin: http://x'))
    await page.receives('101 Switching')
    expect(gate.hasBrowser).toBe(true)
    page.socket.destroy()
    await vi.waitFor(() => expect([gate.size, gate.hasBrowser]).toEqual([1, false]), scaledTimeout(5000))
  })

  it.each(['/', '/relay', '/relay?x=1'])(
    'forwards a WebSocket upgrade for the path %s to the libp2p listener, including the handshake',
    async path => {
      const listener = echoListener()
      const { gate, port } = await startGate(listener.accept)
      const client = new Client(port, upgrade(path, 'early'))
      await client.receives('101 Switching')
      await client.receives('early')
      client.socket.write('later')
      await client.receives('later')
      expect(listener.requests[0].headers['sec-websocket-key']).toBe('k3y')
      expect(gate.size).toBe(1)
      client.socket.end()
      await vi.waitFor(() => expect([gate.size, listener.sockets.size]).toEqual([0, 0]), scaledTimeout(5000))
    }
  )

  it.each([
    ['another path', upgrade('/elsewhere'), '404'],
    ['another protocol', upgrade('/').replace('websocket', 'h2c'), '400'],
    ['another method', upgrade('/').replace('GET', 'POST'), '400']
  ])('rejects an upgrade request that uses %s', async (_, head, status) => {
    const { port } = await startGate(echoListener().accept)
    const client = new Client(port, head)
    await client.receives(`HTTP/1.1 ${status}`)
    await client.closes()
  })

  it('returns 503 before the relay has started', async () => {
    const early = new Client((await startGate(null)).port, upgrade('/'))
    await early.receives('HTTP/1.1 503')
  })

  it('enforces the per-address and total socket limits, and frees capacity when a socket closes (S10)', async () => {
    const listener = echoListener()
    const { port } = await startGate(listener.accept, { maxSocketsPerAddress: 2 })
    const [first, second] = [new Client(port, upgrade('/')), new Client(port, upgrade('/'))]
    await Promise.all([first.receives('101'), second.receives('101')])
    await new Client(port, upgrade('/')).receives('HTTP/1.1 429')
    first.socket.destroy()
    await vi.waitFor(() => expect(listener.sockets.size).toBe(1), scaledTimeout(5000))
    await new Client(port, upgrade('/')).receives('101')

    const small = await startGate(listener.accept, { maxSockets: 1 })
    await new Client(small.port, upgrade('/')).receives('101')
    await new Client(small.port, upgrade('/')).receives('HTTP/1.1 503')
  })

  it('throttles a client to the rate limit without dropping data', async () => {
    const listener = echoListener()
    const { port } = await startGate(listener.accept, { bytesPerSecond: 200_000, burstBytes: 10_000 })
    const client = new Client(port, upgrade('/'))
    await client.receives('101')
    const started = performance.now()
    const before = client.text.length
    const bytes = 80_000
    client.socket.write('x'.repeat(bytes))
    await vi.waitFor(() => expect(client.text.length - before).toBeGreaterThanOrEqual(bytes), scaledTimeout(5000))
    client.socket.write('end')
    await client.receives('end')
    // The last write gets through only after all bytes beyond the burst allowance have been
    // throttled.
    expect(performance.now() - started).toBeGreaterThan(((bytes - 10_000) / 200_000) * 1000 * 0.8)
  })

  it('closes an idle socket, and closes all sockets on shutdown', { tags: 'slow' }, async () => {
    const listener = echoListener()
    const silent = new Client((await startGate(listener.accept, { idleTimeoutMs: 1_000 })).port, upgrade('/'))
    await silent.receives('101')
    await silent.closes()
    const { gate, port } = await startGate(listener.accept)
    const client = new Client(port, upgrade('/'))
    await client.receives('101')
    gate.close()
    await client.closes()
    await new Client(port, upgrade('/')).receives('HTTP/1.1 503')
    await vi.waitFor(() => expect(listener.sockets.size).toBe(0), scaledTimeout(5000))
  })

  it('closes the client socket when the relay drops the connection', async () => {
    const listener = echoListener()
    const { gate, port } = await startGate(listener.accept)
    const client = new Client(port, upgrade('/'))
    await client.receives('101')
    for (const socket of listener.sockets) socket.destroy()
    await client.closes()
    await vi.waitFor(() => expect(gate.size).toBe(0), scaledTimeout(5000))
  })
})
