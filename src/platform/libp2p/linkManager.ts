import type { Connection, Libp2p } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import type { LinkTransport } from '#node/ports'
import { compareTransports } from '../network/transports.ts'
import { Backoff } from './backoff.ts'
import { withoutHttpPath } from './workarounds/httpPath.ts'
import { asError } from './frames.ts'
import {
  DIAL_JITTER_MS,
  DIAL_TIMEOUT_MS,
  DIAL_PRIORITY_MS,
  LIVENESS_TIMEOUT_MS,
  MAX_CONCURRENT_DIALS,
  MAX_DIAL_BACKOFF_MS,
  MAX_LINKS,
  MAX_UPGRADE_BACKOFF_MS,
  MIN_DIAL_BACKOFF_MS,
  MIN_UPGRADE_BACKOFF_MS,
  PEER_DIAL_ROUND_TRIPS,
  PING_TIMEOUT_MS,
  RELAYED_LINGER_MS,
  TARGET_LINKS
} from './limits.ts'
import { isAlive } from './livenessMonitor.ts'

/**
 * Classifies a connection by transport. An address with both `webrtc` and `p2p-circuit` is a direct
 * link that was negotiated through a relay.
 */
export function transportOf(connection: Connection): LinkTransport {
  const names = connection.remoteAddr.getComponents().map(({ name }) => name)
  if (names.includes('webrtc')) return 'webrtc'
  return names.includes('p2p-circuit') ? 'relayed' : 'websocket'
}

/** Returns the open connections, grouped by peer id. */
export function connectionsByPeer(libp2p: Pick<Libp2p, 'getConnections'>): Map<string, Connection[]> {
  const peers = new Map<string, Connection[]>()
  for (const connection of libp2p.getConnections()) {
    const peer = connection.remotePeer.toString()
    if (connection.status === 'open') peers.set(peer, [...(peers.get(peer) ?? []), connection])
  }
  return peers
}

export interface LinkManagerInit {
  libp2p: Pick<Libp2p, 'peerId' | 'dial' | 'getConnections'>
  /** Whether to try to replace relayed links with direct ones. */
  webrtc: boolean
  isRelay(peer: string): boolean
  /** Returns the time that `count` round trips to a relay take. Defaults to none. */
  relayRoundTripsMs?(count: number): number
  knownPeers(): Map<string, Multiaddr[]>
}

/** The dialling state of a peer, retained while a relay lists the peer. */
interface DialState {
  knownSince: number
  dialling: boolean
  dial: Backoff
  upgrade: Backoff
}

/**
 * Maintains links to the peers that the relays list. It dials missing peers, upgrades relayed links
 * to direct ones and closes duplicates. The peer with the lower id dials first, so that two tabs do
 * not dial each other simultaneously. The other peer may dial after a delay.
 */
export class LinkManager {
  readonly #init: LinkManagerInit
  readonly #dialStates = new Map<string, DialState>()
  /** Admitted peers that may still be in their handshake, with the time of admission. */
  readonly #admitted = new Map<string, number>()
  /**
   * When the last answered ping was sent on each connection. There is no entry until this class has
   * pinged the connection successfully.
   */
  readonly #answeredAt = new WeakMap<Connection, number>()
  readonly #pinging = new WeakSet<Connection>()
  #activeDials = 0

  constructor(init: LinkManagerInit) {
    this.#init = init
  }

  /**
   * Decides whether to accept an inbound connection. A tab at `MAX_LINKS` rejects new peers but
   * still accepts peers that it is already linked to.
   */
  admits(peer: string, now: number): boolean {
    const linked = this.#linkedPeers()
    if (linked.has(peer)) return true
    for (const [other, since] of this.#admitted)
      if (linked.has(other) || now - since > DIAL_TIMEOUT_MS) this.#admitted.delete(other)
    if (!this.#admitted.has(peer) && linked.size + this.#admitted.size + this.#activeDials >= MAX_LINKS) return false
    this.#admitted.set(peer, now)
    return true
  }

  /** Dials, checks and closes links as needed. Called on connection events and periodically. */
  upkeep(now: number): void {
    const known = this.#init.knownPeers()
    for (const [peer, { dialling }] of this.#dialStates) {
      if (known.has(peer) || dialling) continue
      this.#dialStates.delete(peer)
      // A peer that a connected relay no longer lists may be gone, so ping it now. WebRTC itself
      // would take half a minute to notice. Skip the check if no relay is connected: a missing
      // entry then proves nothing, and a closed link could not be reopened.
      if (this.#hasConnectedRelay())
        for (const connection of this.#connections(peer)) void this.#closeIfDead(connection, LIVENESS_TIMEOUT_MS)
    }
    const open = connectionsByPeer(this.#init.libp2p)
    const links = this.#linkedPeers().size
    for (const peer of shuffled([...known.keys()])) this.#dialIfDue(peer, open.get(peer) ?? [], links, now)
    this.#closeDuplicates(open, now)
  }

  /** Closes every link except the WebSockets, which lead to servers. */
  closeAll(): void {
    for (const connection of this.#init.libp2p.getConnections())
      if (connection.status === 'open' && transportOf(connection) !== 'websocket') closeConnection(connection)
  }

  #dialIfDue(peer: string, connections: readonly Connection[], links: number, now: number): void {
    const state = this.#dialStateOf(peer, now)
    if (state.dialling || this.#activeDials >= MAX_CONCURRENT_DIALS) return
    if (connections.some(connection => transportOf(connection) !== 'relayed')) return
    // A peer that was just admitted or has connected through the relay is already setting up a
    // direct link. A second, parallel handshake would only slow down both sides.
    const contactedAt = Math.max(this.#admitted.get(peer) ?? 0, ...connections.map(({ timeline }) => timeline.open))
    const peerPriorityUntil = Math.max(state.knownSince + DIAL_PRIORITY_MS, contactedAt + DIAL_TIMEOUT_MS)
    if (this.#init.libp2p.peerId.toString() > peer && now <= peerPriorityUntil) return
    const upgrade = this.#init.webrtc && state.upgrade.isReady(now)
    if (connections.length > 0 ? upgrade : state.dial.isReady(now) && links + this.#activeDials < TARGET_LINKS) {
      void this.#dial(peer, state, upgrade)
    }
  }

  /**
   * Dials a peer. A direct dial opens a relayed link first, which stays open if the upgrade fails.
   */
  async #dial(peer: string, state: DialState, direct: boolean): Promise<void> {
    state.dialling = true
    this.#activeDials++
    await new Promise(resolve => setTimeout(resolve, Math.random() * DIAL_JITTER_MS))
    const timeoutMs = DIAL_TIMEOUT_MS + (this.#init.relayRoundTripsMs?.(PEER_DIAL_ROUND_TRIPS) ?? 0)
    try {
      // If the relay was lost meanwhile, libp2p would dial its old address, and `RelayManager`'s next dial
      // would have to wait for that one.
      const [relay] = this.#init.knownPeers().get(peer) ?? []
      if (relay === undefined) return
      const address = withoutHttpPath(relay).encapsulate(
        direct ? `/p2p-circuit/webrtc/p2p/${peer}` : `/p2p-circuit/p2p/${peer}`
      )
      // Without `force`, libp2p would return the existing relayed connection instead of dialling.
      await this.#init.libp2p.dial(address, { force: direct, signal: AbortSignal.timeout(timeoutMs) })
      state.dial.recordSuccess()
      if (direct) state.upgrade.recordSuccess()
    } catch {
      if (direct) state.upgrade.recordFailure(Date.now())
      if (this.#connections(peer).length === 0) state.dial.recordFailure(Date.now())
    } finally {
      state.dialling = false
      this.#activeDials--
    }
  }

  /**
   * Closes all but one link to each peer. The newest link on the best transport is kept, because an
   * older one may lead to a tab that has since been killed and restarted.
   * - The peer with the lower id closes duplicates first. The other peer follows later, in case the
   *   first is unresponsive.
   * - If two direct links opened within one handshake timeout, the two ends may disagree on which
   *   is newer. If each closed one, no link might remain, and none can be opened without a relay.
   *   The peer with the higher id therefore closes such a link only if it fails a ping.
   * - The best link must have answered a ping before others are closed. A handshake can succeed on
   *   one side after the other side has abandoned it and kept a different link.
   * - If the peer opens another link later, for example through the relay, it may have lost the
   *   best link, so the best link is pinged again.
   */
  #closeDuplicates(open: ReadonlyMap<string, Connection[]>, now: number): void {
    for (const [peer, connections] of open) {
      if (connections.length === 1 || this.#init.isRelay(peer)) continue
      const [best, ...others] = connections.sort(byPreference)
      const age = best ? now - best.timeline.open : 0
      if (!best || transportOf(best) === 'relayed' || age < RELAYED_LINGER_MS || best.rtt === undefined) continue
      const isLower = this.#init.libp2p.peerId.toString() < peer
      for (const other of others) {
        const isClearlySuperseded =
          transportOf(other) === 'relayed' || best.timeline.open - other.timeline.open > DIAL_TIMEOUT_MS
        if (other.timeline.open > this.#aliveAt(best)) void this.#closeIfDead(best, PING_TIMEOUT_MS)
        else if (isLower || (isClearlySuperseded && age >= 2 * RELAYED_LINGER_MS)) closeConnection(other)
        else if (!isClearlySuperseded && this.#aliveAt(other) <= best.timeline.open)
          void this.#closeIfDead(other, PING_TIMEOUT_MS)
      }
    }
  }

  #aliveAt(connection: Connection): number {
    return this.#answeredAt.get(connection) ?? connection.timeline.open
  }

  /**
   * Pings a connection and closes it if it does not answer. Does nothing while an earlier check of
   * the connection is pending.
   */
  async #closeIfDead(connection: Connection, timeoutMs: number): Promise<void> {
    if (this.#pinging.has(connection)) return
    this.#pinging.add(connection)
    const pingedAt = Date.now()
    if (await isAlive(connection, timeoutMs)) this.#answeredAt.set(connection, pingedAt)
    this.#pinging.delete(connection)
  }

  #dialStateOf(peer: string, now: number): DialState {
    const known = this.#dialStates.get(peer)
    if (known) return known
    const state: DialState = {
      knownSince: now,
      dialling: false,
      dial: new Backoff(MIN_DIAL_BACKOFF_MS, MAX_DIAL_BACKOFF_MS),
      upgrade: new Backoff(MIN_UPGRADE_BACKOFF_MS, MAX_UPGRADE_BACKOFF_MS)
    }
    this.#dialStates.set(peer, state)
    return state
  }

  #connections(peer: string): Connection[] {
    return this.#init.libp2p
      .getConnections()
      .filter(({ remotePeer, status }) => status === 'open' && remotePeer.toString() === peer)
  }

  #hasConnectedRelay(): boolean {
    return this.#init.libp2p
      .getConnections()
      .some(({ remotePeer, status }) => status === 'open' && this.#init.isRelay(remotePeer.toString()))
  }

  #linkedPeers(): Set<string> {
    const peers = this.#init.libp2p.getConnections().map(({ remotePeer }) => remotePeer.toString())
    return new Set(peers.filter(peer => !this.#init.isRelay(peer)))
  }
}

/** Sorts the connections to one peer by best transport and then newest first. */
export function byPreference(a: Connection, b: Connection): number {
  return compareTransports(transportOf(a), transportOf(b)) || b.timeline.open - a.timeline.open
}

function closeConnection(connection: Connection): void {
  connection.close().catch((error: unknown) => connection.abort(asError(error)))
}

/**
 * Shuffles in place. Each tab then dials peers in a different order, which spreads links across the
 * room.
 */
function shuffled<T>(items: T[]): T[] {
  for (let index = items.length - 1; index > 0; index--) {
    const other = Math.floor(Math.random() * (index + 1))
    ;[items[index], items[other]] = [items[other]!, items[index]!]
  }
  return items
}
