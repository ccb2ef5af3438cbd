/** @module-tag slow */
import { describe, expect, it, vi } from 'vitest'
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys'
import type { Delivery, LinkTransport, Network, NetworkHandlers, Verdict } from '#node/ports'
import { RequestError } from '#node/ports'
import { TabNetwork } from '../browser/tabNetwork.ts'
import { networkContract } from '../contract/networkContract.ts'
import { createRelayNetwork } from '../server/relayNode.ts'
import { peerIdOfPublicKey } from '#node/peerIds'
import { createTabNetwork } from '../libp2p/tabNode.ts'
import { CompositeNetwork } from './compositeNetwork.ts'

let rooms = 0
let relays: Network[] = []

/**
 * Runs the shared `Network` contract tests on tabs that have both the tab-to-tab and the libp2p
 * adapter. Their relay is not under test.
 */
networkContract('the composite of tab-to-tab and libp2p', {
  create: async count => {
    const networkId = `composite-${process.pid}-${++rooms}`
    const relay = await createRelayNetwork({
      secretKey: crypto.getRandomValues(new Uint8Array(32)),
      networkId,
      listenPort: 0,
      announce: []
    })
    await relay.network.start({
      onGossip: async () => 'ignore',
      onRequest: () => Promise.reject(new Error('only a relay')),
      onLinks: () => undefined
    })
    relays.push(relay.network)
    return Promise.all(Array.from({ length: count }, () => compositeOf(networkId, relay.localAddress)))
  },
  createLine: null,
  dispose: async () => {
    await Promise.all(relays.map(relay => relay.stop()))
    relays = []
  },
  maxRequestBytes: 64 * 1024
})

async function compositeOf(networkId: string, relay: string): Promise<Network> {
  const secretKey = crypto.getRandomValues(new Uint8Array(32))
  const { publicKey } = await generateKeyPairFromSeed('Ed25519', secretKey)
  const rtc = () => ({ dataPath: 'none' as const, peerConnectionsMade: 0 })
  const libp2p = await createTabNetwork({ secretKey, networkId, relays: [relay], webrtc: null, rtc })
  return new CompositeNetwork([new TabNetwork(peerIdOfPublicKey(publicKey.raw), networkId), libp2p])
}

/** An adapter whose behaviour the test controls. */
class FakeAdapter implements Network {
  readonly transport: LinkTransport
  readonly answer: () => Promise<Uint8Array>
  readonly peerId = 'me'
  handlers: NetworkHandlers | null = null
  requestedPeers: string[] = []
  published = 0
  delivery: Delivery = { sent: [], failed: [] }
  failsToStart = false

  constructor(transport: LinkTransport, answer: () => Promise<Uint8Array>) {
    this.transport = transport
    this.answer = answer
  }

  async start(handlers: NetworkHandlers): Promise<void> {
    if (this.failsToStart) throw new Error(`no ${this.transport}`)
    this.handlers = handlers
  }
  async publish(): Promise<Delivery> {
    this.published++
    return this.delivery
  }
  request(peer: string): Promise<Uint8Array> {
    this.requestedPeers.push(peer)
    return this.answer()
  }
  links() {
    return [{ peerId: 'friend', transport: this.transport, since: 1 }]
  }
  info() {
    return { addresses: [this.transport], relays: [], peerConnectionsMade: 1, dataPath: 'none' as const }
  }
  cut(): void {}
  penalise(): void {}
  async stop(): Promise<void> {}
}

const defaultHandlers: NetworkHandlers = {
  onGossip: async () => 'accept',
  onRequest: async (_from, bytes) => bytes,
  onLinks: () => undefined
}
const fails = (code: RequestError['code']) => () => Promise.reject(new RequestError(code, code))

describe('CompositeNetwork', () => {
  it('passes a feed to and from the adapters that have feeds, even before it starts', async () => {
    const feeds = { follow: vi.fn(), broadcast: vi.fn() }
    const libp2p = Object.assign(new FakeAdapter('websocket', fails('refused')), feeds)
    const composite = new CompositeNetwork([new FakeAdapter('tab', fails('refused')), libp2p])
    composite.follow('blocks')
    composite.broadcast('headers', () => Uint8Array.of(1))
    await composite.start({ ...defaultHandlers, onFeed: async () => 'reject' })
    expect(feeds.follow.mock.calls).toEqual([['blocks']])
    expect(feeds.broadcast.mock.calls.map(([feed, encode]) => [feed, encode()])).toEqual([
      ['headers', Uint8Array.of(1)]
    ])
    expect(await libp2p.handlers!.onFeed!('friend', Uint8Array.of(2))).toBe('reject')
  })

  it('validates a message only once when two adapters deliver it, but validates a deliberate resend again (R7)', async () => {
    const [a, b] = [new FakeAdapter('tab', fails('refused')), new FakeAdapter('webrtc', fails('refused'))]
    const verdicts: Verdict[] = ['ignore', 'accept']
    let validations = 0
    const composite = new CompositeNetwork([a, b])
    await composite.start({ ...defaultHandlers, onGossip: async () => verdicts[validations++]! })
    const deliver = (network: FakeAdapter) => network.handlers!.onGossip('friend', 'vote', Uint8Array.of(1, 2, 3))
    expect([await deliver(a), await deliver(b), validations]).toEqual(['ignore', 'ignore', 1])
    expect([await deliver(b), await deliver(a), validations]).toEqual(['accept', 'accept', 2])
  })

  it('delivers identical bytes twice when they arrive on two different topics', async () => {
    const adapter = new FakeAdapter('tab', fails('refused'))
    const topics: string[] = []
    await new CompositeNetwork([adapter, new FakeAdapter('webrtc', fails('refused'))]).start({
      ...defaultHandlers,
      onGossip: async (_from, topic) => (topics.push(topic), 'accept')
    })
    await adapter.handlers!.onGossip('friend', 'vote', Uint8Array.of(1))
    await adapter.handlers!.onGossip('friend', 'tx', Uint8Array.of(1))
    expect(topics).toEqual(['vote', 'tx'])
  })

  it('sends a request over the best link first, and falls back to another link if the peer is unreachable but not if it refuses', async () => {
    const relayed = new FakeAdapter('relayed', async () => Uint8Array.of(7))
    const direct = new FakeAdapter('webrtc', fails('unreachable'))
    const both = new CompositeNetwork([relayed, direct])
    await both.start(defaultHandlers)
    expect(await both.request('friend', Uint8Array.of(1), 1000)).toEqual(Uint8Array.of(7))
    expect([direct.requestedPeers.length, relayed.requestedPeers.length]).toEqual([1, 1])
    const rejecting = new CompositeNetwork([relayed, new FakeAdapter('tab', fails('refused'))])
    await rejecting.start(defaultHandlers)
    await expect(rejecting.request('friend', Uint8Array.of(1), 1000)).rejects.toMatchObject({ code: 'refused' })
    await expect(rejecting.request('stranger', Uint8Array.of(1), 1000)).rejects.toMatchObject({ code: 'unreachable' })
    expect(relayed.requestedPeers.length).toBe(1)
  })

  it('reports a published message as sent to a peer if any adapter reached that peer, and lists each peer once', async () => {
    const [tab, direct] = [new FakeAdapter('tab', fails('refused')), new FakeAdapter('webrtc', fails('refused'))]
    tab.delivery = { sent: ['near'], failed: ['both'] }
    direct.delivery = { sent: ['both', 'near'], failed: ['far'] }
    const composite = new CompositeNetwork([tab, direct])
    await composite.start(defaultHandlers)
    expect(await composite.publish('announce', Uint8Array.of(1))).toEqual({ sent: ['near', 'both'], failed: ['far'] })
  })

  it('continues with the adapters that start, and fails if none does', async () => {
    const [tab, broken] = [new FakeAdapter('tab', fails('refused')), new FakeAdapter('webrtc', fails('refused'))]
    broken.failsToStart = true
    const reasons: unknown[] = []
    const composite = new CompositeNetwork([broken, tab], reason => reasons.push(reason))
    await composite.start(defaultHandlers)
    expect(reasons).toEqual([new Error('no webrtc')])
    await composite.publish('tx', Uint8Array.of(1))
    expect([tab.published, broken.published]).toEqual([1, 0])
    expect(composite.links().map(({ transport }) => transport)).toEqual(['tab'])
    tab.failsToStart = true
    await expect(new CompositeNetwork([broken, tab]).start(defaultHandlers)).rejects.toThrow('no webrtc')
  })
})
