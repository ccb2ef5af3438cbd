/** @module-tag slow */
import { webSockets } from '@libp2p/websockets'
import { multiaddr } from '@multiformats/multiaddr'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Feed, Network, PeerLink, Verdict } from '#node/ports'
import { createRelayNetwork } from '../server/relayNode.ts'
import { createNode } from './createNode.ts'
import { FeedClient } from './feedClient.ts'
import { encodeFeedFrame } from './feedFrames.ts'
import { FeedServer } from './feedServer.ts'
import { FEED_SERVER_TIMEOUT_TICKS, FOLLOWER_TIMEOUT_TICKS, MAX_FEED_BACKLOG_BYTES, MAX_FOLLOWERS } from './limits.ts'
import { feedProtocol } from './protocols.ts'
import { createTabNetwork } from './tabNode.ts'

const networkId = 'feeds'
const eventually = { timeout: 20_000, interval: 20 }
const newKey = () => crypto.getRandomValues(new Uint8Array(32))
const bytesOf = (text: string) => new TextEncoder().encode(text)
const textOf = (bytes: Uint8Array) => new TextDecoder().decode(bytes)

/** A started network and what it has received. */
class TestNode {
  readonly network: Network
  readonly gossip: string[] = []
  readonly feed: string[] = []
  /** The server that sent the newest message of the feed. */
  source: string | null = null
  reported: PeerLink[] = []
  verdict: Verdict = 'accept'
  isOutOfSync = false
  address = ''

  constructor(network: Network) {
    this.network = network
  }

  get id(): string {
    return this.network.peerId
  }

  async start(): Promise<this> {
    running.push(this.network)
    await this.network.start({
      onGossip: async (_from, _topic, bytes) => (this.gossip.push(textOf(bytes)), this.verdict),
      onFeed: async (from, bytes) => ((this.source = from), this.feed.push(textOf(bytes)), this.verdict),
      onRequest: async (_from, bytes) => bytes,
      onLinks: links => void (this.reported = links),
      isOutOfSync: () => this.isOutOfSync
    })
    return this
  }

  broadcast(text: string, feed: Feed = 'blocks'): void {
    this.network.broadcast!(feed, () => bytesOf(text))
  }

  publish(text: string) {
    return this.network.publish('tx', bytesOf(text))
  }

  /** Waits until the reported links are exactly these, each with its feed or `gossip`. */
  hasLinks(...expected: [TestNode, Feed | 'gossip'][]): Promise<void> {
    return vi.waitFor(
      () =>
        expect(this.reported.map(({ peerId, feed }) => `${peerId} ${feed ?? 'gossip'}`).sort()).toEqual(
          expected.map(([{ id }, mode]) => `${id} ${mode}`).sort()
        ),
      eventually
    )
  }

  hasFeed(...texts: string[]): Promise<void> {
    return vi.waitFor(() => expect(this.feed).toEqual(texts), eventually)
  }

  /** Publishes until the other node has the message. */
  reaches(other: TestNode): Promise<void> {
    const text = `probe ${Math.random()}`
    return vi.waitFor(
      () => {
        void this.publish(text)
        expect(other.gossip).toContain(text)
      },
      { ...eventually, interval: 100 }
    )
  }
}

let running: Network[] = []
afterEach(async () => {
  await Promise.all(running.map(network => network.stop()))
  running = []
})

async function startServer({
  secretKey = newKey(),
  listenPort = 0,
  relays = [] as string[],
  maxFollowers = MAX_FOLLOWERS
} = {}): Promise<TestNode> {
  const { network, localAddress } = await createRelayNetwork({
    secretKey,
    networkId,
    listenPort,
    announce: [],
    relays,
    maxFollowers
  })
  return Object.assign(new TestNode(network), { address: localAddress }).start()
}

async function startTab(servers: TestNode[], feed: Feed | null, secretKey = newKey()): Promise<TestNode> {
  const network = await createTabNetwork({
    secretKey,
    networkId,
    relays: servers.map(({ address }) => address),
    webrtc: null,
    rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  })
  network.follow(feed)
  return new TestNode(network).start()
}

/** Returns a function that performs an extra tick of the instance that has a feed open. */
async function tickOf(prototype: { tick(): void }, isBusy: (instance: never) => boolean): Promise<() => void> {
  const tick = vi.spyOn(prototype, 'tick')
  const instance = await vi.waitUntil(() => tick.mock.contexts.find(context => isBusy(context as never)), eventually)
  tick.mockRestore()
  return () => prototype.tick.call(instance)
}
const serverTick = () => tickOf(FeedServer.prototype, (server: FeedServer) => server.links().length > 0)
const followerTick = () => tickOf(FeedClient.prototype, (client: FeedClient) => client.isFollowing)

describe('a server', () => {
  it('drops a follower that does not read, and keeps feeding the others', async () => {
    const server = await startServer()
    const node = await startTab([server], 'blocks')
    const { libp2p } = await createNode({
      secretKey: newKey(),
      networkId,
      listen: [],
      announce: [],
      transports: [webSockets()],
      gater: {},
      connectionManager: {},
      services: {}
    })
    await libp2p.start()
    onTestFinished(() => libp2p.stop())
    const stream = await libp2p.dialProtocol(multiaddr(server.address), feedProtocol(networkId))
    stream.send(encodeFeedFrame({ kind: 'subscribe', feed: 'blocks', isSource: true }))
    stream.pause()
    await vi.waitFor(() => expect(server.network.links()).toHaveLength(2), eventually)
    const block = 'x'.repeat(MAX_FEED_BACKLOG_BYTES / 8)
    for (let count = 1; count <= 16; count++) {
      server.broadcast(block)
      await vi.waitFor(() => expect(node.feed).toHaveLength(count), eventually)
    }
    expect(server.network.links().map(({ peerId }) => peerId)).toEqual([node.id])
    await vi.waitFor(() => expect(libp2p.getConnections()).toEqual([]), eventually)
  })

  it('refuses a follower when it is full, but still lets it take part in gossip', async () => {
    const server = await startServer({ maxFollowers: 1 })
    const first = await startTab([server], 'headers')
    await server.hasLinks([first, 'headers'])
    const late = await startTab([server], 'headers')
    await vi.waitFor(() => expect(late.network.info().relays[0]!.error).toContain('the server is full'), eventually)
    expect([late.network.links(), server.network.links().length]).toEqual([[], 1])
    late.network.follow!(null)
    await server.reaches(late)
    late.network.follow!('blocks')
    await late.network.request(server.id, Uint8Array.of(1), 10_000)
    await Promise.all([server.reaches(late), late.reaches(server)])
    await server.hasLinks([first, 'headers'], [late, 'gossip'])
  })

  it('keeps an idle feed open, and either end drops it when the other is silent', async () => {
    const server = await startServer()
    const node = await startTab([server], 'headers')
    const [tickServer, tickFollower] = await Promise.all([serverTick(), followerTick()])
    const since = () => server.network.links()[0]?.since
    const linkedAt = since()
    for (let tick = 0; tick < 3 * FOLLOWER_TIMEOUT_TICKS; tick++) {
      tickServer()
      tickFollower()
      await node.network.request(server.id, Uint8Array.of(1), 10_000)
    }
    expect(since()).toBe(linkedAt)

    // Nothing can arrive between the ticks of one task.
    for (let tick = 0; tick <= FOLLOWER_TIMEOUT_TICKS; tick++) tickServer()
    expect(server.network.links()).toEqual([])
    await vi.waitFor(() => expect(since()).toBeGreaterThan(linkedAt!), eventually)
    await node.hasLinks([server, 'headers'])
    for (let tick = 0; tick <= FEED_SERVER_TIMEOUT_TICKS; tick++) tickFollower()
    expect(node.network.links()).toEqual([])
    await node.reaches(server)
  })

  it.each(['blocks', null] as const)('forgets a follower whose key comes back to follow %s', async feed => {
    const server = await startServer()
    const secretKey = newKey()
    const stale = await startTab([server], 'headers', secretKey)
    await server.hasLinks([stale, 'headers'])
    const reloaded = await startTab([server], feed, secretKey)
    await vi.waitFor(() => expect(stale.network.info().relays[0]!.state).toBe('failed'), eventually)
    await stale.network.stop()
    await server.hasLinks([reloaded, feed ?? 'gossip'])
  })
})

describe('a follower', () => {
  it('keeps its peers until the server can feed it', async () => {
    const server = await startServer()
    const [node, member] = [await startTab([server], null), await startTab([server], null)]
    await node.hasLinks([server, 'gossip'], [member, 'gossip'])
    server.network.cut([node.id, member.id])
    await member.reaches(node)
    node.network.follow!('blocks')
    await member.reaches(node)
    await node.hasLinks([server, 'gossip'], [member, 'gossip'])
    server.network.cut([])
    await node.hasLinks([server, 'blocks'])
  })

  it('receives its own feed, starting with the newest message, and each message is encoded once', async () => {
    const server = await startServer()
    const unused = vi.fn(() => bytesOf('block 1'))
    server.network.broadcast!('blocks', unused)
    server.broadcast('block 2')
    const [a, b, light] = await Promise.all([
      startTab([server], 'blocks'),
      startTab([server], 'blocks'),
      startTab([server], 'headers')
    ])
    await server.hasLinks([a, 'blocks'], [b, 'blocks'], [light, 'headers'])
    const encode = vi.fn(() => bytesOf('block 3'))
    server.network.broadcast!('blocks', encode)
    server.broadcast('header 3', 'headers')
    await Promise.all([a.hasFeed('block 2', 'block 3'), b.hasFeed('block 2', 'block 3'), light.hasFeed('header 3')])
    expect([unused.mock.calls.length, encode.mock.calls.length]).toEqual([0, 1])
    expect(server.network.links().map(({ isFollower }) => isFollower)).toEqual([true, true, true])
    expect(a.network.links()).toEqual([expect.not.objectContaining({ isFollower: true })])
    expect(a.network.info()).toMatchObject({ addresses: [], relays: [{ state: 'connected' }] })
  })

  it('is linked only to the server, hears no gossip, and exchanges requests with it', async () => {
    const server = await startServer()
    const follower = await startTab([server], 'blocks')
    const [a, b] = [await startTab([server], null), await startTab([server], null)]
    await a.hasLinks([server, 'gossip'], [b, 'gossip'])
    await a.reaches(b)
    await follower.hasLinks([server, 'blocks'])
    expect(await follower.network.request(server.id, Uint8Array.of(1), 10_000)).toEqual(Uint8Array.of(1))
    expect(await server.network.request(follower.id, Uint8Array.of(2), 10_000)).toEqual(Uint8Array.of(2))
    expect(follower.gossip).toEqual([])
  })

  it('publishes through the server, which forwards only what it accepts, up to a last goodbye', async () => {
    const server = await startServer()
    const [follower, member] = [await startTab([server], 'headers'), await startTab([server], null)]
    await server.reaches(member)
    await follower.hasLinks([server, 'headers'])
    server.verdict = 'ignore'
    expect(await follower.publish('ignored')).toEqual({ sent: [server.id], failed: [] })
    await vi.waitFor(() => expect(server.gossip).toContain('ignored'), eventually)
    server.verdict = 'accept'
    void follower.publish('goodbye')
    await follower.network.stop()
    await vi.waitFor(() => expect(member.gossip).toContain('goodbye'), eventually)
    expect(member.gossip).not.toContain('ignored')
    await server.hasLinks([member, 'gossip'])
  })

  it('joins and leaves gossip repeatedly without losing what it publishes', async () => {
    const server = await startServer()
    const [node, member] = [await startTab([server], 'blocks'), await startTab([server], null)]
    await server.reaches(member)
    await node.hasLinks([server, 'blocks'])
    const sent: string[] = []
    const publish = (): void => void node.publish(`tx ${sent.push(`tx ${sent.length + 1}`)}`)
    const publisher = setInterval(publish, 10)
    onTestFinished(() => clearInterval(publisher))
    for (const turn of [1, 2]) {
      node.network.follow!(null)
      publish()
      await node.hasLinks([server, 'gossip'], [member, 'gossip'])
      await member.reaches(node)
      // A request over the relayed link shows that the node has a reservation again.
      expect(await member.network.request(node.id, Uint8Array.of(turn), 10_000)).toEqual(Uint8Array.of(turn))
      node.network.follow!('blocks')
      publish()
      await Promise.all([server.hasLinks([node, 'blocks'], [member, 'gossip']), member.hasLinks([server, 'gossip'])])
      server.broadcast(`block ${turn}`)
      await vi.waitFor(() => expect(node.feed).toContain(`block ${turn}`), eventually)
      await vi.waitFor(
        async () => {
          const text = `vote ${Math.random()}`
          await server.publish(text)
          await vi.waitFor(() => expect(member.gossip).toContain(text), eventually)
          await node.network.request(server.id, Uint8Array.of(0), 10_000)
          expect(node.gossip).not.toContain(text)
        },
        { ...eventually, interval: 200 }
      )
    }
    clearInterval(publisher)
    await vi.waitFor(() => expect(sent.filter(text => !member.gossip.includes(text))).toEqual([]), eventually)
  })

  it('ends in the mode that it asked for last, however quickly it changes its mind', async () => {
    const server = await startServer()
    const [node, member] = [await startTab([server], 'headers'), await startTab([server], null)]
    for (const last of [null, 'blocks', null] as const) {
      for (let step = 0; step < 12; step++) {
        node.network.follow!(([null, 'headers', 'blocks'] as const)[step % 3]!)
        await new Promise(resolve => setTimeout(resolve, 2 * step))
      }
      node.network.follow!(last)
      await server.hasLinks([node, last ?? 'gossip'], [member, 'gossip'])
      await node.reaches(member)
      if (last === null)
        await Promise.all([member.reaches(node), member.hasLinks([server, 'gossip'], [node, 'gossip'])])
      else await node.hasLinks([server, last])
    }
  })

  it('receives nothing of its previous feed after it has changed to another', async () => {
    const server = await startServer()
    const node = await startTab([server], 'headers')
    await server.hasLinks([node, 'headers'])
    server.broadcast('block 1')
    server.broadcast('header 1', 'headers')
    node.network.follow!('blocks')
    await node.hasFeed('block 1')
    await server.hasLinks([node, 'blocks'])
  })

  it.each(['server', 'follower'])(
    'loses all traffic while the %s cuts the link, and then gets the newest message',
    async side => {
      const server = await startServer()
      const [node, witness] = [await startTab([server], 'blocks'), await startTab([server], 'blocks')]
      await server.hasLinks([node, 'blocks'], [witness, 'blocks'])
      const [cutter, other] = side === 'server' ? [server, node] : [node, server]
      cutter.network.cut([other.id])
      void node.publish('lost')
      for (const text of ['block 1', 'block 2']) server.broadcast(text)
      await witness.hasFeed('block 1', 'block 2')
      await expect(node.network.request(server.id, Uint8Array.of(1), 2_000)).rejects.toThrow()
      await witness.reaches(server)
      expect([node.feed, server.gossip.includes('lost')]).toEqual([[], false])
      cutter.network.cut([])
      await node.hasFeed('block 2')
      await node.reaches(server)
    }
  )

  it('is ignored after the server has rejected many of its messages', async () => {
    const server = await startServer()
    const node = await startTab([server], 'blocks')
    await node.hasLinks([server, 'blocks'])
    server.verdict = 'reject'
    // Within one millisecond no penalty decays, so the score passes exactly through the threshold.
    const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now())
    for (let count = 0; count < 12; count++) void node.publish('forged')
    await vi
      .waitFor(() => expect(server.gossip.length).toBeGreaterThanOrEqual(8), eventually)
      .finally(() => clock.mockRestore())
    await vi.waitFor(
      () => expect(node.network.request(server.id, Uint8Array.of(1), 5_000)).rejects.toThrow(),
      eventually
    )
    void node.publish('ignored')
    await node.network.stop()
    expect(server.gossip).not.toContain('ignored')
  })

  it('learns of a second server, and fails over when its source falls behind or stops', async () => {
    const first = await startServer()
    const second = await startServer({ relays: [first.address] })
    second.network.follow!('blocks')
    const node = await startTab([first], 'blocks')
    await node.hasLinks([first, 'blocks'], [second, 'blocks'])
    await first.hasLinks([node, 'blocks'], [second, 'gossip'])
    for (const server of [first, second]) server.broadcast('block 1')
    await node.hasFeed('block 1')
    expect(node.source).toBe(first.id)

    first.isOutOfSync = true
    second.broadcast('block 2')
    await node.hasFeed('block 1', 'block 2')
    first.isOutOfSync = false
    first.broadcast('block 3')
    await second.network.stop()
    await node.hasFeed('block 1', 'block 2', 'block 3')
    await node.reaches(first)
  })

  it('returns to a restarted server', async () => {
    const secretKey = newKey()
    const first = await startServer({ secretKey })
    const node = await startTab([first], 'headers')
    await node.hasLinks([first, 'headers'])
    await first.network.stop()
    await node.hasLinks()
    const second = await startServer({ secretKey, listenPort: Number(first.address.split('/')[4]) })
    second.broadcast('header 9', 'headers')
    await node.hasFeed('header 9')
  })
})
