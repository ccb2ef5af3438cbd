import type { Connection, IdentifyResult } from '@libp2p/interface'
import type { Message } from '@libp2p/gossipsub'
import { TopicValidatorResult } from '@libp2p/gossipsub'
import type { Multiaddr } from '@multiformats/multiaddr'
import type {
  Delivery,
  Network,
  NetworkHandlers,
  NetworkInfo,
  PeerId,
  PeerLink,
  Topic,
  Verdict
} from '../../node/ports'
import { RequestError, TOPICS } from '../../node/ports'
import type { NodeParts } from './createNode'
import { EstablishedLinks } from './establishedLinks'
import { SCORE_THRESHOLDS } from './gossip'
import { GossipRouter } from './gossipRouter'
import { IceServerCache, serveIceServers } from './iceServerExchange'
import type { IceServer } from './iceServerExchange'
import { MAX_GOSSIP_BYTES, PRESENCE_BATCH_MS, UPKEEP_INTERVAL_MS } from './limits'
import { byPreference, connectionsByPeer, LinkManager, transportOf } from './linkManager'
import { PeerDirectory } from './peerDirectory'
import { directoryProtocol, requestProtocol, topicName } from './protocols'
import { LivenessMonitor } from './livenessMonitor'
import type { Reservations } from './relayManager'
import { RelayManager } from './relayManager'
import { RequestProtocol } from './requests'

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
  /** Whether to upgrade relayed links to WebRTC. */
  webrtc: boolean
  /** Whether to serve the list of connected peers, as a relay does. */
  directory: boolean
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
  readonly #relays: RelayManager
  readonly #links: LinkManager
  readonly #directory = new PeerDirectory()
  readonly #iceServers: IceServerCache
  readonly #established = new EstablishedLinks()
  readonly #router: GossipRouter
  readonly #liveness: LivenessMonitor
  readonly #stopped = new AbortController()
  /**
   * Connected peers that support this network's request protocol. Only their connections count as
   * links.
   */
  readonly #members = new Set<PeerId>()
  readonly #nonce = crypto.getRandomValues(new Uint8Array(NONCE_BYTES))
  #published = 0
  #presenceBatch: Promise<void> | null = null
  #timer: ReturnType<typeof setInterval> | undefined
  #cut: ReadonlySet<PeerId> = new Set()
  #handlers: NetworkHandlers | null = null
  #reportedLinks: PeerLink[] = []

  /** @throws if a relay address is invalid */
  constructor(parts: NodeParts, init: Libp2pNetworkInit) {
    this.#parts = parts
    this.#init = init
    this.peerId = parts.libp2p.peerId.toString()
    this.#liveness = new LivenessMonitor(parts.libp2p)
    this.#requests = new RequestProtocol(parts.libp2p, init.networkId)
    this.#iceServers = new IceServerCache(init.networkId)
    this.#relays = new RelayManager(parts.libp2p, {
      networkId: init.networkId,
      addresses: init.relays,
      reservations: init.reservations,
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
      libp2p: parts.libp2p,
      webrtc: init.webrtc,
      isRelay: peer => this.#relays.isRelay(peer),
      knownPeers: (): Map<string, Multiaddr[]> => this.#relays.knownPeers()
    })
  }

  /** Decides for the connection gater whether this peer may open a link to this node. */
  admits(peer: PeerId): boolean {
    return this.#links.admits(peer, Date.now())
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
    await this.#requests.serve(
      (from, bytes) => handlers.onRequest(from, bytes),
      peer => this.#cut.has(peer) || this.#isGraylisted(peer)
    )
    if (this.#init.directory) await this.#directory.serve(libp2p, this.#init.networkId, () => this.#upkeep())
    if (this.#init.directory) await serveIceServers(libp2p, this.#init.networkId, () => this.#init.iceServers?.() ?? [])
    for (const topic of TOPICS) {
      const name = topicName(this.#init.networkId, topic)
      libp2p.services.pubsub.topicValidators.set(name, (from, message) =>
        this.#validate(from.toString(), topic, message)
      )
    }
    this.#listen()
    await libp2p.start()
    for (const topic of TOPICS) libp2p.services.pubsub.subscribe(topicName(this.#init.networkId, topic))
    this.#timer = setInterval(() => this.#upkeep(), UPKEEP_INTERVAL_MS)
    this.#upkeep()
  }

  publish(topic: Topic, bytes: Uint8Array): Promise<Delivery> {
    if (bytes.length > MAX_GOSSIP_BYTES)
      throw new RangeError(`the gossip message has ${bytes.length} bytes, but the limit is ${MAX_GOSSIP_BYTES}`)
    const data = new Uint8Array(NONCE_BYTES + bytes.length)
    data.set(this.#nonce)
    new DataView(data.buffer).setUint32(NONCE_BYTES - 4, this.#published++)
    data.set(bytes, NONCE_BYTES)
    const linked = [...new Set(this.links().map(({ peerId }) => peerId))]
    return this.#parts.libp2p.services.pubsub.publish(topicName(this.#init.networkId, topic), data).then(
      ({ recipients }) => {
        this.#parts.gate.flushSoon()
        const written = new Set(recipients.map(String))
        const isSent = (peer: PeerId): boolean => !this.#cut.has(peer) && this.#router.reaches(peer, written)
        return { sent: linked.filter(isSent), failed: linked.filter(peer => !isSent(peer)) }
      },
      // Publishing fails before `start` and after `stop`.
      () => ({ sent: [], failed: linked })
    )
  }

  async request(peer: PeerId, bytes: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    const connection = this.#cut.has(peer) ? undefined : this.#connections(peer).sort(byPreference)[0]
    if (!connection) throw new RequestError('unreachable', `no link to ${peer}`)
    return this.#requests.send(connection, bytes, timeoutMs)
  }

  links(): PeerLink[] {
    const links = new Map<string, PeerLink>()
    for (const connection of this.#establishedConnections()) {
      const peerId = connection.remotePeer.toString()
      const transport = transportOf(connection)
      const link = links.get(peerId + transport)
      if (!this.#members.has(peerId) || (link && link.since <= connection.timeline.open)) continue
      links.set(peerId + transport, {
        peerId,
        transport,
        since: connection.timeline.open,
        ...(this.#init.isLocal?.(connection) && { isLocal: true })
      })
    }
    return [...links.values()]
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
    this.#parts.gate.block(this.#cut, this.#parts.libp2p.getConnections())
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
    await this.#parts.libp2p.stop()
  }

  async #validate(from: PeerId, topic: Topic, message: Message): Promise<TopicValidatorResult> {
    // Gossipsub does not apply its graylist to direct peers.
    if (this.#cut.has(from) || this.#isGraylisted(from)) return TopicValidatorResult.Ignore
    this.#liveness.recordMessage(from, Date.now())
    // A server of an earlier release does not compress, so the gate does not report its gossip.
    this.#router.noteGossip(from)
    const size = message.data.length - NONCE_BYTES
    if (size < 0 || size > MAX_GOSSIP_BYTES) return TopicValidatorResult.Reject
    // Ask before verifying, because the server's copy may arrive in the meantime.
    const shouldForward = this.#router.shouldForward(from, topic)
    const verdict = await this.#handlers!.onGossip(from, topic, message.data.slice(NONCE_BYTES))
    if (verdict === 'accept' && topic === 'presence' && this.#init.directory) await this.#nextPresenceBatch()
    const isRedundant = verdict === 'accept' && !(await shouldForward)
    return VERDICTS[isRedundant ? 'ignore' : verdict]
  }

  /** Resolves for all waiting messages at once, so that gossipsub forwards them in one write. */
  #nextPresenceBatch(): Promise<void> {
    return (this.#presenceBatch ??= new Promise(resolve =>
      setTimeout(() => {
        this.#presenceBatch = null
        resolve()
      }, PRESENCE_BATCH_MS)
    ))
  }

  #listen(): void {
    const { libp2p, gate } = this.#parts
    const { signal } = this.#stopped
    const changed = () => this.#upkeep()
    gate.onStream = changed
    gate.onData = peer => this.#router.noteGossip(peer)
    const onIdentify = ({ detail }: CustomEvent<IdentifyResult>) => {
      this.#established.recordIdentify(detail.connection)
      if (detail.protocols.includes(requestProtocol(this.#init.networkId))) this.#members.add(detail.peerId.toString())
      if (this.#init.directory && detail.protocols.includes(directoryProtocol(this.#init.networkId)))
        this.#directory.addRelay(detail.peerId.toString(), this.#credibleAddresses(detail))
      changed()
    }
    libp2p.addEventListener('peer:identify', onIdentify, { signal })
    libp2p.services.pubsub.addEventListener('subscription-change', changed, { signal })
    libp2p.addEventListener('connection:open', changed, { signal })
    libp2p.addEventListener('connection:close', changed, { signal })
    libp2p.addEventListener(
      'peer:disconnect',
      ({ detail }) => {
        this.#members.delete(detail.toString())
        this.#router.forget(detail.toString())
        this.#directory.removeRelay(detail.toString())
        this.#liveness.forget(detail.toString())
        changed()
      },
      { signal }
    )
  }

  /**
   * Brings relay connections, peer links and gossip streams into their desired state, and reports
   * changed links to the node. This method is cheap when nothing has changed.
   */
  #upkeep(): void {
    if (this.#stopped.signal.aborted || this.#parts.libp2p.status !== 'started') return
    const now = Date.now()
    this.#relays.upkeep(now)
    this.#links.upkeep(now)
    this.#liveness.upkeep(now)
    this.#router.upkeep(this.#gossipPeers(), now)
    this.#reportLinks()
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

  /** Returns the open connections to each member that is not cut. */
  #gossipPeers(): Map<PeerId, Connection[]> {
    const peers = [...connectionsByPeer({ getConnections: () => this.#establishedConnections() })]
    return new Map(peers.filter(([peer]) => this.#members.has(peer) && !this.#cut.has(peer)))
  }

  #reportLinks(): void {
    const links = this.links()
    const same =
      links.length === this.#reportedLinks.length &&
      links.every((link, index) => sameLink(link, this.#reportedLinks[index]!))
    if (same) return
    this.#reportedLinks = links
    this.#handlers?.onLinks(links)
  }

  #connections(peer: PeerId): Connection[] {
    return this.#establishedConnections().filter(({ remotePeer }) => remotePeer.toString() === peer)
  }

  #establishedConnections(): Connection[] {
    return this.#parts.libp2p.getConnections().filter(connection => this.#established.has(connection))
  }

  #isGraylisted(peer: PeerId): boolean {
    return this.#parts.penalties.score(peer, Date.now()) <= SCORE_THRESHOLDS.graylistThreshold
  }
}

const withoutPeerId = (address: Multiaddr): string => address.toString().replace(/\/p2p\/\w+$/, '')

const sameLink = (a: PeerLink, b: PeerLink) =>
  a.peerId === b.peerId && a.transport === b.transport && a.since === b.since
