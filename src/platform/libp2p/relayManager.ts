import type { Connection, Libp2p, PeerId } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { multiaddr } from '@multiformats/multiaddr'
import type { NetworkInfo } from '#node/ports'
import { Backoff } from './backoff.ts'
import type { FeedClient } from './feedClient.ts'
import type { ServerStatus } from './feedFrames.ts'
import { asError } from './frames.ts'
import {
  FULL_SERVER_RETRY_MS,
  LIVENESS_TIMEOUT_MS,
  MAX_DIAL_BACKOFF_MS,
  MAX_FOLLOWERS,
  MAX_RELAY_BACKOFF_MS,
  MAX_RELAYS,
  MAX_TABS_PER_RELAY,
  MIN_RELAY_BACKOFF_MS,
  REDIAL_SPREAD_MS_PER_FOLLOWER
} from './limits.ts'
import { transportOf } from './linkManager.ts'
import { isAlive } from './livenessMonitor.ts'
import type { Directory } from './peerDirectory.ts'
import { emptyDirectory, followDirectory, parseRelayLines } from './peerDirectory.ts'
import { RelayDialler } from './relayDialler.ts'
import { roundTripsMs } from './roundTrip.ts'
import { isKnownToBeAway } from './serverProbe.ts'

/**
 * Makes a circuit relay reservation, so that other peers can reach this node through the relay. The
 * transport renews reservations automatically.
 */
export interface Reservations {
  reserve(relay: PeerId): Promise<void>
  /** Forgets all reservations, so that `reserve` asks the relays again. */
  forget(): void
}

export interface RelayManagerInit {
  networkId: string
  /** The multiaddrs of the relays that this node was told to use. */
  addresses: readonly string[]
  reservations: Reservations
  feeds: FeedClient
  /** Whether to connect also to the other servers that those relays list. */
  discoversRelays: boolean
  /** Whether those relays may be asked over HTTP if they are back, although they are on another origin. */
  probesOtherOrigins?: boolean
  /** Called when a relay connects or disconnects and when its directory changes. */
  onChange(): void
}

interface Relay {
  /** The relay's addresses. A failed dial moves the first one, which is in use, to the end. */
  addresses: Multiaddr[]
  /** The relay's peer id, or null until the first dial if its address does not include one. */
  peer: string | null
  isDiscovered: boolean
  state: NetworkInfo['relays'][number]['state']
  error: string | null
  connection: Connection | null
  /** Set while this node takes part in gossip through the relay. Aborting it leaves the directory. */
  membership: AbortController | null
  directory: Directory
  /** The relay's last status as the server of a feed, or null if it has sent none. */
  feedStatus: ServerStatus | null
  /** Whether the relay has refused this node a feed. A node that follows another does without it. */
  hasRefusedFeed: boolean
  /** Whether the last dial failed, as opposed to a connection that was lost. */
  hasFailedDial: boolean
  backoff: Backoff
  dialler: RelayDialler
  busy: boolean
}

const newRelay = (libp2p: Libp2p, addresses: Multiaddr[], isDiscovered: boolean): Relay => ({
  addresses,
  peer: peerIdIn(addresses[0]!),
  isDiscovered,
  state: 'connecting',
  error: null,
  connection: null,
  membership: null,
  directory: emptyDirectory(),
  feedStatus: null,
  hasRefusedFeed: false,
  hasFailedDial: false,
  backoff: new Backoff(MIN_RELAY_BACKOFF_MS, isDiscovered ? MAX_DIAL_BACKOFF_MS : MAX_RELAY_BACKOFF_MS),
  dialler: new RelayDialler(libp2p),
  busy: false
})

/**
 * Maintains a connection to each relay of the room, and redials relays that were lost. A node in
 * gossip also holds a reservation and a peer directory at each, and a follower holds neither.
 */
export class RelayManager {
  #relays: Relay[]
  readonly #libp2p: Libp2p
  readonly #init: RelayManagerInit

  /** @throws if an address is invalid */
  constructor(libp2p: Libp2p, init: RelayManagerInit) {
    this.#libp2p = libp2p
    this.#init = init
    this.#relays = init.addresses.slice(0, MAX_RELAYS).map(address => newRelay(libp2p, [multiaddr(address)], false))
  }

  info(): NetworkInfo['relays'] {
    return this.#relays.map(({ addresses, state, error }) => ({ address: addresses[0]!.toString(), state, error }))
  }

  /** Returns the connections to the relays that this node was told to use, not discovered ones. */
  configuredConnections(): Connection[] {
    return this.#relays.flatMap(({ connection, isDiscovered }) => (isDiscovered ? [] : (connection ?? [])))
  }

  /** Returns the time that `count` round trips to the slowest connected relay take. */
  roundTripsMs(count: number): number {
    return Math.max(0, ...this.#relays.map(({ connection }) => (connection ? roundTripsMs(connection, count) : 0)))
  }

  /** Replaces the addresses of the relay whose peer id ends `address`, and drops its connection. */
  move(address: string): void {
    const [moved] = parseAddress(address)
    const relay = moved && this.#relays.find(({ peer }) => peer !== null && peer === peerIdIn(moved))
    if (moved === undefined || relay === undefined) return
    relay.addresses = [moved]
    relay.backoff.recordSuccess()
    const reason = new Error('the relay has a new address')
    relay.dialler.cancel(reason)
    // A connection to the old address can look open for many seconds, and a dial would reuse it.
    relay.connection?.abort(reason)
  }

  /** Lets all relays be dialled without delay. */
  resetBackoff(): void {
    for (const { backoff } of this.#relays) backoff.recordSuccess()
  }

  /**
   * Replaces the connections that ended while this device slept. A socket whose end was never
   * announced looks open, and would otherwise be kept until the server has been silent for 20 s.
   */
  checkAfterSleep(): void {
    for (const { backoff, connection, hasRefusedFeed } of this.#relays) {
      if (hasRefusedFeed) continue
      backoff.recordSuccess()
      if (connection === null) continue
      void isAlive(connection, LIVENESS_TIMEOUT_MS).then(hasAnswered => {
        if (hasAnswered) return
        // The first call records the loss, and the second dials without the usual delay.
        this.#init.onChange()
        backoff.recordSuccess()
        this.#init.onChange()
      })
    }
  }

  /**
   * Whether a connection may carry gossip. A node that wants a feed keeps the gossip that it has
   * until a server accepts it, but starts none with a server.
   */
  allowsGossip(connection: Connection): boolean {
    const { feeds } = this.#init
    if (feeds.wanted === null) return true
    if (feeds.isFollowing) return false
    const relay = this.#relays.find(other => other.connection === connection)
    // A WebSocket leads to a relay, even while its dial has yet to return.
    if (relay === undefined) return transportOf(connection) !== 'websocket'
    return relay.membership !== null
  }

  /** Whether the peer is a relay that this node is connected to. */
  isRelay(peer: string): boolean {
    return this.#relays.some(({ connection }) => connection?.remotePeer.toString() === peer)
  }

  /**
   * Maps each peer listed by a connected relay to the addresses of the relays that can reach it.
   * Each address ends in the relay's peer id.
   */
  knownPeers(): Map<string, Multiaddr[]> {
    const known = new Map<string, Multiaddr[]>()
    for (const { connection, addresses, directory } of this.#relays) {
      if (connection?.status !== 'open') continue
      const relay = withPeerId(addresses[0]!, connection.remotePeer)
      for (const peer of directory.peers.keys()) known.set(peer, [...(known.get(peer) ?? []), relay])
    }
    known.delete(this.#libp2p.peerId.toString())
    for (const { connection } of this.#relays) if (connection !== null) known.delete(connection.remotePeer.toString())
    return known
  }

  /** Returns, for each connected relay, whether it forwards gossip for each of its peers. */
  peerTables(): Map<string, Directory['peers']> {
    return new Map(
      this.#relays.flatMap(({ connection, directory }) =>
        connection?.status === 'open' ? [[connection.remotePeer.toString(), directory.peers] as const] : []
      )
    )
  }

  /** Returns the relayed addresses at which other peers can reach this node. */
  ownAddresses(webrtc: boolean): string[] {
    const connected = this.#relays.filter(({ state, membership }) => state === 'connected' && membership !== null)
    const suffix = `/p2p-circuit${webrtc ? '/webrtc' : ''}/p2p/${this.#libp2p.peerId.toString()}`
    return connected.map(
      ({ addresses, connection }) => withPeerId(addresses[0]!, connection!.remotePeer).toString() + suffix
    )
  }

  /**
   * Detects lost relays and redials those whose backoff has expired. Called on connection events
   * and periodically.
   */
  upkeep(now: number): void {
    const { feeds } = this.#init
    for (const relay of this.#relays)
      if (relay.connection && relay.connection.status !== 'open')
        this.#markFailed(relay, 'the connection to the relay was lost', now)
    feeds.upkeep(this.#feedServers())
    for (const relay of this.#relays) if (relay.connection && !relay.busy) this.#reconcile(relay, relay.connection, now)
    if (this.#init.discoversRelays) this.#updateDiscovered()
    for (const relay of this.#relays) {
      const isNeeded = !relay.hasRefusedFeed || !feeds.isFollowing
      if (!relay.connection && !relay.busy && isNeeded && relay.backoff.isReady(now)) void this.#connect(relay)
    }
  }

  /**
   * Returns the connections to the relays that may serve this node a feed. A node in gossip does not
   * give up its peers for a relay that is cut off from it or out of sync.
   */
  #feedServers(): Connection[] {
    const ownId = this.#libp2p.peerId.toString()
    return this.#relays.flatMap(({ connection, directory }) =>
      connection !== null && (directory.peers.get(ownId) !== false || this.#init.feeds.hasAsked(connection))
        ? [connection]
        : []
    )
  }

  /** Joins or leaves gossip at a connected relay, or disconnects if it is of no use to a follower. */
  #reconcile(relay: Relay, connection: Connection, now: number): void {
    const { feeds } = this.#init
    if (this.allowsGossip(connection)) {
      if (relay.membership === null) void this.#join(relay, connection)
      return
    }
    const status = feeds.statusOf(connection)
    if (relay.membership !== null) {
      this.#leave(relay)
      this.#init.reservations.forget()
    }
    if (status !== null) {
      if (status !== relay.feedStatus) relay.directory.relays = parseRelayLines(status.relayLines)
      Object.assign(relay, { feedStatus: status, hasRefusedFeed: false })
      this.#markConnected(relay)
    } else if (feeds.isRefusedBy(connection)) {
      relay.hasRefusedFeed = true
      this.#markFailed(relay, FULL_SERVER, now, (0.5 + Math.random()) * FULL_SERVER_RETRY_MS)
      connection.abort(new Error('the server offers this node no feed'))
    }
  }

  /** Adds the servers that connected relays list, and forgets those that are gone and unlisted. */
  #updateDiscovered(): void {
    const listed = new Map(this.#relays.flatMap(({ directory }) => [...directory.relays]))
    this.#relays = this.#relays.filter(
      ({ isDiscovered, connection, busy, peer }) => !isDiscovered || connection !== null || busy || listed.has(peer!)
    )
    for (const [peer, addresses] of listed) {
      if (this.#relays.length >= MAX_RELAYS || this.#relays.some(relay => relay.peer === peer)) continue
      const valid = addresses.flatMap(address => parseAddress(`${address}/p2p/${peer}`))
      if (valid.length > 0) this.#relays.push(newRelay(this.#libp2p, valid, true))
    }
  }

  async #connect(relay: Relay): Promise<void> {
    relay.busy = true
    relay.state = 'connecting'
    const audience = this.#init.feeds.wanted === null ? 0 : Math.min(MAX_FOLLOWERS, relay.feedStatus?.audience ?? 0)
    const spreadMs = audience * REDIAL_SPREAD_MS_PER_FOLLOWER
    try {
      const origin = this.#init.probesOtherOrigins === true && !relay.isDiscovered ? '*' : undefined
      if (relay.hasFailedDial && (await isKnownToBeAway(relay.addresses[0]!, origin)))
        throw new Error(relay.error ?? '')
      const connection = await relay.dialler.dial(relay.addresses[0]!, spreadMs)
      relay.hasFailedDial = false
      const same = this.#relays.find(other => other.connection?.remotePeer.equals(connection.remotePeer) === true)
      if (same !== undefined) return this.#merge(relay, same)
      Object.assign(relay, { connection, peer: connection.remotePeer.toString() })
    } catch (error) {
      relay.hasFailedDial = true
      this.#markFailed(relay, asError(error).message, Date.now(), Math.random() * spreadMs)
      relay.addresses.push(relay.addresses.shift()!)
    } finally {
      relay.busy = false
      this.#init.onChange()
    }
  }

  /** Makes a reservation and subscribes to the directory, so that other nodes can link to this one. */
  async #join(relay: Relay, connection: Connection): Promise<void> {
    const { signal } = (relay.membership = new AbortController())
    relay.busy = true
    try {
      await this.#init.reservations.reserve(connection.remotePeer)
      if (signal.aborted) return
      this.#markConnected(relay)
      void this.#followPeerList(relay, connection, signal)
    } catch (error) {
      if (!signal.aborted) this.#markFailed(relay, reservationFailure(asError(error)), Date.now())
    } finally {
      relay.busy = false
      this.#init.onChange()
    }
  }

  #leave(relay: Relay): void {
    relay.membership?.abort(new Error('this node has left the peer directory'))
    relay.membership = null
    relay.directory = { ...emptyDirectory(), relays: relay.directory.relays }
  }

  /** One relay can be known under several addresses, but accepts only one subscription per tab. */
  #merge(duplicate: Relay, kept: Relay): void {
    kept.addresses.push(...duplicate.addresses)
    kept.isDiscovered &&= duplicate.isDiscovered
    this.#relays = this.#relays.filter(relay => relay !== duplicate)
  }

  /**
   * Follows the relay's peer list. If the stream ends, for example because the relay dropped a slow
   * reader, the connection is aborted so that the next dial subscribes again.
   */
  async #followPeerList(relay: Relay, connection: Connection, signal: AbortSignal): Promise<void> {
    await followDirectory(connection, this.#init.networkId, relay.directory, () => this.#init.onChange(), signal)
    if (signal.aborted) return
    this.#markFailed(relay, 'the relay is not providing a peer list for this room', Date.now())
    if (connection.status === 'open')
      connection.abort(new Error('the relay is not providing a peer list for this room'))
    this.#init.onChange()
  }

  #markConnected(relay: Relay): void {
    Object.assign(relay, { state: 'connected', error: null })
    relay.backoff.recordSuccess()
  }

  /** @param extraMs how much longer than usual to wait before the next dial */
  #markFailed(relay: Relay, error: string, now: number, extraMs = 0): void {
    this.#leave(relay)
    Object.assign(relay, { connection: null, state: 'failed', error, directory: emptyDirectory() })
    relay.backoff.recordFailure(now, extraMs)
  }
}

/**
 * Appends the relay's peer id if the address lacks one. A join link may omit the id, which is then
 * learned from the first dial.
 */
function withPeerId(address: Multiaddr, peer: PeerId): Multiaddr {
  return peerIdIn(address) === null ? address.encapsulate(`/p2p/${peer.toString()}`) : address
}

const peerIdIn = (address: Multiaddr): string | null =>
  address.getComponents().find(({ name }) => name === 'p2p')?.value ?? null

function parseAddress(text: string): Multiaddr[] {
  try {
    return [multiaddr(text)]
  } catch {
    return []
  }
}

const FULL_SERVER = 'the server is full, so this node will join when another leaves'

const reservationFailure = ({ message }: Error): string =>
  message.includes('RESERVATION_REFUSED')
    ? `the server already relays for ${MAX_TABS_PER_RELAY} nodes, so other nodes cannot link to this one until one leaves`
    : message
