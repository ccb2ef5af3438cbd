/**
 * Decides which links carry gossip. A relayed link passes through the server, so gossip on it makes
 * the server carry a separately encrypted copy of each message for every pair of tabs. Instead, the
 * server and its tabs are gossipsub direct peers: a tab sends a message to the server once, and the
 * server validates it and forwards it to all other tabs.
 *
 * A relayed link carries gossip only while the server does not forward between its two ends, as in
 * a classroom partition. Both ends read that from the relay's peer directory, so they agree.
 */
import type { Connection } from '@libp2p/interface'
import type { GossipSub } from '@libp2p/gossipsub'
import type { PeerId, Topic } from '#node/ports'
import { TOPICS } from '#node/ports'
import type { NodeParts } from './createNode.ts'
import { hasGossipStream } from './workarounds/gossipGate.ts'
import { GOSSIP_ATTACH_INTERVAL_MS, GOSSIP_LINGER_MS, GOSSIP_TOPICS_WAIT_MS, GOSSIP_UPGRADE_WAIT_MS } from './limits.ts'
import { byPreference, transportOf } from './linkManager.ts'
import type { PeerDirectory } from './peerDirectory.ts'
import { topicName } from './protocols.ts'
import { RelayWatch } from './relayWatch.ts'
import { roundTripsMs } from './roundTrip.ts'

/**
 * Topics on which a missed message is resent or can be requested again. The list excludes
 * transactions and the messages in which validators announce that they are leaving. The sender of
 * those may go offline right after sending them. A tab does not forward messages on these topics
 * while a server does.
 */
const RECOVERABLE_TOPICS: ReadonlySet<Topic> = new Set(['announce', 'vote', 'presence'])

/** Before its subscriptions arrive, a peer may have to identify this node and then open a stream of its own. */
const SUBSCRIPTION_ROUND_TRIPS = 4

export interface GossipRouterInit {
  networkId: string
  /** Whether relayed links are being upgraded to WebRTC. */
  webrtc: boolean
  /** This node's own directory if it is a server, otherwise null. */
  directory: PeerDirectory | null
  /** For each connected relay, whether it forwards gossip to and from each of its peers. */
  relayTables(): Map<PeerId, ReadonlyMap<PeerId, boolean>>
  /** Whether gossip has arrived from this peer in the last few seconds. */
  isActive(peer: PeerId, now: number): boolean
  /** Whether this node ignores the peer's gossip because of its faults. */
  isGraylisted(peer: PeerId): boolean
  /** Whether this node currently drops valid gossip, because it cannot validate it. */
  isOutOfSync(): boolean
}

/** Gossipsub's class has a public set of direct peers, which its exported interface omits. */
type WithDirectPeers = GossipSub & { direct: Set<string> }

export class GossipRouter {
  readonly #parts: NodeParts
  readonly #init: GossipRouterInit
  readonly #attachedAt = new Map<PeerId, number>()
  /** When each link was last needed for gossip. */
  readonly #neededAt = new Map<PeerId, number>()
  /** The tables of the relays that currently forward gossip for this node. */
  #forwarders = new Map<PeerId, ReadonlyMap<PeerId, boolean>>()
  /** Whether a working server already delivers every message to all of this tab's peers. */
  #isForwardingRedundant = false
  #working = new Set<PeerId>()
  readonly #relayWatch = new RelayWatch()

  constructor(parts: NodeParts, init: GossipRouterInit) {
    this.#parts = parts
    this.#init = init
  }

  /** Records that gossip has arrived from a peer. */
  noteGossip(from: PeerId): void {
    if (this.#forwarders.has(from)) this.#relayWatch.noteGossip()
  }

  /** Decides whether this node forwards a valid message, or leaves that to a server. */
  async shouldForward(from: PeerId, topic: Topic): Promise<boolean> {
    if (!this.#isForwardingRedundant || !RECOVERABLE_TOPICS.has(topic)) return true
    return topic !== 'presence' && !this.#forwarders.has(from) && this.#relayWatch.staysSilent()
  }

  /** Whether a message sent to `recipients` reaches `peer`, either itself or through a server. */
  reaches(peer: PeerId, recipients: ReadonlySet<PeerId>): boolean {
    return recipients.has(peer) || this.#forwardersOf(peer).some(relay => recipients.has(relay))
  }

  /** Whether gossip with this peer worked at the last upkeep. */
  isWorking(peer: PeerId): boolean {
    return this.#working.has(peer)
  }

  /** Lets gossip with all peers be attached again without delay. */
  resetBackoff(): void {
    this.#attachedAt.clear()
  }

  forget(peer: PeerId): void {
    this.#attachedAt.delete(peer)
    this.#neededAt.delete(peer)
  }

  /** @param peers the open connections to each peer with which gossip is allowed */
  upkeep(peers: ReadonlyMap<PeerId, Connection[]>, now: number): void {
    const { directory, networkId } = this.#init
    const pubsub = this.#parts.libp2p.services.pubsub as WithDirectPeers
    const ownId = this.#parts.libp2p.peerId.toString()
    const attached = new Set(pubsub.getPeers().map(String))
    const subscribed = new Set(pubsub.getSubscribers(topicName(networkId, TOPICS[0])).map(String))
    this.#working = new Set(
      [...subscribed].filter(peer => hasGossipStream(peers.get(peer) ?? []) && !this.#init.isGraylisted(peer))
    )
    this.#forwarders = new Map(
      [...this.#init.relayTables()].filter(([relay, table]) => table.get(ownId) === true && this.isWorking(relay))
    )

    const served = new Set<PeerId>()
    for (const [peer, connections] of peers) {
      const best = connections.toSorted(byPreference)[0]!
      const isRelayed = transportOf(best) === 'relayed'
      if (directory !== null && !isRelayed && this.isWorking(peer)) served.add(peer)
      if (isRelayed && this.#forwardersOf(peer).length > 0) this.#detach(peer, connections, now)
      else {
        this.#neededAt.set(peer, now)
        if (!attached.has(peer) || !hasGossipStream(connections)) this.#attach(peer, best, now)
        else if (!subscribed.has(peer)) this.#repair(peer, connections, now)
      }
    }

    pubsub.direct.clear()
    for (const peer of [...served, ...this.#forwarders.keys()]) pubsub.direct.add(peer)
    directory?.setForwarded(this.#init.isOutOfSync() ? new Set() : served)
    this.#isForwardingRedundant =
      directory === null &&
      [...this.#forwarders].some(
        ([relay, table]) =>
          this.#init.isActive(relay, now) && [...peers.keys()].every(peer => peer === relay || table.get(peer) === true)
      )
  }

  #forwardersOf(peer: PeerId): PeerId[] {
    return [...this.#forwarders].flatMap(([relay, table]) => (table.get(peer) === true ? [relay] : []))
  }

  /** Opens a gossip stream, both initially and whenever the stream's connection has been replaced. */
  #attach(peer: PeerId, connection: Connection, now: number): void {
    const isUpgrading =
      this.#init.webrtc &&
      transportOf(connection) === 'relayed' &&
      Math.abs(now - connection.timeline.open) < GOSSIP_UPGRADE_WAIT_MS
    if (isUpgrading || Math.abs(now - (this.#attachedAt.get(peer) ?? 0)) < GOSSIP_ATTACH_INTERVAL_MS) return
    this.#attachedAt.set(peer, now)
    void this.#parts.gate.attach(connection)
  }

  /** Resets the streams of a peer whose subscriptions have not arrived. */
  #repair(peer: PeerId, connections: readonly Connection[], now: number): void {
    const linkMs = Math.max(...connections.map(connection => roundTripsMs(connection, SUBSCRIPTION_ROUND_TRIPS)))
    if (Math.abs(now - (this.#attachedAt.get(peer) ?? 0)) <= GOSSIP_TOPICS_WAIT_MS + linkMs) return
    this.#attachedAt.set(peer, now)
    this.#parts.gate.reset(connections)
  }

  #detach(peer: PeerId, connections: readonly Connection[], now: number): void {
    if (Math.abs(now - (this.#neededAt.get(peer) ?? 0)) > GOSSIP_LINGER_MS) this.#parts.gate.reset(connections)
  }
}
