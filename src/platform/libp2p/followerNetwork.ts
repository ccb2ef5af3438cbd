/**
 * The network of a node that only ever follows a feed. It consists of the parts of `Libp2pNetwork`
 * that a follower uses, so that a bundle can leave out gossip, circuit relays and WebRTC.
 */
import type { Connection, Libp2p } from '@libp2p/interface'
import { webSockets } from '@libp2p/websockets'
import { createLibp2p } from 'libp2p'
import { RequestError } from '#node/ports'
import type { Delivery, Feed, Network, NetworkHandlers, NetworkInfo, PeerId, PeerLink, Topic } from '#node/ports'
import { connectionOptions } from './connectionOptions.ts'
import { FeedClient } from './feedClient.ts'
import { SCORE_THRESHOLDS } from './gossip.ts'
import { withHttpPaths } from './workarounds/httpPath.ts'
import { MAX_GOSSIP_BYTES, MAX_RELAYS, SLEEP_GAP_MS, UPKEEP_INTERVAL_MS } from './limits.ts'
import { Penalties } from './penalties.ts'
import { RelayManager } from './relayManager.ts'
import type { Reservations } from './relayManager.ts'
import { RequestProtocol } from './requests.ts'
import { timeHandshakes } from './roundTrip.ts'

export interface FollowerInit {
  /** The 32-byte Ed25519 secret key of the peer id. Servers do not require it to be the agent's. */
  secretKey: Uint8Array
  networkId: string
  /** Multiaddrs of the room's servers. */
  relays: readonly string[]
}

/** A reservation serves gossip, in which a follower takes no part. */
const NO_RESERVATIONS: Reservations = {
  reserve: () => Promise.reject(new Error('a follower holds no reservation')),
  forget: () => undefined
}

/** @throws if a relay address is invalid */
export async function createFollowerNetwork(init: FollowerInit): Promise<Network> {
  const options = await connectionOptions({
    secretKey: init.secretKey,
    listen: [],
    announce: [],
    transports: [withHttpPaths(webSockets())],
    // By default, libp2p in a browser refuses to dial private or unencrypted addresses.
    gater: { denyDialMultiaddr: () => false },
    connectionManager: { maxParallelDials: MAX_RELAYS }
  })
  const libp2p = await createLibp2p(options)
  timeHandshakes(libp2p)
  return new FollowerNetwork(libp2p, init)
}

class FollowerNetwork implements Network {
  readonly peerId: PeerId
  readonly #libp2p: Libp2p
  readonly #feeds: FeedClient
  readonly #relays: RelayManager
  readonly #requests: RequestProtocol
  readonly #penalties = new Penalties()
  #handlers: NetworkHandlers | null = null
  #cut: ReadonlySet<PeerId> = new Set()
  #reportedLinks = '[]'
  #timer: ReturnType<typeof setInterval> | undefined
  #tickedAt = Infinity

  constructor(libp2p: Libp2p, { networkId, relays }: FollowerInit) {
    this.#libp2p = libp2p
    this.peerId = libp2p.peerId.toString()
    this.#feeds = new FeedClient({
      networkId,
      onMessage: async (from, bytes) => {
        if ((await this.#handlers?.onFeed?.(from, bytes)) === 'reject') this.penalise(from)
      },
      onChange: () => this.#upkeep(),
      isBlocked: peer => this.#isBlocked(peer),
      isGossiping: () => false
    })
    this.#feeds.wanted = 'headers'
    this.#requests = new RequestProtocol(libp2p, networkId)
    this.#relays = new RelayManager(libp2p, {
      networkId,
      addresses: relays,
      reservations: NO_RESERVATIONS,
      feeds: this.#feeds,
      discoversRelays: true,
      probesOtherOrigins: true,
      onChange: () => this.#upkeep()
    })
  }

  /** It serves no requests, because servers send none to their followers. */
  async start(handlers: NetworkHandlers): Promise<void> {
    this.#libp2p.addEventListener('connection:close', () => this.#upkeep())
    await this.#libp2p.start()
    this.#handlers = handlers
    this.#timer = setInterval(() => this.#tick(), UPKEEP_INTERVAL_MS)
    this.#upkeep()
  }

  /** This network has no gossip to return to, so null leaves the feed as it is. */
  follow(feed: Feed | null): void {
    this.#feeds.wanted = feed ?? this.#feeds.wanted
  }

  publish(topic: Topic, bytes: Uint8Array): Promise<Delivery> {
    if (bytes.length > MAX_GOSSIP_BYTES)
      throw new RangeError(`the gossip message has ${bytes.length} bytes, but the limit is ${MAX_GOSSIP_BYTES}`)
    const server = this.#feeds.publish(topic, bytes)
    return Promise.resolve(
      server === null ? { sent: [], failed: this.#feeds.connections().map(peerOf) } : { sent: [server], failed: [] }
    )
  }

  async request(peer: PeerId, bytes: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    const connection = this.#feeds.connections().find(each => peerOf(each) === peer)
    if (connection === undefined || this.#cut.has(peer)) throw new RequestError('unreachable', `no link to ${peer}`)
    return this.#requests.send(connection, bytes, timeoutMs, true)
  }

  links(): PeerLink[] {
    return this.#feeds.connections().map(connection => ({
      peerId: peerOf(connection),
      transport: 'websocket',
      since: connection.timeline.open,
      feed: this.#feeds.wanted!
    }))
  }

  info(): NetworkInfo {
    return { addresses: [], relays: this.#relays.info(), dataPath: 'none', peerConnectionsMade: 0 }
  }

  cut(peers: readonly PeerId[]): void {
    this.#cut = new Set(peers)
    this.#upkeep()
  }

  penalise(peer: PeerId): void {
    this.#penalties.add(peer, Date.now())
  }

  async stop(): Promise<void> {
    this.#handlers = null
    clearInterval(this.#timer)
    await this.#feeds.close()
    await this.#libp2p.stop()
  }

  #tick(): void {
    if (Date.now() - this.#tickedAt > SLEEP_GAP_MS) this.#relays.checkAfterSleep()
    this.#tickedAt = Date.now()
    this.#feeds.tick()
    this.#upkeep()
  }

  /** Redials lost servers, and reports changed links to the node. */
  #upkeep(): void {
    if (this.#handlers === null) return
    this.#relays.upkeep(Date.now())
    const links = this.links()
    const text = JSON.stringify(links)
    if (text === this.#reportedLinks) return
    this.#reportedLinks = text
    this.#handlers.onLinks(links)
  }

  #isBlocked(peer: PeerId): boolean {
    return this.#cut.has(peer) || this.#penalties.score(peer, Date.now()) <= SCORE_THRESHOLDS.graylistThreshold
  }
}

const peerOf = ({ remotePeer }: Connection): PeerId => remotePeer.toString()
