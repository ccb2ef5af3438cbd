import type { Connection, Libp2p, PeerId } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { multiaddr } from '@multiformats/multiaddr'
import type { NetworkInfo } from '../../node/ports'
import { Backoff } from './backoff'
import { asError } from './frames'
import {
  MAX_DIAL_BACKOFF_MS,
  MAX_RELAY_BACKOFF_MS,
  MAX_RELAYS,
  MAX_TABS_PER_RELAY,
  MIN_RELAY_BACKOFF_MS,
  RELAY_DIAL_TIMEOUT_MS
} from './limits'
import type { Directory } from './peerDirectory'
import { emptyDirectory, followDirectory } from './peerDirectory'

/**
 * Makes a circuit relay reservation, so that other peers can reach this node through the relay. The
 * transport renews reservations automatically.
 */
export interface Reservations {
  reserve(relay: PeerId): Promise<void>
}

export interface RelayManagerInit {
  networkId: string
  /** The multiaddrs of the relays that this node was told to use. */
  addresses: readonly string[]
  reservations: Reservations
  /** Whether to connect also to the other servers that those relays list. */
  discoversRelays: boolean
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
  directory: Directory
  backoff: Backoff
  busy: boolean
}

const newRelay = (addresses: Multiaddr[], isDiscovered: boolean): Relay => ({
  addresses,
  peer: peerIdIn(addresses[0]!),
  isDiscovered,
  state: 'connecting',
  error: null,
  connection: null,
  directory: emptyDirectory(),
  backoff: new Backoff(MIN_RELAY_BACKOFF_MS, isDiscovered ? MAX_DIAL_BACKOFF_MS : MAX_RELAY_BACKOFF_MS),
  busy: false
})

/**
 * Maintains a connection, a reservation and a peer directory for each relay of the room, and
 * redials relays that were lost.
 */
export class RelayManager {
  #relays: Relay[]
  readonly #libp2p: Libp2p
  readonly #init: RelayManagerInit

  /** @throws if an address is invalid */
  constructor(libp2p: Libp2p, init: RelayManagerInit) {
    this.#libp2p = libp2p
    this.#init = init
    this.#relays = init.addresses.slice(0, MAX_RELAYS).map(address => newRelay([multiaddr(address)], false))
  }

  info(): NetworkInfo['relays'] {
    return this.#relays.map(({ addresses, state, error }) => ({ address: addresses[0]!.toString(), state, error }))
  }

  /** Returns the connections to the relays that this node was told to use, not discovered ones. */
  configuredConnections(): Connection[] {
    return this.#relays.flatMap(({ connection, isDiscovered }) => (isDiscovered ? [] : (connection ?? [])))
  }

  /** Replaces the addresses of the relay whose peer id ends `address`, and drops its connection. */
  move(address: string): void {
    const [moved] = parseAddress(address)
    const relay = moved && this.#relays.find(({ peer }) => peer !== null && peer === peerIdIn(moved))
    if (moved === undefined || relay === undefined) return
    relay.addresses = [moved]
    relay.backoff.recordSuccess()
    // A connection to the old address can look open for many seconds, and a dial would reuse it.
    relay.connection?.abort(new Error('the relay has a new address'))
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
    const connected = this.#relays.filter(({ state }) => state === 'connected')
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
    if (this.#init.discoversRelays) this.#updateDiscovered()
    for (const relay of this.#relays) {
      if (relay.connection && relay.connection.status !== 'open')
        this.#markFailed(relay, 'the connection to the relay was lost', now)
      if (!relay.connection && !relay.busy && relay.backoff.isReady(now)) void this.#connect(relay)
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
      if (valid.length > 0) this.#relays.push(newRelay(valid, true))
    }
  }

  async #connect(relay: Relay): Promise<void> {
    relay.busy = true
    relay.state = 'connecting'
    try {
      const connection = await this.#libp2p.dial(relay.addresses[0]!, {
        signal: AbortSignal.timeout(RELAY_DIAL_TIMEOUT_MS)
      })
      await this.#init.reservations.reserve(connection.remotePeer)
      const same = this.#relays.find(other => other.connection?.remotePeer.equals(connection.remotePeer) === true)
      if (same !== undefined) return this.#merge(relay, same)
      Object.assign(relay, { connection, peer: connection.remotePeer.toString(), state: 'connected', error: null })
      relay.backoff.recordSuccess()
      void this.#followPeerList(relay, connection)
    } catch (error) {
      this.#markFailed(relay, dialFailure(asError(error)), Date.now())
      relay.addresses.push(relay.addresses.shift()!)
    } finally {
      relay.busy = false
      this.#init.onChange()
    }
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
  async #followPeerList(relay: Relay, connection: Connection): Promise<void> {
    await followDirectory(connection, this.#init.networkId, relay.directory, () => this.#init.onChange())
    if (relay.connection !== connection) return
    if (connection.status === 'open')
      connection.abort(new Error('the relay is not providing a peer list for this room'))
    this.#markFailed(relay, 'the relay is not providing a peer list for this room', Date.now())
    this.#init.onChange()
  }

  #markFailed(relay: Relay, error: string, now: number): void {
    Object.assign(relay, { connection: null, state: 'failed', error, directory: emptyDirectory() })
    relay.backoff.recordFailure(now)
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

const dialFailure = ({ message }: Error): string =>
  message.includes('RESERVATION_REFUSED')
    ? `the server already relays for ${MAX_TABS_PER_RELAY} nodes, so other nodes cannot link to this one until one leaves`
    : message
