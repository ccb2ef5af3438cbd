import { circuitRelayTransport } from '@libp2p/circuit-relay-v2'
import type { Transport } from '@libp2p/interface'
import { webSockets } from '@libp2p/websockets'
import type { Libp2pOptions } from 'libp2p'
import { createNode } from './createNode'
import { withHttpPaths } from './httpPath'
import { closingOnAbort } from './webSocketAbort'
import type { OpenSocket } from './webSocketAbort'
import { asError } from './frames'
import { Libp2pNetwork } from './libp2pNetwork'
import type { Libp2pNetworkInit } from './libp2pNetwork'
import { MAX_CONCURRENT_DIALS, MAX_LINKS, MAX_RELAYS, MAX_TAB_CONNECTIONS } from './limits'
import type { Reservations } from './relayManager'

type TransportFactory = NonNullable<Libp2pOptions['transports']>[number]
type Components = Parameters<TransportFactory>[0]

/**
 * The part of the circuit relay transport that makes reservations. The library declares the
 * transport only as a generic `Transport`.
 */
interface CircuitTransport extends Transport {
  reservationStore: {
    addRelay(relay: Parameters<Reservations['reserve']>[0], type: 'configured'): Promise<unknown>
    cancelReservations(): void
  }
}

export interface TabNodeInit {
  /** The 32-byte Ed25519 secret key. */
  secretKey: Uint8Array
  networkId: string
  /** Multiaddrs of relays, `/ip4/…/tcp/…/ws` or `/dns4/…/tcp/…/wss`, with or without `/p2p/…`. */
  relays: readonly string[]
  /** libp2p's WebRTC transport, or null to use relayed links only. */
  webrtc: TransportFactory | null
  /** Defaults to the platform's `WebSocket`. */
  openSocket?: OpenSocket
  rtc: Libp2pNetworkInit['rtc']
}

/**
 * Creates the circuit relay transport and its reservations, which let a node dial and be
 * dialled through relays.
 */
export function createRelayClient(): { transport: TransportFactory } & Reservations {
  let circuit: CircuitTransport | null = null
  // Whenever one reservation succeeds, libp2p discards those in its queue without settling their
  // promises. No reservation or renewal may therefore wait there. `RelayManager` limits their number.
  const create = circuitRelayTransport({ reservationConcurrency: Infinity })
  return {
    transport: (components: Components) => (circuit = create(components) as CircuitTransport),
    reserve: async relay => {
      try {
        await circuit?.reservationStore.addRelay(relay, 'configured')
      } catch (error) {
        if (!seemsExpired(asError(error))) throw error
      }
    },
    forget: () => circuit?.reservationStore.cancelReservations()
  }
}

/**
 * Whether the relay granted a reservation whose expiry has already passed on this device's clock.
 * libp2p then fails to store the negative lifetime, but the relay honours the reservation.
 */
const seemsExpired = ({ message, name }: Error): boolean => name === 'InvalidParametersError' && message.includes('ttl')

/**
 * Creates the network of a node that has no public address. It reaches peers through relays, and
 * directly if WebRTC works.
 */
export async function createTabNetwork(init: TabNodeInit): Promise<Libp2pNetwork> {
  const { transport, ...reservations } = createRelayClient()
  const admission = { admits: (_peer: string): boolean => true }
  const parts = await createNode({
    secretKey: init.secretKey,
    networkId: init.networkId,
    listen: init.webrtc ? ['/webrtc'] : [],
    announce: [],
    transports: [
      withHttpPaths(closingOnAbort(webSockets(), init.openSocket)),
      transport,
      ...(init.webrtc ? [init.webrtc] : [])
    ],
    gater: {
      // Allow every address. By default, libp2p in a browser refuses to dial private or unencrypted
      // addresses, and the address of a server on a school network is both.
      denyDialMultiaddr: () => false,
      denyInboundRelayedConnection: (_relay, peer) => !admission.admits(peer.toString())
    },
    connectionManager: {
      maxConnections: MAX_TAB_CONNECTIONS,
      maxParallelDials: MAX_CONCURRENT_DIALS + MAX_RELAYS,
      // The default rate limit is per host, and all tabs behind one relay appear to be a single
      // host.
      inboundConnectionThreshold: MAX_TAB_CONNECTIONS,
      maxIncomingPendingConnections: MAX_LINKS
    },
    services: {}
  })
  const { networkId, relays, rtc } = init
  const network = new Libp2pNetwork(parts, {
    networkId,
    relays,
    reservations,
    webrtc: init.webrtc !== null,
    directory: false,
    rtc
  })
  admission.admits = peer => network.admits(peer)
  return network
}
