/** @module-tag slow */
/** Checks how a tab returns to its server, through a proxy that can fail as networks do. */
import { createServer } from 'node:http'
import { connect } from 'node:net'
import type { AddressInfo, Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import type { NetworkHandlers } from '#node/ports'
import { createRelayNetwork } from '../server/relayNode.ts'
import { FeedClient } from './feedClient.ts'
import { createTabNetwork } from './tabNode.ts'

const eventually = { timeout: 30_000, interval: 20 }
const newKey = () => crypto.getRandomValues(new Uint8Array(32))
const handlers: NetworkHandlers = {
  onGossip: async () => 'accept',
  onRequest: async (_from, bytes) => bytes,
  onLinks: () => undefined
}

afterEach(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

async function startFollower({ isDown = false } = {}) {
  const relay = await createRelayNetwork({ secretKey: newKey(), networkId: 'redial', listenPort: 0, announce: [] })
  await relay.network.start(handlers)
  const seen = { isDown, probes: 0, dials: 0 }
  const tunnels: [Duplex, Socket][] = []
  const proxy = createServer((_, response) => {
    seen.probes++
    response.writeHead(seen.isDown ? 502 : 200).end()
  })
  proxy.on('upgrade', ({ headers }, client) => {
    seen.dials++
    if (seen.isDown) return void client.destroy()
    const server = connect(Number(relay.localAddress.split('/')[4]), '127.0.0.1')
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`)
    server.write(`GET / HTTP/1.1\r\n${lines.join('')}\r\n`)
    client.pipe(server).pipe(client)
    for (const end of [client, server]) end.on('error', () => undefined)
    tunnels.push([client, server])
  })
  await new Promise<void>(resolve => proxy.listen(0, '127.0.0.1', resolve))
  const { port } = proxy.address() as AddressInfo
  const tab = await createTabNetwork({
    secretKey: newKey(),
    networkId: 'redial',
    relays: [`/ip4/127.0.0.1/tcp/${port}/ws`],
    webrtc: null,
    rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  })
  vi.stubGlobal('location', { origin: `http://127.0.0.1:${port}` })
  tab.follow('headers')
  await tab.start(handlers)
  onTestFinished(async () => {
    for (const end of tunnels.flat()) end.destroy()
    await Promise.all([tab.stop(), relay.network.stop()])
    proxy.close().closeAllConnections()
  })
  return {
    seen,
    reachesServer: () => vi.waitFor(() => tab.request(relay.network.peerId, Uint8Array.of(1), 1000), eventually),
    /** Stops forwarding without closing anything, as a router does that has forgotten the phone. */
    silence: () => tunnels.flat().forEach(end => end.unpipe())
  }
}

it('dials the page’s server again only when it answers over HTTP', async () => {
  const { seen, reachesServer } = await startFollower({ isDown: true })
  await vi.waitFor(() => expect(seen.probes).toBeGreaterThanOrEqual(2), eventually)
  expect(seen.dials).toBe(1)
  seen.isDown = false
  await reachesServer()
  expect(seen.dials).toBe(2)
})

it('keeps a working link after a sleep, and replaces a dead one without waiting for the feed to time out', async () => {
  const feedTick = vi.spyOn(FeedClient.prototype, 'tick').mockImplementation(() => undefined)
  const nextTicks = async () => {
    feedTick.mockClear()
    await vi.waitFor(() => expect(feedTick.mock.calls.length).toBeGreaterThanOrEqual(4), eventually)
  }
  const { seen, reachesServer, silence } = await startFollower()
  await reachesServer()
  await nextTicks()
  vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true })
  onTestFinished(() => void vi.useRealTimers())

  vi.setSystemTime(Date.now() + 20_000)
  await nextTicks()
  await reachesServer()
  expect(seen.dials).toBe(1)

  silence()
  vi.setSystemTime(Date.now() + 180_000)
  await reachesServer()
  expect(seen.dials).toBe(2)
})
