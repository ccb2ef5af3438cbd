/** @module-tag slow */
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { Network, NetworkHandlers } from '#node/ports'
import { networkContract } from '../contract/networkContract.ts'
import { createRelayNetwork } from '../server/relayNode.ts'
import type { RelayNode } from '../server/relayNode.ts'
import { MAX_GOSSIP_BYTES, MAX_INBOUND_REQUESTS_PER_PEER, MAX_REQUEST_BYTES } from './limits.ts'
import { createTabNetwork } from './tabNode.ts'

const NETWORK_ID = 'contract'
const noRtc = () => ({ dataPath: 'none' as const, peerConnectionsMade: 0 })
const randomSecretKey = () => crypto.getRandomValues(new Uint8Array(32))
const createRelay = (listenPort = 0, secretKey = randomSecretKey()) =>
  createRelayNetwork({ secretKey, networkId: NETWORK_ID, listenPort, announce: [] })
const createTab = (relays: string[]): Promise<Network> =>
  createTabNetwork({ secretKey: randomSecretKey(), networkId: NETWORK_ID, relays, webrtc: null, rtc: noRtc })

/**
 * Runs the shared `Network` contract tests on one relay, which is itself a peer, and on tabs
 * without WebRTC. The tabs reach the relay over WebSocket and each other over relayed links.
 */
networkContract('libp2p over WebSockets and a relay', {
  create: async count => {
    const relay = await createRelay()
    return [
      relay.network,
      ...(await Promise.all(Array.from({ length: count - 1 }, () => createTab([relay.localAddress]))))
    ]
  },
  // Two relays that are not connected to each other, and a tab that is linked to both.
  createLine: async () => {
    const [left, right] = await Promise.all([createRelay(), createRelay()])
    return [left.network, await createTab([left.localAddress, right.localAddress]), right.network]
  },
  dispose: async () => undefined,
  maxRequestBytes: MAX_REQUEST_BYTES
})

const eventually = { timeout: 20_000, interval: 20 }
const accepting: NetworkHandlers = {
  onGossip: async () => 'accept',
  onRequest: async (_from, bytes) => bytes,
  onLinks: () => undefined
}

describe('Libp2pNetwork', () => {
  let running: Network[] = []
  const start = async (network: Network, handlers: Partial<NetworkHandlers> = {}) => {
    running.push(network)
    await network.start({ ...accepting, ...handlers })
    return network
  }
  const startRelay = async (handlers: Partial<NetworkHandlers> = {}): Promise<RelayNode> => {
    const relay = await createRelay()
    await start(relay.network, handlers)
    return relay
  }
  const linked = (a: Network, b: Network) =>
    vi.waitFor(() => expect(a.links().map(({ peerId }) => peerId)).toContain(b.peerId), eventually)

  afterEach(async () => {
    await Promise.all(running.map(network => network.stop()))
    running = []
  })

  it('reports the transport of each link, the state of its relays and its own addresses', async () => {
    const relay = await startRelay()
    const [a, b] = [
      await start(await createTab([relay.localAddress])),
      await start(await createTab([relay.localAddress]))
    ]
    await Promise.all([linked(a, b), linked(b, a)])
    expect(new Map(a.links().map(({ peerId, transport }) => [peerId, transport]))).toEqual(
      new Map([
        [relay.network.peerId, 'websocket'],
        [b.peerId, 'relayed']
      ])
    )
    expect(a.info().relays).toEqual([{ address: relay.localAddress, state: 'connected', error: null }])
    expect(a.info().addresses).toEqual([`${relay.localAddress}/p2p-circuit/p2p/${a.peerId}`])
  })

  it('treats two addresses of one relay as one relay', async () => {
    const relay = await startRelay()
    const tab = await start(await createTab([relay.localAddress, relay.localAddress.replace(/\/p2p\/\w+$/, '')]))
    await vi.waitFor(() => expect(tab.info().relays.map(({ state }) => state)).toEqual(['connected']), eventually)
  })

  it('reconnects to a restarted relay and to the peers behind it', async () => {
    const secretKey = randomSecretKey()
    const first = await createRelay(0, secretKey)
    await first.network.start(accepting)
    const [a, b] = [
      await start(await createTab([first.localAddress])),
      await start(await createTab([first.localAddress]))
    ]
    await linked(a, b)
    await first.network.stop()
    await vi.waitFor(
      () => expect([...a.links(), ...b.links(), a.info().relays[0]!.state]).toEqual(['failed']),
      eventually
    )
    const second = await createRelay(first.listenPort, secretKey)
    await start(second.network)
    await Promise.all([linked(a, second.network), linked(a, b), linked(b, a)])
    await vi.waitFor(
      async () => expect(await a.request(b.peerId, Uint8Array.of(5), 5_000)).toEqual(Uint8Array.of(5)),
      eventually
    )
  })

  it('rejects requests above the per-peer limit while still serving other peers', async () => {
    const release: (() => void)[] = []
    const relay = await startRelay({
      onRequest: (_from, bytes) =>
        bytes[0] === 1 ? new Promise(resolve => release.push(() => resolve(bytes))) : Promise.resolve(bytes)
    })
    const [greedy, modest] = [
      await start(await createTab([relay.localAddress])),
      await start(await createTab([relay.localAddress]))
    ]
    await Promise.all([linked(greedy, relay.network), linked(modest, relay.network)])
    const pending = Array.from({ length: MAX_INBOUND_REQUESTS_PER_PEER }, () =>
      greedy.request(relay.network.peerId, Uint8Array.of(1), 15_000)
    )
    await vi.waitFor(() => expect(release).toHaveLength(MAX_INBOUND_REQUESTS_PER_PEER), eventually)
    await expect(greedy.request(relay.network.peerId, Uint8Array.of(1), 5_000)).rejects.toMatchObject({
      code: 'refused'
    })
    expect(await modest.request(relay.network.peerId, Uint8Array.of(2), 5_000)).toEqual(Uint8Array.of(2))
    for (const answer of release) answer()
    expect(await Promise.all(pending)).toHaveLength(MAX_INBOUND_REQUESTS_PER_PEER)
    expect(await greedy.request(relay.network.peerId, Uint8Array.of(2), 5_000)).toEqual(Uint8Array.of(2))
  })

  it('ignores gossip and requests from a repeatedly penalised peer', async () => {
    const received: string[] = []
    const relay = await startRelay({
      onGossip: async (from, _topic, bytes) => (received.push(`${from} ${bytes.join()}`), 'accept')
    })
    const adversary = await start(await createTab([relay.localAddress]))
    await linked(adversary, relay.network)
    await vi.waitFor(() => {
      void adversary.publish('tx', Uint8Array.of(1))
      expect(received).toContain(`${adversary.peerId} 1`)
    }, eventually)
    for (let count = 0; count < 12; count++) relay.network.penalise(adversary.peerId, 'a bad signature')
    await expect(adversary.request(relay.network.peerId, Uint8Array.of(1), 5_000)).rejects.toMatchObject({
      code: 'refused'
    })
    // Gossipsub reads scores once per heartbeat. After that, the peer's messages no longer reach
    // the node.
    await vi.waitFor(
      async () => {
        const before = received.length
        void adversary.publish('tx', Uint8Array.of(2))
        await adversary.request(relay.network.peerId, Uint8Array.of(1), 300).catch(() => undefined)
        expect(received.length).toBe(before)
      },
      { ...eventually, interval: 200 }
    )
  })

  it('sends one WebSocket message per published message', async () => {
    let received = 0
    const relay = await startRelay({ onGossip: async () => (received++, 'accept') })
    const tab = await start(await createTab([relay.localAddress]))
    await linked(tab, relay.network)
    await vi.waitFor(() => {
      void tab.publish('tx', Uint8Array.of(1))
      expect(received).toBeGreaterThan(0)
    }, eventually)
    const sent = vi.spyOn(WebSocket.prototype, 'send')
    const count = 100
    for (let message = 0; message < count; message++) {
      const before = received
      await tab.publish('tx', Uint8Array.of(2))
      await vi.waitFor(() => expect(received).toBeGreaterThan(before), { ...eventually, interval: 1 })
    }
    // Select the tab's socket, which is the only one with a URL.
    const sentByTab = sent.mock.contexts.filter(socket => socket.url).length
    expect(sentByTab).toBeGreaterThanOrEqual(count)
    // The upper bound leaves room for gossip heartbeats and a ping.
    expect(sentByTab).toBeLessThan(1.5 * count)
    sent.mockRestore()
  })

  it('rejects a message above the size limit', async () => {
    const { network } = await startRelay()
    expect(() => network.publish('announce', new Uint8Array(MAX_GOSSIP_BYTES + 1))).toThrow(RangeError)
  })

  it('isolates networks that share a relay', async () => {
    const relay = await startRelay()
    const stranger = await createTabNetwork({
      secretKey: randomSecretKey(),
      networkId: 'another',
      relays: [relay.localAddress],
      webrtc: null,
      rtc: noRtc
    })
    const onGossip = vi.fn(async () => 'accept' as const)
    await start(stranger, { onGossip })
    const [a, b] = [
      await start(await createTab([relay.localAddress])),
      await start(await createTab([relay.localAddress]))
    ]
    await Promise.all([linked(a, b), linked(b, a)])
    void a.publish('tx', Uint8Array.of(1))
    expect(stranger.links()).toEqual([])
    expect([...a.links(), ...b.links(), ...relay.network.links()].map(({ peerId }) => peerId)).not.toContain(
      stranger.peerId
    )
    expect(onGossip).not.toHaveBeenCalled()
  })

  it('rejects an invalid relay address', async () => {
    await expect(createTab(['not an address'])).rejects.toThrow()
  })
})
