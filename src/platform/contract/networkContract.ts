import { afterEach, describe, expect, it, vi } from 'vitest'
import type { Delivery, Network, NetworkHandlers, PeerLink, Topic, Verdict } from '#node/ports'
import { RequestError } from '#node/ports'

/** What a `Network` adapter must provide to run the contract suite. */
export interface NetworkFixture {
  /** Creates unstarted networks for `count` peers of one room, in any connected topology. */
  create(count: number): Promise<Network[]>
  /**
   * Creates three networks linked in a line, so that a message from the first reaches the last only
   * if it is forwarded. Null if the adapter always links every peer to every other.
   */
  createLine: (() => Promise<Network[]>) | null
  /** Called after a test's networks have been stopped. */
  dispose(): Promise<void>
  /** The size of the largest request that the adapter must accept. */
  maxRequestBytes: number
}

/**
 * How long a test waits for a condition. It can be generous, because the wait ends as soon as the
 * condition holds.
 */
const WAIT_TIMEOUT_MS = 20_000
const eventually = { timeout: WAIT_TIMEOUT_MS, interval: 20 }
/**
 * The timeout of a test's requests. It is long enough for a request between processes on a busy
 * machine.
 */
const REQUEST_TIMEOUT_MS = 10_000

interface ReceivedMessage {
  from: string
  topic: Topic
  text: string
}

/** Wraps a network and records what it receives. */
class TestPeer {
  readonly network: Network
  readonly received: ReceivedMessage[] = []
  readonly linkLists: PeerLink[][] = []
  verdict: Verdict = 'accept'
  answer: (from: string, bytes: Uint8Array) => Promise<Uint8Array> = async (_from, bytes) => bytes

  constructor(network: Network) {
    this.network = network
  }

  get id(): string {
    return this.network.peerId
  }

  start(): Promise<void> {
    const handlers: NetworkHandlers = {
      onGossip: async (from, topic, bytes) => {
        this.received.push({ from, topic, text: new TextDecoder().decode(bytes) })
        return this.verdict
      },
      onRequest: (from, bytes) => this.answer(from, bytes),
      onLinks: links => this.linkLists.push(links)
    }
    return this.network.start(handlers)
  }

  texts(): string[] {
    return this.received.map(({ text }) => text)
  }

  publishText(text: string, topic: Topic = 'announce'): Promise<Delivery> {
    return this.network.publish(topic, new TextEncoder().encode(text))
  }

  isLinkedTo(other: TestPeer): boolean {
    return this.network.links().some(({ peerId }) => peerId === other.id)
  }
}

/** Registers the contract tests that every `Network` adapter must pass. */
export function networkContract(name: string, fixture: NetworkFixture): void {
  describe(`Network contract: ${name}`, () => {
    let peers: TestPeer[] = []

    const start = async (networks: Network[]): Promise<TestPeer[]> => {
      peers = networks.map(network => new TestPeer(network))
      await Promise.all(peers.map(peer => peer.start()))
      return peers
    }

    /** Starts `count` peers and waits until each has received a message from all the others. */
    const startRoom = async (count: number): Promise<TestPeer[]> => {
      await start(await fixture.create(count))
      await waitForDelivery(peers, peers, 'hello')
      return peers
    }

    afterEach(async () => {
      await Promise.all(peers.map(({ network }) => network.stop()))
      await fixture.dispose()
      peers = []
    })

    it('delivers a message on its topic to every peer except the sender', async () => {
      const [a, b, c] = (await startRoom(3)) as [TestPeer, TestPeer, TestPeer]
      void a.publishText('a vote', 'vote')
      void a.publishText('a transaction', 'tx')
      for (const peer of [b, c]) {
        await vi.waitFor(
          () => expect(peer.texts()).toEqual(expect.arrayContaining(['a vote', 'a transaction'])),
          eventually
        )
        expect(peer.received.find(({ text }) => text === 'a vote')?.topic).toBe('vote')
        expect(peer.received.find(({ text }) => text === 'a transaction')?.topic).toBe('tx')
      }
      expect(a.texts()).not.toContain('a vote')
    })

    it('reports which peers a published message was sent to and which failed', async () => {
      const [a, b, c] = (await startRoom(3)) as [TestPeer, TestPeer, TestPeer]
      // The reported recipients may include other peers, such as a relay, which can take longer to
      // subscribe.
      await vi.waitFor(
        async () =>
          expect(await a.publishText('to all')).toMatchObject({
            sent: expect.arrayContaining([b.id, c.id]) as string[],
            failed: []
          }),
        eventually
      )
      a.network.cut([c.id])
      const { sent, failed } = await a.publishText('to one')
      expect([sent.includes(b.id), sent.includes(c.id)]).toEqual([true, false])
      // The cut link may already be closed, in which case no failure is reported.
      expect([c.id]).toEqual(expect.arrayContaining([...failed]))
      await vi.waitFor(() => expect(b.texts()).toContain('to one'), eventually)
    })

    it('delivers the same bytes again when they are published again (R7)', async () => {
      const [a, b] = (await startRoom(2)) as [TestPeer, TestPeer]
      void a.publishText('once')
      await vi.waitFor(() => expect(b.texts()).toContain('once'), eventually)
      void a.publishText('once')
      await vi.waitFor(() => expect(b.texts().filter(text => text === 'once')).toHaveLength(2), eventually)
    })

    it("answers a request and passes the sender's id to the handler", async () => {
      const [a, b] = (await startRoom(2)) as [TestPeer, TestPeer]
      b.answer = async (from, bytes) => new TextEncoder().encode(`${from} asked ${new TextDecoder().decode(bytes)}`)
      const answer = await a.network.request(b.id, new TextEncoder().encode('what?'), REQUEST_TIMEOUT_MS)
      expect(new TextDecoder().decode(answer)).toBe(`${a.id} asked what?`)
    })

    it('transfers a request of the maximum size and a large response intact', async () => {
      const [a, b] = (await startRoom(2)) as [TestPeer, TestPeer]
      const request = Uint8Array.from({ length: fixture.maxRequestBytes }, (_, index) => index * 7)
      const large = Uint8Array.from({ length: 3 * 1024 * 1024 }, (_, index) => index * 13)
      let received = new Uint8Array()
      b.answer = async (_from, bytes) => {
        received = bytes.slice()
        return large
      }
      const answer = await a.network.request(b.id, request, REQUEST_TIMEOUT_MS)
      expect(Buffer.compare(received, request)).toBe(0)
      expect(Buffer.compare(answer, large)).toBe(0)
    })

    it('rejects a failed request with the code unreachable, timeout, refused or too-large', async () => {
      const [a, b] = (await startRoom(2)) as [TestPeer, TestPeer]
      const ask = (peer: string, bytes: Uint8Array, ms = REQUEST_TIMEOUT_MS) =>
        a.network.request(peer, bytes, ms).then(() => 'answered', codeOf)
      expect(await ask('12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN', Uint8Array.of(1))).toBe('unreachable')
      b.answer = () => new Promise(() => undefined)
      expect(await ask(b.id, Uint8Array.of(1), 150)).toBe('timeout')
      b.answer = () => Promise.reject(new Error('not for you'))
      expect(await ask(b.id, Uint8Array.of(1))).toBe('refused')
      expect(await ask(b.id, new Uint8Array(fixture.maxRequestBytes + 1))).toBe('too-large')
      b.answer = async () => new Uint8Array(4 * 1024 * 1024 + 1)
      expect(await ask(b.id, Uint8Array.of(1))).toBe('too-large')
      b.answer = async (_from, bytes) => bytes
      expect(await ask(b.id, Uint8Array.of(1))).toBe('answered')
    })

    it('answers many concurrent requests', async () => {
      const [a, b] = (await startRoom(2)) as [TestPeer, TestPeer]
      const answers = await Promise.all(
        Array.from({ length: 12 }, (_, index) => a.network.request(b.id, Uint8Array.of(index), REQUEST_TIMEOUT_MS))
      )
      expect(answers.map(([first]) => first)).toEqual(Array.from({ length: 12 }, (_, index) => index))
    })

    it('lists its links and reports each change', async () => {
      const [a, b] = (await startRoom(2)) as [TestPeer, TestPeer]
      await vi.waitFor(() => expect(a.isLinkedTo(b) && b.isLinkedTo(a)).toBe(true), eventually)
      const link = a.network.links().find(({ peerId }) => peerId === b.id)!
      expect(['webrtc', 'websocket', 'tab', 'relayed']).toContain(link.transport)
      expect(link.since).toBeGreaterThan(Date.now() - 2 * WAIT_TIMEOUT_MS)
      expect(a.linkLists.at(-1)).toEqual(a.network.links())
      await b.network.stop()
      await vi.waitFor(() => expect(a.linkLists.at(-1)?.some(({ peerId }) => peerId === b.id)).toBe(false), eventually)
      expect(a.isLinkedTo(b)).toBe(false)
    })

    it('drops traffic in both directions while one peer blocks another, and resumes when the block is lifted', async () => {
      const [a, b, c] = (await startRoom(3)) as [TestPeer, TestPeer, TestPeer]
      // Stop c from forwarding, so that messages between a and b cannot bypass the cut.
      c.verdict = 'ignore'
      a.network.cut([b.id])
      // Until now b and c may only have been connected through a. Retry until their direct link is
      // ready.
      await waitForDelivery([a, b], [c], 'cut')
      expect(await a.network.request(b.id, Uint8Array.of(1), 500).then(() => 'answered', codeOf)).not.toBe('answered')
      expect(await b.network.request(a.id, Uint8Array.of(1), 500).then(() => 'answered', codeOf)).not.toBe('answered')
      // Gossip from the blocked peer would have arrived by now, because the failed requests above
      // took long enough.
      expect(a.texts()).not.toContain(`cut from ${b.id}`)
      expect(b.texts()).not.toContain(`cut from ${a.id}`)
      a.network.cut([])
      c.verdict = 'accept'
      await waitForDelivery([a], [b], 'healed')
      await vi.waitFor(
        async () =>
          expect(await a.network.request(b.id, Uint8Array.of(9), REQUEST_TIMEOUT_MS)).toEqual(Uint8Array.of(9)),
        eventually
      )
      await vi.waitFor(
        async () =>
          expect(await b.network.request(a.id, Uint8Array.of(8), REQUEST_TIMEOUT_MS)).toEqual(Uint8Array.of(8)),
        eventually
      )
    })

    it.runIf(fixture.createLine)('forwards a message only if the handler accepts it', async () => {
      const [a, b, c] = (await start(await fixture.createLine!())) as [TestPeer, TestPeer, TestPeer]
      await waitForDelivery(peers, peers, 'hello')
      b.verdict = 'ignore'
      void a.publishText('ignored in the middle')
      await vi.waitFor(() => expect(b.texts()).toContain('ignored in the middle'), eventually)
      b.verdict = 'accept'
      void a.publishText('accepted in the middle')
      await vi.waitFor(() => expect(c.texts()).toContain('accepted in the middle'), eventually)
      expect(c.texts()).not.toContain('ignored in the middle')
      expect(c.received.find(({ text }) => text === 'accepted in the middle')?.from).toBe(b.id)
    })
  })
}

/**
 * Republishes each sender's greeting until every receiver has it. Peers take a moment to connect,
 * and a `Network` may drop messages.
 */
async function waitForDelivery(senders: TestPeer[], receivers: TestPeer[], greeting: string): Promise<void> {
  const text = (peer: TestPeer) => `${greeting} from ${peer.id}`
  await vi.waitFor(
    () => {
      for (const sender of senders) {
        const unreached = receivers.filter(receiver => receiver !== sender && !receiver.texts().includes(text(sender)))
        if (unreached.length > 0) void sender.publishText(text(sender))
        expect(unreached.map(({ id }) => id)).toEqual([])
      }
    },
    { timeout: WAIT_TIMEOUT_MS, interval: 100 }
  )
}

function codeOf(error: unknown): string {
  expect(error).toBeInstanceOf(RequestError)
  return (error as RequestError).code
}
