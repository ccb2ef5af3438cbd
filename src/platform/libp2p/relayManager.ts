import type { Connection, Libp2p, PeerId } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { multiaddr } from '@multiformats/multiaddr'
import type { NetworkInfo } from '../../node/ports'
import { Backoff } from './backoff'
import { asError } from './frames'
import {
  MAX_KNOWN_PEERS,
  MAX_RELAY_BACKOFF_MS,
  MAX_RELAYS,
  MIN_RELAY_BACKOFF_MS,
  RELAY_DIAL_TIMEOUT_MS
} from './limits'
import { followPeers } from './peerExchange'

/**
 * Makes a circuit relay reservation, so that other peers can reach this node through the relay. The
 * transport renews reservations automatically.
 */
export interface Reservations {
  reserve(relay: PeerId): Promise<void>
}

interface Relay {
  address: Multiaddr
  state: NetworkInfo['relays'][number]['state']
  error: string | null
  connection: Connection | null
  peers: Set<string>
  backoff: Backoff
  busy: boolean
}

/**
 * Maintains a connection, a reservation and a peer list for each relay of the room, and redials
 * relays that were lost.
 */
export class RelayManager {
  readonly #relays: Relay[]
  readonly #libp2p: Libp2p
  readonly #networkId: string
  readonly #reservations: Reservations
  readonly #onChange: () => void

  /**
   * @param onChange called when a relay connects or disconnects and when it sends a new peer list
   * @throws if an address is invalid
   */
  constructor(
    libp2p: Libp2p,
    networkId: string,
    addresses: readonly string[],
    reservations: Reservations,
    onChange: () => void
  ) {
    this.#libp2p = libp2p
    this.#networkId = networkId
    this.#reservations = reservations
    this.#onChange = onChange
    this.#relays = addresses.slice(0, MAX_RELAYS).map(address => ({
      address: multiaddr(address),
      state: 'connecting',
      error: null,
      connection: null,
      peers: new Set(),
      backoff: new Backoff(MIN_RELAY_BACKOFF_MS, MAX_RELAY_BACKOFF_MS),
      busy: false
    }))
  }

  info(): NetworkInfo['relays'] {
    return this.#relays.map(({ address, state, error }) => ({ address: address.toString(), state, error }))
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
    for (const { connection, address, peers } of this.#relays) {
      if (connection?.status !== 'open') continue
      const relay = withPeerId(address, connection.remotePeer)
      for (const peer of peers) known.set(peer, [...(known.get(peer) ?? []), relay])
    }
    return known
  }

  /** Returns the relayed addresses at which other peers can reach this node. */
  ownAddresses(webrtc: boolean): string[] {
    const connected = this.#relays.filter(({ state }) => state === 'connected')
    const suffix = `/p2p-circuit${webrtc ? '/webrtc' : ''}/p2p/${this.#libp2p.peerId.toString()}`
    return connected.map(({ address, connection }) => withPeerId(address, connection!.remotePeer).toString() + suffix)
  }

  /**
   * Detects lost relays and redials those whose backoff has expired. Called on connection events
   * and periodically.
   */
  upkeep(now: number): void {
    for (const relay of this.#relays) {
      if (relay.connection && relay.connection.status !== 'open')
        this.#markFailed(relay, 'the connection to the relay was lost', now)
      if (!relay.connection && !relay.busy && relay.backoff.isReady(now)) void this.#connect(relay)
    }
  }

  async #connect(relay: Relay): Promise<void> {
    relay.busy = true
    relay.state = 'connecting'
    try {
      const connection = await this.#libp2p.dial(relay.address, { signal: AbortSignal.timeout(RELAY_DIAL_TIMEOUT_MS) })
      await this.#reservations.reserve(connection.remotePeer)
      Object.assign(relay, { connection, state: 'connected', error: null })
      relay.backoff.recordSuccess()
      void this.#followPeerList(relay, connection)
    } catch (error) {
      this.#markFailed(relay, asError(error).message, Date.now())
    } finally {
      relay.busy = false
      this.#onChange()
    }
  }

  /**
   * Follows the relay's peer list. If the stream ends, for example because the relay dropped a slow
   * reader, the connection is aborted so that the next dial subscribes again.
   */
  async #followPeerList(relay: Relay, connection: Connection): Promise<void> {
    await followPeers(connection, this.#networkId, peers => {
      relay.peers = new Set(peers.slice(0, MAX_KNOWN_PEERS))
      this.#onChange()
    })
    if (relay.connection !== connection) return
    if (connection.status === 'open')
      connection.abort(new Error('the relay is not providing a peer list for this room'))
    this.#markFailed(relay, 'the relay is not providing a peer list for this room', Date.now())
    this.#onChange()
  }

  #markFailed(relay: Relay, error: string, now: number): void {
    Object.assign(relay, { connection: null, state: 'failed', error })
    relay.peers.clear()
    relay.backoff.recordFailure(now)
  }
}

/**
 * Appends the relay's peer id if the address lacks one. A join link may omit the id, which is then
 * learned from the first dial.
 */
function withPeerId(address: Multiaddr, peer: PeerId): Multiaddr {
  const hasPeerId = address.getComponents().some(({ name }) => name === 'p2p')
  return hasPeerId ? address : address.encapsulate(`/p2p/${peer.toString()}`)
}
