/** @module-tag slow */
/** Fills a relay to its stated limit with real WebSockets, through the public port. */
import { circuitRelayTransport } from '@libp2p/circuit-relay-v2'
import { identify } from '@libp2p/identify'
import { noise } from '@libp2p/noise'
import { ping } from '@libp2p/ping'
import { webSockets } from '@libp2p/websockets'
import { yamux } from '@libp2p/yamux'
import { multiaddr } from '@multiformats/multiaddr'
import { createLibp2p } from 'libp2p'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { MAX_TABS_PER_RELAY } from '#platform/libp2p/limits'
import { directoryProtocol } from '#platform/libp2p/protocols'
import { createTabNetwork } from '#platform/libp2p/tabNode'
import { createRelayNetwork } from '#platform/server/relayNode'
import { FrontServer } from '../listener/frontServer.ts'
import { RelayGate } from './relayGate.ts'
import { relayMultiaddr } from './requestAddress.ts'

const NETWORK_ID = 'capacity'
const eventually = () => ({ timeout: scaledTimeout(30_000), interval: 100 })
const randomSecretKey = () => crypto.getRandomValues(new Uint8Array(32))
const handlers = { onGossip: async () => 'accept', onRequest: async (_, bytes) => bytes, onLinks: () => undefined }

/** Holds a reservation and a place in the directory, as a tab does, but opens no other links. */
async function startVisitor(address) {
  const timeout = scaledTimeout(30_000)
  const node = await createLibp2p({
    connectionManager: { dialTimeout: timeout, addressDialTimeout: timeout },
    transports: [webSockets(), circuitRelayTransport({ reservationCompletionTimeout: timeout })],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    connectionMonitor: { enabled: false },
    services: { identify: identify({ runOnConnectionOpen: false }), ping: ping() }
  })
  // Dial first, because the circuit listener's own dial has a fixed timeout of five seconds.
  await node.dial(multiaddr(address))
  await node.components.transportManager.listen([multiaddr(`${address}/p2p-circuit`)])
  const stream = await node.dialProtocol(multiaddr(address), directoryProtocol(NETWORK_ID))
  stream.addEventListener('message', () => undefined)
  return { node }
}

async function startTab(address) {
  const rtc = () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  const tab = await createTabNetwork({
    secretKey: randomSecretKey(),
    networkId: NETWORK_ID,
    relays: [address],
    webrtc: null,
    rtc
  })
  await tab.start(handlers)
  onTestFinished(() => tab.stop())
  return tab
}

it(
  'serves the stated number of tabs, refuses one more, and frees a place when a tab leaves',
  { timeout: scaledTimeout(240_000) },
  async () => {
    const relay = await createRelayNetwork({
      secretKey: randomSecretKey(),
      networkId: NETWORK_ID,
      listenPort: 0,
      announce: []
    })
    const front = new FrontServer({
      files: new Map(),
      gate: new RelayGate(() => relay.accept),
      handler: async () => false
    })
    const port = await front.listen('127.0.0.1', 0)
    await relay.network.start(handlers)
    const visitors = []
    onTestFinished(async () => {
      await Promise.all([relay.network.stop(), front.close()])
      await Promise.all(visitors.map(({ node }) => node.stop()))
    })
    const address = relayMultiaddr({ host: '127.0.0.1', port, secure: false }, relay.network.peerId)
    while (visitors.length < MAX_TABS_PER_RELAY - 1) visitors.push(await startVisitor(address))

    const last = await startTab(address)
    await vi.waitFor(() => expect(last.info().relays[0].state).toBe('connected'), eventually())
    const extra = await startTab(address)
    await vi.waitFor(() => expect(extra.info().relays[0].error).toContain(`${MAX_TABS_PER_RELAY} nodes`), eventually())

    await visitors[0].node.stop()
    await vi.waitFor(() => expect(extra.info().relays[0].state).toBe('connected'), eventually())
  }
)
