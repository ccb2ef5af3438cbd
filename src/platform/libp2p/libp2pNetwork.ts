import type { Connection, IdentifyResult, PeerId as Libp2pPeerId } from '@libp2p/interface'
import type { GossipSub, Message, SubscriptionChangeData } from '@libp2p/gossipsub'
import { TopicValidatorResult } from '@libp2p/gossipsub'
import type { Multiaddr } from '@multiformats/multiaddr'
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
import { RequestError, TOPICS } from '#node/ports'
import { ConnectionTable } from './connectionTable.ts'
import type { NodeParts } from './createNode.ts'
import { answerDuplicateKeyChecks, DuplicateKeyCheck } from './duplicateKeys.ts'
import { FeedClient } from './feedClient.ts'
import { FeedServer } from './feedServer.ts'
import { SCORE_THRESHOLDS } from './gossip.ts'
import { forwardToAll } from './workarounds/gossipForwarding.ts'
import { GossipRouter } from './gossipRouter.ts'
import { IceServerCache, serveIceServers } from './iceServerExchange.ts'
import type { IceServer } from './iceServerExchange.ts'
import { GOSSIP_DRAIN_TICKS, MAX_FOLLOWERS, MAX_GOSSIP_BYTES, SLEEP_GAP_MS, UPKEEP_INTERVAL_MS } from './limits.ts'
import { LinkList } from './linkList.ts'
import { connectionsByPeer, LinkManager, transportOf } from './linkManager.ts'
import { PeerDirectory } from './peerDirectory.ts'
import { directoryProtocol, topicName } from './protocols.ts'
import { LivenessMonitor } from './livenessMonitor.ts'
import type { Reservations } from './relayManager.ts'
import { RelayManager } from './relayManager.ts'
import { RequestProtocol } from './requests.ts'

/**
 * Length of the unique prefix of each published message. The prefix consists of a per-node random
 * value and a counter. Gossipsub drops messages with identical content for two minutes, so without
 * the prefix it would drop a vote that is resent after a partition (R7).
 */
const NONCE_BYTES = 8

const VERDICTS: Record<Verdict, TopicValidatorResult> = {
  accept: TopicValidatorResult.Accept,
  ignore: TopicValidatorResult.Ignore,
  reject: TopicValidatorResult.Reject
}

export interface Libp2pNetworkInit {
  networkId: string
  /** Multiaddrs of the relays to stay connected to. Empty for a standalone relay. */
  relays: readonly string[]
  reservations: Reservations
  /** Frees the reservation that a peer holds at this relay. */
  releaseReservation?(peer: Libp2pPeerId): void
  /** Whether to upgrade relayed links to WebRTC. */
  webrtc: boolean
  /** Whether to serve the list of connected peers and the feeds, as a relay does. */
  directory: boolean
  /** Defaults to `MAX_FOLLOWERS`. */
  maxFollowers?: number
  /** Returns the STUN and TURN servers that a relay names to its tabs. Defaults to none. */
  iceServers?(): IceServer[]
  /** Whether a connection comes from this machine. Only a server can determine that. */
  isLocal?(connection: Connection): boolean
  /**
   * Returns how WebRTC data reaches this node and how many peer connections have been created so
   * far.
   */
  rtc(): Pick<NetworkInfo, 'dataPath' | 'peerConnectionsMade'>
}

/** Implements `Network` on a libp2p node. Tabs and servers use the same class. */
export class Libp2pNetwork implements Network {
  readonly peerId: PeerId
  readonly #parts: NodeParts
  readonly #init: Libp2pNetworkInit
  readonly #requests: RequestProtocol
  readonly #connections: ConnectionTable
  readonly #feeds: FeedClient
  readonly #followers: FeedServer
  readonly #relays: RelayManager
  readonly #links: LinkManager
  readonly #duplicates: DuplicateKeyCheck
  readonly #directory = new PeerDirectory()
  readonly #iceServers: IceServerCache
  readonly #list: LinkList
  readonly #router: GossipRouter
  readonly #liveness: LivenessMonitor
  readonly #stopped = new AbortController()
  readonly #nonce = crypto.getRandomValues(new Uint8Array(NONCE_BYTES))
  #published = 0
  #timer: ReturnType<typeof setInterval> | undefined
  #cut: ReadonlySet<PeerId> = new Set()
  #handlers: NetworkHandlers | null = null
  #ticksAsFollower = 0
  #tickedAt = Infinity

  /** @throws if a relay address is invalid */
  constructor(parts: NodeParts, init: Libp2pNetworkInit) {
    this.#parts = parts
    this.#init = init
    this.peerId = parts.libp2p.peerId.toString()
    this.#connections = new ConnectionTable(init.directory)
    this.#duplicates = new DuplicateKeyCheck(parts.libp2p, init.networkId)
    // A feed has keep-alives of its own.
    this.#liveness = new LivenessMonitor({
      getConnections: () => this.#connections.all().filter(connection => this.#feeds.statusOf(connection) === null)
    })
    this.#feeds = new FeedClient({
      networkId: init.networkId,
      onMessage: async (from, bytes) => this.#score(from, await this.#handlers!.onFeed?.(from, bytes)),
      onChange: () => this.#upkeep(),
      isBlocked: peer => this.#isBlocked(peer),
      isGossiping: peer => this.#router.isWorking(peer)
    })
    this.#followers = new FeedServer({
      maxFollowers: init.maxFollowers ?? MAX_FOLLOWERS,
      admits: connection => this.#duplicates.admits(connection),
      onRole: (connection, isFollower) => this.#setRole(connection, isFollower),
      onPublish: (from, topic, bytes) => this.#publishFor(from, topic, bytes),
      isBlocked: peer => this.#isBlocked(peer),
      isOutOfSync: () => this.#handlers?.isOutOfSync?.() === true,
      relayLines: () => this.#directory.relayLines(),
      linkOf: connection => this.#list.linkOf(connection)
    })
    this.#list = new LinkList({
      networkId: init.networkId,
      connections: this.#connections,
      feeds: this.#feeds,
      followers: this.#followers,
      allowsGossip: connection => this.#relays.allowsGossip(connection),
      identify: connection => parts.libp2p.services.identify.identify(connection),
      isLocal: connection => init.isLocal?.(connection) === true,
      onChange: links => this.#handlers?.onLinks(links)
    })
    this.#requests = new RequestProtocol(parts.libp2p, init.networkId)
    this.#iceServers = new IceServerCache(init.networkId)
    this.#relays = new RelayManager(parts.libp2p, {
      networkId: init.networkId,
      addresses: init.relays,
      reservations: init.reservations,
      feeds: this.#feeds,
      discoversRelays: !init.directory,
      onChange: () => this.#upkeep()
    })
    this.#router = new GossipRouter(parts, {
      networkId: init.networkId,
      webrtc: init.webrtc,
      directory: init.directory ? this.#directory : null,
      relayTables: () => this.#relays.peerTables(),
      isActive: (peer, now) => this.#liveness.isActive(peer, now),
      isGraylisted: peer => this.#isGraylisted(peer),
      isOutOfSync: () => this.#handlers?.isOutOfSync?.() === true
    })
    this.#links = new LinkManager({
      libp2p: {
        peerId: parts.libp2p.peerId,
        dial: (address, options) => parts.libp2p.dial(address, options),
        getConnections: () => this.#connections.decided()
      },
      webrtc: init.webrtc,
      isRelay: peer => this.#relays.isRelay(peer),
      relayRoundTripsMs: count => this.#relays.roundTripsMs(count),
      knownPeers: (): Map<string, Multiaddr[]> => this.#relays.knownPeers()
    })
  }

  /** Decides for the connection gater whether this peer may open a link to this node. */
  admits(peer: PeerId): boolean {
    return !this.#feeds.isFollowing && this.#links.admits(peer, Date.now())
  }

  /**
   * Returns the STUN and TURN servers that the configured relays name. Discovered relays are not
   * asked, because anyone can add a server to a room.
   */
  iceServers(): Promise<IceServer[]> {
    return this.#iceServers.current(this.#relays.configuredConnections(), Date.now())
  }

  async start(handlers: NetworkHandlers): Promise<void> {
    const { libp2p } = this.#parts
    this.#handlers = handlers
    await this.#requests.serve({
      onRequest: (from, bytes) => handlers.onRequest(from, bytes),
      isBlocked: peer => this.#isBlocked(peer),
      isFollower: peer => this.#followers.connectionOf(peer) !== undefined
    })
    await answerDuplicateKeyChecks(libp2p, this.#init.networkId, this.#parts.privateKey, handlers.onKeyRunsElsewhere)
    if (this.#init.directory) await this.#serve()
    for (const topic of TOPICS) {
      const name = topicName(this.#init.networkId, topic)
      libp2p.services.pubsub.topicValidators.set(name, (from, message) =>
        this.#validate(from.toString(), topic, message)
      )
    }
    this.#listen()
    await libp2p.start()
    for (const topic of TOPICS) libp2p.services.pubsub.subscribe(topicName(this.#init.networkId, topic))
    this.#timer = setInterval(() => this.#tick(), UPKEEP_INTERVAL_MS)
    this.#upkeep()
  }

  publish(topic: Topic, bytes: Uint8Array): Promise<Delivery> {
    if (bytes.length > MAX_GOSSIP_BYTES)
      throw new RangeError(`the gossip message has ${bytes.length} bytes, but the limit is ${MAX_GOSSIP_BYTES}`)
    const server = this.#feeds.publish(topic, bytes)
    const linked = [...new Set(this.#list.ownConnections().map(({ remotePeer }) => remotePeer.toString()))]
    if (this.#feeds.isFollowing)
      return Promise.resolve(server === null ? { sent: [], failed: linked } : { sent: [server], failed: [] })
    // Gossipsub would encode, hash and cache the message even for no peer, which is the usual case in a testnet.
    if (this.#init.directory && this.#connections.all().length === 0)
      return Promise.resolve({ sent: [], failed: linked })
    return this.#gossip(topic, bytes).then(
      ({ recipients }) => {
        this.#parts.gate.flushSoon()
        const written = new Set(recipients.map(String))
        const isSent = (peer: PeerId): boolean =>
          peer === server || (!this.#cut.has(peer) && this.#router.reaches(peer, written))
        return { sent: linked.filter(isSent), failed: linked.filter(peer => !isSent(peer)) }
      },
      // Publishing fails before `start` and after `stop`.
      () => ({ sent: [], failed: linked })
    )
  }

  /** A server stays in gossip, because its followers depend on it. */
  follow(feed: Feed | null): void {
    if (this.#init.directory || feed === this.#feeds.wanted) return
    this.#feeds.wanted = feed
    if (feed === null) {
      this.#relays.resetBackoff()
      this.#router.resetBackoff()
    }
    // The node may be in the middle of an input, so it must not hear of changed links yet.
    queueMicrotask(() => this.#upkeep())
  }

  broadcast(feed: Feed, encode: () => Uint8Array): void {
    if (!this.#init.directory) return
    // A block has become final, and the votes that prove it to the others are waiting in a batch.
    if (feed === 'blocks') this.#parts.gate.flushSoon()
    this.#followers.broadcast(feed, encode)
  }

  async request(peer: PeerId, bytes: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    const connection = this.#cut.has(peer) ? undefined : this.#list.bestConnection(peer)
    if (!connection) throw new RequestError('unreachable', `no link to ${peer}`)
    return this.#requests.send(connection, bytes, timeoutMs, this.#feeds.statusOf(connection) !== null)
  }

  links(): PeerLink[] {
    return this.#list.all()
  }

  info(): NetworkInfo {
    const listening = this.#parts.libp2p.getMultiaddrs().map(address => address.toString())
    return {
      addresses: [...listening, ...this.#relays.ownAddresses(this.#init.webrtc)],
      relays: this.#relays.info(),
      ...this.#init.rtc()
    }
  }

  cut(peers: readonly PeerId[]): void {
    this.#cut = new Set(peers)
    this.#parts.gate.block(this.#cut, this.#connections.all())
    this.#router.resetBackoff()
    this.#upkeep()
  }

  moveRelay(address: string): void {
    this.#relays.move(address)
    this.#upkeep()
  }

  penalise(peer: PeerId, _reason: string): void {
    this.#parts.penalties.add(peer, Date.now())
  }

  async stop(): Promise<void> {
    this.#stopped.abort()
    clearInterval(this.#timer)
    this.#followers.stop()
    await this.#feeds.close()
    await this.#parts.libp2p.stop()
  }

  /** Starts the protocols that only a server offers. */
  async #serve(): Promise<void> {
    const { libp2p } = this.#parts
    const { networkId } = this.#init
    await this.#directory.serve(
      libp2p,
      networkId,
      connection => this.#duplicates.admits(connection),
      connection => {
        if (this.#connections.isUndecided(connection)) this.#setRole(connection, false)
        else this.#upkeep()
      },
      connection => {
        // A follower forgets its reservation when it leaves the directory.
        if (this.#followers.connectionOf(connection.remotePeer.toString()) === connection)
          this.#init.releaseReservation?.(connection.remotePeer)
      }
    )
    await serveIceServers(libp2p, networkId, () => this.#init.iceServers?.() ?? [])
    await this.#followers.serve(libp2p, networkId)
  }

  /** Records whether a client of this server follows it or takes part in gossip. */
  #setRole(connection: Connection, isFollower: boolean): void {
    if (isFollower) {
      this.#list.addMember(connection.remotePeer.toString())
      if (this.#connections.remove(connection)) this.#upkeep()
    } else {
      this.#connections.decide(connection)
      void this.#duplicates.admits(connection).then(isAdmitted => isAdmitted && this.#followers.dropStale(connection))
      this.#upkeep()
    }
  }

  #gossip(topic: Topic, bytes: Uint8Array): ReturnType<GossipSub['publish']> {
    const data = new Uint8Array(NONCE_BYTES + bytes.length)
    data.set(this.#nonce)
    new DataView(data.buffer).setUint32(NONCE_BYTES - 4, this.#published++)
    data.set(bytes, NONCE_BYTES)
    return this.#parts.libp2p.services.pubsub.publish(topicName(this.#init.networkId, topic), data)
  }

  /** Puts a follower's message into gossip if it is valid. It is batched like a forwarded message. */
  async #publishFor(from: PeerId, topic: Topic, bytes: Uint8Array): Promise<void> {
    const verdict = await this.#handlers!.onGossip(from, topic, bytes.slice())
    this.#score(from, verdict)
    if (verdict === 'accept') await this.#gossip(topic, bytes)
  }

  /** Does for a message on a feed's stream what gossipsub's scoring does for gossip. */
  #score(from: PeerId, verdict: Verdict | undefined): void {
    if (verdict === 'reject') this.#parts.penalties.add(from, Date.now())
  }

  async #validate(from: PeerId, topic: Topic, message: Message): Promise<TopicValidatorResult> {
    // Gossipsub does not apply its graylist to direct peers.
    if (this.#isBlocked(from)) return TopicValidatorResult.Ignore
    this.#liveness.recordMessage(from, Date.now())
    const size = message.data.length - NONCE_BYTES
    if (size < 0 || size > MAX_GOSSIP_BYTES) return TopicValidatorResult.Reject
    // Ask before verifying, because the server's copy may arrive in the meantime.
    const shouldForward = this.#router.shouldForward(from, topic)
    const verdict = await this.#handlers!.onGossip(from, topic, message.data.slice(NONCE_BYTES))
    if (verdict === 'accept' && this.#init.directory) {
      forwardToAll(this.#parts.libp2p.services.pubsub, from, message)
      // Gossipsub would forward an accepted message again.
      return TopicValidatorResult.Ignore
    }
    const isRedundant = verdict === 'accept' && !(await shouldForward)
    return VERDICTS[isRedundant ? 'ignore' : verdict]
  }

  #listen(): void {
    const { libp2p, gate } = this.#parts
    const { signal } = this.#stopped
    const changed = () => this.#upkeep()
    gate.onStream = changed
    gate.onData = peer => this.#router.noteGossip(peer)
    const onIdentify = ({ detail }: CustomEvent<IdentifyResult>) => {
      this.#list.recordIdentify(detail)
      if (this.#init.directory && detail.protocols.includes(directoryProtocol(this.#init.networkId)))
        this.#directory.addRelay(detail.peerId.toString(), this.#credibleAddresses(detail))
      if (this.#connections.isDecided(detail.connection)) changed()
    }
    const onSubscriptions = ({ detail }: CustomEvent<SubscriptionChangeData>) => {
      // A tab for which the relay has no room gossips without subscribing to the directory.
      for (const connection of libp2p.getConnections(detail.peerId))
        if (this.#connections.isUndecided(connection) && detail.subscriptions.length > 0)
          this.#setRole(connection, false)
      changed()
    }
    const onOpen = ({ detail }: CustomEvent<Connection>) => {
      this.#connections.add(detail)
      if (this.#connections.isDecided(detail)) changed()
    }
    const onClose = ({ detail }: CustomEvent<Connection>) => {
      if (this.#connections.remove(detail)) changed()
    }
    libp2p.addEventListener('peer:identify', onIdentify, { signal })
    libp2p.services.pubsub.addEventListener('subscription-change', onSubscriptions, { signal })
    libp2p.addEventListener('connection:open', onOpen, { signal })
    libp2p.addEventListener('connection:close', onClose, { signal })
    libp2p.addEventListener(
      'peer:disconnect',
      ({ detail }) => {
        this.#list.forget(detail.toString())
        this.#router.forget(detail.toString())
        this.#directory.removeRelay(detail.toString())
        this.#liveness.forget(detail.toString())
      },
      { signal }
    )
  }

  /** Does the periodic work, including all that grows with the number of followers. */
  #tick(): void {
    if (Date.now() - this.#tickedAt > SLEEP_GAP_MS) this.#relays.checkAfterSleep()
    this.#tickedAt = Date.now()
    this.#feeds.tick()
    this.#followers.tick()
    this.#upkeep()
    this.#liveness.upkeep(Date.now())
    if (this.#feeds.isFollowing && ++this.#ticksAsFollower >= GOSSIP_DRAIN_TICKS)
      this.#parts.gate.reset(this.#feeds.connections())
    this.#list.reportFollowers()
  }

  /**
   * Brings relay connections, peer links and gossip streams into their desired state, and reports
   * changed links to the node. This method is cheap when nothing has changed.
   */
  #upkeep(): void {
    if (this.#stopped.signal.aborted || this.#parts.libp2p.status !== 'started') return
    const now = Date.now()
    this.#relays.upkeep(now)
    if (this.#feeds.isFollowing) this.#links.closeAll()
    else this.#ticksAsFollower = 0
    this.#links.upkeep(now)
    this.#router.upkeep(this.#gossipPeers(), now)
    this.#list.upkeep()
  }

  /**
   * Returns the announced addresses of another server that this server's tabs may dial. A server
   * that the operator did not name or start may announce only the host from which it connects.
   */
  #credibleAddresses({ connection, listenAddrs }: IdentifyResult): string[] {
    if (transportOf(connection) !== 'websocket') return []
    const isOperators = connection.direction === 'outbound' || this.#init.isLocal?.(connection) === true
    const host = (address: Multiaddr) => address.getComponents()[0]?.value
    return listenAddrs
      .filter(address => isOperators || host(address) === host(connection.remoteAddr))
      .map(withoutPeerId)
  }

  /** Returns the connections that may carry gossip to each member that is not cut. */
  #gossipPeers(): Map<PeerId, Connection[]> {
    if (this.#feeds.isFollowing) return new Map()
    const peers = [...connectionsByPeer({ getConnections: () => this.#list.ownConnections() })]
    return new Map(peers.filter(([peer]) => !this.#cut.has(peer)))
  }

  #isBlocked(peer: PeerId): boolean {
    return this.#cut.has(peer) || this.#isGraylisted(peer)
  }

  #isGraylisted(peer: PeerId): boolean {
    return this.#parts.penalties.score(peer, Date.now()) < SCORE_THRESHOLDS.graylistThreshold
  }
}

const withoutPeerId = (address: Multiaddr): string => address.toString().replace(/\/p2p\/\w+$/, '')
