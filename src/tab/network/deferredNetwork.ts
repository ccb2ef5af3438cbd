/**
 * A `Network` wrapper that can go online before the node exists. A room link identifies a network
 * only by its hash, so the genesis must first be fetched from a peer. Until the node attaches its
 * handlers, messages are ignored and requests are rejected. Meanwhile the tab follows the smallest
 * feed, so that a class that arrives at once does not crowd into gossip.
 */
import { decodeGenesis } from '#core/chain/genesis'
import { networkIdOfBytes } from '#core/crypto/signing'
import { equalBytes } from '#core/encoding/bytes'
import { encodeMessage } from '#core/encoding/wire'
import { RequestError } from '#node/ports'
import type { Feed, Network, NetworkHandlers, PeerId, PeerLink } from '#node/ports'
import { refuseNewerGenesis } from './newerRoom.ts'

/**
 * Timeout for a genesis request. A peer that has the genesis replies immediately, so a slow peer
 * can be skipped.
 */
const GENESIS_TIMEOUT_MS = 4000
/**
 * The message kind and two offsets, which precede the genesis in a reply. The genesis is cut out
 * instead of decoded, so that its hash and version can be read whatever its layout.
 */
const GENESIS_REPLY_PREFIX_BYTES = 9

const idleHandlers: NetworkHandlers = {
  onGossip: async () => 'ignore',
  onRequest: async () => Promise.reject(new RequestError('refused', 'this node is still starting')),
  onLinks: () => undefined
}

export class DeferredNetwork implements Network {
  readonly inner: Network
  readonly onKeyRunsElsewhere?: () => void
  #handlers: NetworkHandlers = idleHandlers
  #started: Promise<void> | null = null
  #linkWaiters: (() => void)[] = []
  /** The only peer whose messages are accepted, or null to accept all peers. */
  #onlyPeer: PeerId | null = null
  #hasChosenFeed = false

  /** @param onKeyRunsElsewhere called as the network stops for that reason, even before the node exists */
  constructor(inner: Network, onKeyRunsElsewhere?: () => void) {
    this.inner = inner
    this.onKeyRunsElsewhere = onKeyRunsElsewhere
    inner.follow?.('headers')
  }

  get peerId(): PeerId {
    return this.inner.peerId
  }

  /** Starts the underlying network without a node attached. */
  open(): Promise<void> {
    this.#started ??= this.inner.start({
      onGossip: async (from, topic, bytes) =>
        this.#isAllowed(from) ? this.#handlers.onGossip(from, topic, bytes) : 'ignore',
      onRequest: (from, bytes) => (this.#isAllowed(from) ? this.#handlers : idleHandlers).onRequest(from, bytes),
      onFeed: async (from, bytes) =>
        (this.#isAllowed(from) ? await this.#handlers.onFeed?.(from, bytes) : undefined) ?? 'ignore',
      onKeyRunsElsewhere: () => {
        void this.inner.stop()
        this.onKeyRunsElsewhere?.()
      },
      onLinks: () => {
        for (const wake of this.#linkWaiters.splice(0)) wake()
        this.#handlers.onLinks(this.links())
      }
    })
    return this.#started
  }

  /** Hides all peers except `peer` from the node. Pass null to lift the restriction. */
  restrictTo(peer: PeerId | null): void {
    this.#onlyPeer = peer
    this.#handlers.onLinks(this.links())
  }

  readonly #isAllowed = (peer: PeerId): boolean => this.#onlyPeer === null || peer === this.#onlyPeer

  async start(handlers: NetworkHandlers): Promise<void> {
    this.#handlers = handlers
    if (!this.#hasChosenFeed) this.follow(null)
    await this.open()
    handlers.onLinks(this.links())
  }

  /**
   * Asks each peer for the network's genesis until one provides it. The peer need not be trusted,
   * because the genesis is checked against the network id.
   */
  async fetchGenesis(networkId: Uint8Array): Promise<Uint8Array> {
    await this.open()
    const asked = new Set<PeerId>()
    for (;;) {
      for (const { peerId } of this.inner.links()) {
        if (asked.has(peerId)) continue
        const genesis = await this.#requestGenesis(peerId, networkId)
        if (genesis !== null) return genesis
        asked.add(peerId)
      }
      await new Promise<void>(resolve => this.#linkWaiters.push(resolve))
    }
  }

  async #requestGenesis(peer: PeerId, networkId: Uint8Array): Promise<Uint8Array | null> {
    const bytes = await this.inner
      .request(peer, encodeMessage('genesisRequest', { networkId }), GENESIS_TIMEOUT_MS)
      .catch(() => null)
    const genesis = bytes?.slice(GENESIS_REPLY_PREFIX_BYTES)
    if (genesis === undefined || !equalBytes(networkIdOfBytes(genesis), networkId)) return null
    refuseNewerGenesis(genesis)
    return decodeGenesis(genesis).ok ? genesis : null
  }

  follow(feed: Feed | null): void {
    this.#hasChosenFeed = true
    this.inner.follow?.(feed)
  }

  publish: Network['publish'] = (topic, bytes) => this.inner.publish(topic, bytes)
  request: Network['request'] = (peer, bytes, timeoutMs) => this.inner.request(peer, bytes, timeoutMs)
  links = (): PeerLink[] => this.inner.links().filter(({ peerId }) => this.#isAllowed(peerId))
  info: Network['info'] = () => this.inner.info()
  cut: Network['cut'] = peers => this.inner.cut(peers)
  moveRelay = (address: string): void => this.inner.moveRelay?.(address)
  penalise: Network['penalise'] = (peer, reason) => this.inner.penalise(peer, reason)
  stop: Network['stop'] = () => this.inner.stop()
}
