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
import { SCORE_THRESHOLDS } from './gossip'
import { hasGossipStream } from './gossipGate'
import {
  GOSSIP_ATTACH_INTERVAL_MS,
  GOSSIP_TOPICS_WAIT_MS,
  GOSSIP_UPGRADE_WAIT_MS,
  MAX_GOSSIP_BYTES,
  TARGET_LINKS,
  UPKEEP_INTERVAL_MS
} from './limits'
import { byPreference, LinkManager, transportOf } from './linkManager'
import { PeerDirectory } from './peerExchange'
import { requestProtocol, topicName } from './protocols'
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

/**
 * Topics on which a missed message is resent or can be requested again. The list excludes
 * transactions and the messages in which validators announce that they are leaving. The sender of
 * those may go offline right after sending them.
 */
const RECOVERABLE_TOPICS: ReadonlySet<Topic> = new Set(['announce', 'vote', 'presence'])

export interface Libp2pNetworkInit {
  networkId: string
  /** Multiaddrs of the relays to stay connected to. Empty for a standalone relay. */
  relays: readonly string[]
  reservations: Reservations
  /** Whether to upgrade relayed links to WebRTC. */
  webrtc: boolean
  /** Whether to serve the list of connected peers, as a relay does. */
  directory: boolean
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
  readonly #liveness: LivenessMonitor
  readonly #stopped = new AbortController()
  /**
   * Connected peers that support this network's request protocol. Only their connections count as
   * links.
   */
  readonly #members = new Set<PeerId>()
  readonly #attachedAt = new Map<PeerId, number>()
  readonly #nonce = crypto.getRandomValues(new Uint8Array(NONCE_BYTES))
  #published = 0
  #cut: ReadonlySet<PeerId> = new Set()
  /**
   * Whether the room is small enough for every peer to link to every other. If so, this node does
   * not forward messages on `RECOVERABLE_TOPICS`. Peers receive such messages directly from the
   * author, and the server's forwarded copies fill any gaps.
   */
  #isFullMesh = false
  #handlers: NetworkHandlers | null = null
  #reportedLinks: PeerLink[] = []

  /** @throws if a relay address is invalid */
  constructor(parts: NodeParts, init: Libp2pNetworkInit) {
    this.#parts = parts
    this.#init = init
    this.peerId = parts.libp2p.peerId.toString()
    this.#liveness = new LivenessMonitor(parts.libp2p)
    this.#requests = new RequestProtocol(parts.libp2p, init.networkId)
    this.#relays = new RelayManager(parts.libp2p, init.networkId, init.relays, init.reservations, () => this.#upkeep())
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

  async start(handlers: NetworkHandlers): Promise<void> {
    const { libp2p } = this.#parts
    this.#handlers = handlers
    await this.#requests.serve(
      (from, bytes) => handlers.onRequest(from, bytes),
      peer => this.#cut.has(peer) || this.#isGraylisted(peer)
    )
    if (this.#init.directory) await this.#directory.serve(libp2p, this.#init.networkId)
    for (const topic of TOPICS) {
      const name = topicName(this.#init.networkId, topic)
      libp2p.services.pubsub.topicValidators.set(name, (from, message) =>
        this.#validate(from.toString(), topic, message)
      )
    }
    this.#listen()
    await libp2p.start()
    for (const topic of TOPICS) libp2p.services.pubsub.subscribe(topicName(this.#init.networkId, topic))
    const timer = setInterval(() => this.#upkeep(), UPKEEP_INTERVAL_MS)
    this.#stopped.signal.addEventListener('abort', () => clearInterval(timer), { once: true })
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
        const sent = recipients.map(String).filter(peer => linked.includes(peer) && !this.#cut.has(peer))
        return { sent, failed: linked.filter(peer => !sent.includes(peer)) }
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
    for (const connection of this.#parts.libp2p.getConnections()) {
      const peerId = connection.remotePeer.toString()
      const transport = transportOf(connection)
      const link = links.get(peerId + transport)
      if (
        connection.status !== 'open' ||
        !this.#members.has(peerId) ||
        (link && link.since <= connection.timeline.open)
      )
        continue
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
    this.#attachedAt.clear()
    this.#upkeep()
  }

  penalise(peer: PeerId, _reason: string): void {
    this.#parts.penalties.add(peer, Date.now())
  }

  async stop(): Promise<void> {
    this.#stopped.abort()
    await this.#parts.libp2p.stop()
  }

  async #validate(from: PeerId, topic: Topic, message: Message): Promise<TopicValidatorResult> {
    if (this.#cut.has(from)) return TopicValidatorResult.Ignore
    this.#liveness.recordMessage(from, Date.now())
    const size = message.data.length - NONCE_BYTES
    if (size < 0 || size > MAX_GOSSIP_BYTES) return TopicValidatorResult.Reject
    const verdict = await this.#handlers!.onGossip(from, topic, message.data.slice(NONCE_BYTES))
    return VERDICTS[verdict === 'accept' && this.#isFullMesh && RECOVERABLE_TOPICS.has(topic) ? 'ignore' : verdict]
  }

  #listen(): void {
    const { libp2p, gate } = this.#parts
    const { signal } = this.#stopped
    const changed = () => this.#upkeep()
    gate.onStream = changed
    const onIdentify = ({ detail }: CustomEvent<IdentifyResult>) => {
      if (detail.protocols.includes(requestProtocol(this.#init.networkId))) this.#members.add(detail.peerId.toString())
      changed()
    }
    libp2p.addEventListener('peer:identify', onIdentify, { signal })
    libp2p.addEventListener('connection:open', changed, { signal })
    libp2p.addEventListener('connection:close', changed, { signal })
    libp2p.addEventListener(
      'peer:disconnect',
      ({ detail }) => {
        this.#members.delete(detail.toString())
        this.#attachedAt.delete(detail.toString())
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
    for (const peer of this.#members) this.#attachGossip(peer, now)
    this.#isFullMesh = this.#detectFullMesh()
    this.#reportLinks()
  }

  /**
   * Returns true if three conditions hold: the room is small enough for a full mesh, this node is
   * linked to every known peer, and its only other link leads to a single relay.
   */
  #detectFullMesh(): boolean {
    const known = this.#relays.knownPeers()
    const others = [...this.#members].filter(peer => !known.has(peer))
    return (
      known.size <= TARGET_LINKS &&
      this.#members.size > known.size &&
      others.length === 1 &&
      this.#relays.isRelay(others[0]!)
    )
  }

  /**
   * Opens a gossip stream to the peer, both initially and whenever the stream's connection has been
   * replaced.
   */
  #attachGossip(peer: PeerId, now: number): void {
    const { gate, libp2p } = this.#parts
    const connections = this.#connections(peer)
    const best = connections.sort(byPreference)[0]
    if (!best || this.#cut.has(peer)) return
    const upgrading =
      this.#init.webrtc && transportOf(best) === 'relayed' && now - best.timeline.open < GOSSIP_UPGRADE_WAIT_MS
    const attachedAt = this.#attachedAt.get(peer) ?? 0
    const { pubsub } = libp2p.services
    if (!hasGossipStream(connections) || !includes(pubsub.getPeers(), peer)) {
      if (upgrading || now - attachedAt < GOSSIP_ATTACH_INTERVAL_MS) return
      this.#attachedAt.set(peer, now)
      void gate.attach(best)
    } else if (
      now - attachedAt > GOSSIP_TOPICS_WAIT_MS &&
      !includes(pubsub.getSubscribers(topicName(this.#init.networkId, TOPICS[0])), peer)
    ) {
      this.#attachedAt.set(peer, now)
      gate.reset(connections)
    }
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
    return this.#parts.libp2p
      .getConnections()
      .filter(({ remotePeer, status }) => status === 'open' && remotePeer.toString() === peer)
  }

  #isGraylisted(peer: PeerId): boolean {
    return this.#parts.penalties.score(peer, Date.now()) <= SCORE_THRESHOLDS.graylistThreshold
  }
}

const includes = (peers: readonly { toString(): string }[], peer: PeerId) =>
  peers.some(each => each.toString() === peer)

const sameLink = (a: PeerLink, b: PeerLink) =>
  a.peerId === b.peerId && a.transport === b.transport && a.since === b.since
