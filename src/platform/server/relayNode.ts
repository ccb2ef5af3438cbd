import { setMaxListeners } from 'node:events'
import './polyfills'
import { circuitRelayServer } from '@libp2p/circuit-relay-v2'
import type { Connection } from '@libp2p/interface'
import { webSockets } from '@libp2p/websockets'
import type { Network } from '../../node/ports'
import { createNode } from '../libp2p/createNode'
import { Libp2pNetwork } from '../libp2p/libp2pNetwork'
import { transportOf } from '../libp2p/linkManager'
import { MAX_RELAY_CONNECTIONS, MAX_RELAYED_STREAMS, MAX_RESERVATIONS } from '../libp2p/limits'
import { createRelayClient } from '../libp2p/tabNode'
import { findFreePort } from './freePort'
import { isOwnAddress } from './ownAddress'

/**
 * The relay listens on loopback only, because the public HTTP server (the front server) forwards
 * all outside connections to it.
 */
const LOOPBACK = '127.0.0.1'
/**
 * Maximum number of new connections per second. libp2p applies this limit per host. All peers
 * arrive through the public HTTP server and so appear as one host, which makes this a limit for the
 * whole room.
 */
const MAX_INBOUND_PER_SECOND = MAX_RESERVATIONS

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
  /**
   * Whether a forwarded connection belongs to a client on this machine. `port` is the source port
   * from which the public HTTP server forwards that connection.
   */
  isLocalPort?: ((port: number) => boolean) | undefined
}

export interface RelayNode {
  network: Network
  /** The port to which the front server forwards upgraded WebSocket connections. */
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
  const parts = await createNode({
    secretKey: init.secretKey,
    networkId: init.networkId,
    listen: [`/ip4/${LOOPBACK}/tcp/${listenPort}/ws`],
    announce: init.announce,
    transports: [webSockets(), ...(relayClient === null ? [] : [relayClient.transport])],
    gater: {},
    connectionManager: {
      maxConnections: MAX_RELAY_CONNECTIONS,
      maxIncomingPendingConnections: MAX_RESERVATIONS,
      inboundConnectionThreshold: MAX_INBOUND_PER_SECOND
    },
    services: {
      relay: circuitRelayServer({
        maxInboundHopStreams: MAX_RELAYED_STREAMS,
        maxOutboundStopStreams: MAX_RELAYED_STREAMS,
        // Where WebRTC is blocked, the relayed link is the only link, so the default limit of 128
        // KiB or two minutes must not apply.
        reservations: { maxReservations: MAX_RESERVATIONS, applyDefaultLimit: false }
      })
    }
  })
  const network = new Libp2pNetwork(parts, {
    networkId: init.networkId,
    relays,
    reservations: { reserve: async relay => relayClient?.reserve(relay) },
    webrtc: false,
    directory: true,
    isLocal: connection => isLocal(connection, init),
    rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  })
  return { network, listenPort, localAddress: `/ip4/${LOOPBACK}/tcp/${listenPort}/ws/p2p/${network.peerId}` }
}

/**
 * Whether the peer is on this machine. All clients arrive from loopback through the front server,
 * so only the source port distinguishes them.
 */
function isLocal(connection: Connection, { isLocalPort }: RelayNodeInit): boolean {
  const [host, port] = connection.remoteAddr.getComponents()
  const isClient = connection.direction === 'inbound' && transportOf(connection) === 'websocket'
  return isClient ? isLocalPort?.(Number(port?.value)) === true : isOwnAddress(host?.value ?? '')
}
