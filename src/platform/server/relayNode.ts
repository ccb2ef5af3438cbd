import { setMaxListeners } from 'node:events'
import { circuitRelayServer } from '@libp2p/circuit-relay-v2'
import type { CircuitRelayService } from '@libp2p/circuit-relay-v2'
import type { Connection, Libp2p, PeerId } from '@libp2p/interface'
import type { Network } from '#node/ports'
import { createNode } from '../libp2p/createNode.ts'
import type { IceServer } from '../libp2p/iceServerExchange.ts'
import { withHttpPaths } from '../libp2p/workarounds/httpPath.ts'
import { Libp2pNetwork } from '../libp2p/libp2pNetwork.ts'
import { transportOf } from '../libp2p/linkManager.ts'
import {
  MAX_PENDING_HANDSHAKES,
  MAX_RELAY_CONNECTIONS,
  MAX_RELAYED_STREAMS,
  MAX_TABS_PER_RELAY,
  RESERVATION_TTL_MS
} from '../libp2p/limits.ts'
import { createRelayClient } from '../libp2p/workarounds/relayClient.ts'
import { findFreePort } from './freePort.ts'
import { isOwnAddress } from './ownAddress.ts'
import { SharedPort } from './sharedPort.ts'
import type { WebSocketUpgrade } from './sharedPort.ts'

/**
 * The relay itself listens on loopback only. Outside connections come from the public HTTP server
 * (the front server), through `RelayNode.accept`.
 */
const LOOPBACK = '127.0.0.1'
/**
 * Maximum number of new connections per second. libp2p applies this limit per host, and a whole
 * room behind one router or proxy appears as one host.
 */
const MAX_INBOUND_PER_SECOND = MAX_TABS_PER_RELAY

export interface RelayNodeInit {
  /** The 32-byte Ed25519 secret key. */
  secretKey: Uint8Array
  networkId: string
  /** TCP port of the WebSocket listener on loopback, or 0 for any free port. */
  listenPort: number
  /**
   * The multiaddrs at which tabs reach the public HTTP server in front of the relay, without
   * `/p2p/…`.
   */
  announce: string[]
  /** Multiaddrs of the relays of other servers in the same room. Defaults to none. */
  relays?: readonly string[]
  /** Returns the STUN and TURN servers that tabs should use. Defaults to none. */
  iceServers?: () => IceServer[]
  /** Defaults to `MAX_FOLLOWERS`. */
  maxFollowers?: number
}

export interface RelayNode {
  network: Network
  /** Takes over a WebSocket upgrade that the front server has received. */
  accept: (upgrade: WebSocketUpgrade) => void
  listenPort: number
  /**
   * The listener's own multiaddr, including the peer id. Peers on the same machine can dial it
   * directly.
   */
  localAddress: string
}

/**
 * Creates a libp2p node that relays traffic for tabs, helps them discover each other, and takes
 * part in gossip and requests like any other peer. It starts listening in `network.start`, which
 * rejects if the port is in use.
 */
export async function createRelayNetwork(init: RelayNodeInit): Promise<RelayNode> {
  // Raise Node's listener limit. libp2p adds a listener to a relay reservation for every relayed
  // stream, and by default Node warns of a leak above ten listeners.
  setMaxListeners(MAX_RELAYED_STREAMS)
  const listenPort = init.listenPort === 0 ? await findFreePort() : init.listenPort
  const { relays = [] } = init
  const relayClient = relays.length === 0 ? null : createRelayClient()
  const sharedPort = new SharedPort()
  const parts = await createNode({
    secretKey: init.secretKey,
    networkId: init.networkId,
    listen: [`/ip4/${LOOPBACK}/tcp/${listenPort}/ws`],
    announce: init.announce,
    transports: [withHttpPaths(sharedPort.transport), ...(relayClient === null ? [] : [relayClient.transport])],
    gater: {},
    connectionManager: {
      maxConnections: MAX_RELAY_CONNECTIONS,
      maxIncomingPendingConnections: MAX_PENDING_HANDSHAKES,
      inboundConnectionThreshold: MAX_INBOUND_PER_SECOND
    },
    services: {
      relay: circuitRelayServer({
        maxInboundHopStreams: MAX_RELAYED_STREAMS,
        maxOutboundStopStreams: MAX_RELAYED_STREAMS,
        // Where WebRTC is blocked, the relayed link is the only link, so the default limit of 128
        // KiB or two minutes must not apply.
        reservations: {
          maxReservations: MAX_TABS_PER_RELAY,
          applyDefaultLimit: false,
          reservationTtl: RESERVATION_TTL_MS
        }
      })
    }
  })
  parts.libp2p.addEventListener('peer:disconnect', ({ detail: peer }) => {
    releaseReservation(parts.libp2p, peer)
    // libp2p would remember every visitor until the server stops.
    parts.libp2p.peerStore.delete(peer).catch(() => undefined)
  })
  const network = new Libp2pNetwork(parts, {
    networkId: init.networkId,
    relays,
    reservations: relayClient ?? { reserve: async () => undefined, forget: () => undefined },
    releaseReservation: peer => releaseReservation(parts.libp2p, peer),
    webrtc: false,
    directory: true,
    iceServers: init.iceServers,
    maxFollowers: init.maxFollowers,
    isLocal: connection => isLocal(connection, sharedPort),
    rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  })
  return {
    network,
    accept: upgrade => sharedPort.accept(upgrade),
    listenPort,
    localAddress: `/ip4/${LOOPBACK}/tcp/${listenPort}/ws/p2p/${network.peerId}`
  }
}

/**
 * The relay would keep a reservation for weeks after its tab has gone, so former visitors would
 * fill the server.
 */
function releaseReservation(libp2p: Libp2p, peer: PeerId): void {
  const { reservations } = libp2p.services['relay'] as CircuitRelayService
  // The expiry timer deletes by peer id, so it would also delete this peer's next reservation.
  reservations.get(peer)?.signal.clear()
  reservations.delete(peer)
}

/** Whether the peer is on this machine. */
function isLocal(connection: Connection, sharedPort: SharedPort): boolean {
  const isClient = connection.direction === 'inbound' && transportOf(connection) === 'websocket'
  return isClient ? sharedPort.isLocal(connection) : isOwnAddress(connection.remoteAddr.getComponents()[0]?.value ?? '')
}
