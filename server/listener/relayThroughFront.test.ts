/**
 * Tests the real relay behind the real front server, as a tab uses it with the address from
 * /api/bootstrap.
 */
import { once } from 'node:events'
import { connect } from 'node:net'
import { afterEach, expect, it, vi } from 'vitest'
import { relaysSeenFrom } from '#shared/serverUrl'
import type { Network, NetworkHandlers } from '#node/ports'
import { findFreePort } from '#platform/server/freePort'
import { createRelayNetwork } from '#platform/server/relayNode'
import { createTabNetwork } from '#platform/libp2p/tabNode'
import { relayMultiaddr } from '../http/requestAddress.ts'
import { FrontServer } from './frontServer.ts'
import { RelayGate } from '../http/relayGate.ts'

const NETWORK_ID = 'through-the-front'
/** Allows two libp2p nodes to finish their handshakes on two busy cores. */
const CONNECT_TIMEOUT_MS = 20_000

const cleanups: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const close of cleanups.splice(0).reverse()) await close()
})

const randomSecretKey = (): Uint8Array => crypto.getRandomValues(new Uint8Array(32))
const handlers: NetworkHandlers = {
  onGossip: async () => 'accept',
  onRequest: async (_, bytes) => bytes,
  onLinks: () => undefined
}

async function started(network: Network): Promise<Network> {
  await network.start(handlers)
  cleanups.push(() => network.stop())
  return network
}

async function startRelay() {
  const relay = await createRelayNetwork({
    secretKey: randomSecretKey(),
    networkId: NETWORK_ID,
    listenPort: 0,
    announce: []
  })
  const gate = new RelayGate(() => relay.accept)
  const front = new FrontServer({ files: new Map(), gate, handler: async () => false })
  const port = await front.listen('127.0.0.1', 0)
  cleanups.push(() => front.close())
  await started(relay.network)
  const address = relayMultiaddr({ host: '127.0.0.1', port, secure: false }, relay.network.peerId)
  return { relay, gate, port, address }
}

it.each(['/', '/my%20class/räume/'])('lets two tabs reach each other through a relay at %s', async path => {
  const { gate, port, address: advertised } = await startRelay()
  const address = relaysSeenFrom(new URL(`http://127.0.0.1:${port}${path}`), [advertised])[0]!
  const tab = (): Promise<Network> =>
    createTabNetwork({
      secretKey: randomSecretKey(),
      networkId: NETWORK_ID,
      relays: [address],
      webrtc: null,
      rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
    })
  const [a, b] = [await started(await tab()), await started(await tab())]
  await vi.waitFor(() => expect(a.links().map(link => link.peerId)).toContain(b.peerId), {
    timeout: CONNECT_TIMEOUT_MS,
    interval: 100
  })
  expect(gate.size).toBe(2)
  const answer = await a.request(b.peerId, Uint8Array.of(1, 2, 3), 5_000)
  expect(answer).toEqual(Uint8Array.of(1, 2, 3))
})

it('closes only the socket that sends a malformed WebSocket frame', async () => {
  const { gate, port } = await startRelay()
  const socket = connect(port, '127.0.0.1').on('error', () => undefined)
  const headers = ['Connection: Upgrade', 'Upgrade: websocket', 'Sec-WebSocket-Version: 13']
  socket.write(
    ['GET / HTTP/1.1', 'Host: x', ...headers, `Sec-WebSocket-Key: ${btoa('k'.repeat(16))}`, '\r\n'].join('\r\n')
  )
  expect(String(await once(socket, 'data'))).toContain('101')
  // A client must mask its frames.
  socket.write(Uint8Array.of(0x82, 0x01, 0x00))
  await vi.waitFor(() => expect(gate.size).toBe(0), CONNECT_TIMEOUT_MS)
})

it('does not send tabs to a host that an unknown server announces but does not connect from', async () => {
  const { relay } = await startRelay()
  const join = async (host: string) => {
    const listenPort = await findFreePort()
    const init = { secretKey: randomSecretKey(), networkId: NETWORK_ID, listenPort, relays: [relay.localAddress] }
    const server = await started(
      (await createRelayNetwork({ ...init, announce: [`/ip4/${host}/tcp/${listenPort}/ws`] })).network
    )
    await vi.waitFor(
      () => expect(relay.network.links().map(link => link.peerId)).toContain(server.peerId),
      CONNECT_TIMEOUT_MS
    )
    return `/ip4/${host}/tcp/${listenPort}/ws/p2p/${server.peerId}`
  }
  await join('127.0.0.2')
  const honest = await join('127.0.0.1')
  const rtc = () => ({ dataPath: 'none' as const, peerConnectionsMade: 0 })
  const init = { secretKey: randomSecretKey(), networkId: NETWORK_ID, relays: [relay.localAddress], webrtc: null, rtc }
  const tab = await started(await createTabNetwork(init))
  await vi.waitFor(() => expect(tab.info().relays.length).toBeGreaterThan(1), CONNECT_TIMEOUT_MS)
  expect(tab.info().relays.map(({ address }) => address)).toEqual([relay.localAddress, honest])
})
