import { toHex } from '#core/encoding/bytes'
import { sha256 } from '@noble/hashes/sha2.js'
import type {
  Delivery,
  Feed,
  Network,
  NetworkHandlers,
  NetworkInfo,
  PeerId,
  PeerLink,
  Topic,
  Verdict
} from '#node/ports'
import { RequestError } from '#node/ports'
import { compareTransports } from './transports.ts'

/**
 * Number of messages remembered to detect duplicates from another adapter. At 50 messages per
 * second this covers more than a minute, far longer than any delivery delay.
 */
const MAX_SEEN_MESSAGES = 4096

/**
 * Tracks the deliveries of messages with identical content: the validation result of each delivery,
 * in order, and how many deliveries each adapter has made.
 */
interface SeenMessage {
  verdicts: Promise<Verdict>[]
  deliveryCounts: number[]
}

/**
 * Combines several adapters of one peer into one network, because a tab may reach the same peer
 * over both WebRTC and a BroadcastChannel. It publishes on all adapters, delivers each message
 * once, and sends a request over the best link before falling back to the others.
 *
 * It never republishes a message from one adapter on another. Every tab with both adapters would do
 * so, which would multiply the copies.
 */
export class CompositeNetwork implements Network {
  readonly onFailure?: (reason: unknown) => void
  readonly peerId: PeerId
  readonly #networks: readonly Network[]
  readonly #seen = new Map<string, SeenMessage>()
  #running: Network[] = []

  /**
   * @param networks at least one adapter, all with the same peer id
   * @param onFailure called with the cause if an adapter fails to start while another succeeds
   */
  constructor(networks: readonly Network[], onFailure?: (reason: unknown) => void) {
    this.onFailure = onFailure
    const [first, ...others] = networks
    if (!first || others.some(({ peerId }) => peerId !== first.peerId))
      throw new RangeError('CompositeNetwork needs at least one network, and all must have the same peer id')
    this.peerId = first.peerId
    this.#networks = networks
  }

  /** Resolves if at least one adapter starts, and otherwise rejects with the first error. */
  async start(handlers: NetworkHandlers): Promise<void> {
    const outcomes = await Promise.allSettled(
      this.#networks.map((network, index) => network.start(this.#handlersOf(index, handlers)))
    )
    this.#running = this.#networks.filter((_network, index) => outcomes[index]!.status === 'fulfilled')
    const failure = outcomes.find(outcome => outcome.status === 'rejected')
    if (failure && this.#running.length === 0) throw failure.reason
    if (failure) this.onFailure?.(failure.reason)
    handlers.onLinks(this.links())
  }

  /** A peer counts as reached if any adapter reaches it. */
  async publish(topic: Topic, bytes: Uint8Array): Promise<Delivery> {
    const deliveries = await Promise.all(this.#running.map(network => network.publish(topic, bytes)))
    const sent = new Set(deliveries.flatMap(delivery => delivery.sent))
    const failed = new Set(deliveries.flatMap(delivery => delivery.failed))
    return { sent: [...sent], failed: [...failed].filter(peer => !sent.has(peer)) }
  }

  async request(peer: PeerId, bytes: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    const candidates = this.#adaptersByPreference(peer)
    const deadline = Date.now() + timeoutMs
    let lastError = new RequestError('unreachable', `no link to ${peer}`)
    for (const [index, network] of candidates.entries()) {
      // Split the remaining time evenly, so that a dead first link leaves time for the next one.
      const attemptTimeoutMs = (deadline - Date.now()) / (candidates.length - index)
      if (attemptTimeoutMs <= 0) break
      try {
        return await network.request(peer, bytes, attemptTimeoutMs)
      } catch (error) {
        if (!(error instanceof RequestError)) throw error
        lastError = error
        if (error.code === 'refused' || error.code === 'too-large') break
      }
    }
    throw lastError
  }

  links(): PeerLink[] {
    return this.#running.flatMap(network => network.links()).sort((a, b) => compareTransports(a.transport, b.transport))
  }

  info(): NetworkInfo {
    const infos = this.#running.map(network => network.info())
    return {
      addresses: infos.flatMap(({ addresses }) => addresses),
      relays: infos.flatMap(({ relays }) => relays),
      peerConnectionsMade: infos.reduce((sum, info) => sum + info.peerConnectionsMade, 0),
      dataPath: infos.map(({ dataPath }) => dataPath).find(path => path !== 'none') ?? 'none'
    }
  }

  cut(peers: readonly PeerId[]): void {
    for (const network of this.#running) network.cut(peers)
  }

  moveRelay(address: string): void {
    for (const network of this.#running) network.moveRelay?.(address)
  }

  /** An adapter without feeds stays in gossip. */
  follow(feed: Feed | null): void {
    for (const network of this.#networks) network.follow?.(feed)
  }

  broadcast(feed: Feed, encode: () => Uint8Array): void {
    let bytes: Uint8Array | undefined
    for (const network of this.#networks) network.broadcast?.(feed, () => (bytes ??= encode()))
  }

  penalise(peer: PeerId, reason: string): void {
    for (const network of this.#running) network.penalise(peer, reason)
  }

  async stop(): Promise<void> {
    const stopping = this.#running
    this.#running = []
    await Promise.all(stopping.map(network => network.stop()))
  }

  #handlersOf(index: number, handlers: NetworkHandlers): NetworkHandlers {
    return {
      onFeed: async (from, bytes) => (await handlers.onFeed?.(from, bytes)) ?? 'ignore',
      isOutOfSync: () => handlers.isOutOfSync?.() === true,
      onGossip: (from, topic, bytes) =>
        this.#deliverOnce(index, topic, bytes, () => handlers.onGossip(from, topic, bytes)),
      onRequest: (from, bytes) => handlers.onRequest(from, bytes),
      onLinks: () => handlers.onLinks(this.links()),
      onKeyRunsElsewhere: handlers.onKeyRunsElsewhere
    }
  }

  /**
   * Delivers a message unless another adapter has already delivered it. The nth copy from one
   * adapter counts as a duplicate of the nth copy from any other adapter. Counting copies lets
   * deliberate resends through (R7). Each adapter already drops its own duplicates.
   */
  #deliverOnce(index: number, topic: Topic, bytes: Uint8Array, validate: () => Promise<Verdict>): Promise<Verdict> {
    const key = `${topic} ${toHex(sha256(bytes))}`
    const seen = this.#seen.get(key) ?? { verdicts: [], deliveryCounts: this.#networks.map(() => 0) }
    const delivery = seen.deliveryCounts[index]!++
    const verdict = (seen.verdicts[delivery] ??= validate())
    this.#seen.delete(key)
    this.#seen.set(key, seen)
    if (this.#seen.size > MAX_SEEN_MESSAGES) this.#seen.delete(this.#seen.keys().next().value!)
    return verdict
  }

  #adaptersByPreference(peer: PeerId): Network[] {
    const ranked = this.#running.flatMap(network => {
      const best = network
        .links()
        .filter(({ peerId }) => peerId === peer)
        .sort((a, b) => compareTransports(a.transport, b.transport))[0]
      return best ? [{ network, best }] : []
    })
    return ranked.sort((a, b) => compareTransports(a.best.transport, b.best.transport)).map(({ network }) => network)
  }
}
