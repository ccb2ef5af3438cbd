import { webSockets } from '@libp2p/websockets'
import { createNode } from './createNode.ts'
import type { NodeInit } from './createNode.ts'
import { withHttpPaths } from './workarounds/httpPath.ts'
import { createRelayClient } from './workarounds/relayClient.ts'
import { withCustomSocket } from './workarounds/customSocket.ts'
import type { OpenSocket } from './workarounds/customSocket.ts'
import { Libp2pNetwork } from './libp2pNetwork.ts'
import type { Libp2pNetworkInit } from './libp2pNetwork.ts'
import { DIAL_TIMEOUT_MS, MAX_CONCURRENT_DIALS, MAX_LINKS, MAX_RELAYS, MAX_TAB_CONNECTIONS } from './limits.ts'

export interface TabNodeInit {
  /** The 32-byte Ed25519 secret key. */
  secretKey: Uint8Array
  networkId: string
  /** Multiaddrs of relays, `/ip4/…/tcp/…/ws` or `/dns4/…/tcp/…/wss`, with or without `/p2p/…`. */
  relays: readonly string[]
  /** libp2p's WebRTC transport, or null to use relayed links only. */
  webrtc: NodeInit['transports'][number] | null
  /** Defaults to the platform's `WebSocket`. */
  openSocket?: OpenSocket
  rtc: Libp2pNetworkInit['rtc']
}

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
      withHttpPaths(init.openSocket ? withCustomSocket(webSockets(), init.openSocket) : webSockets()),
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
      maxIncomingPendingConnections: MAX_LINKS,
      // A relayed handshake crosses the links of both tabs, so it can take twice as long as one with a server.
      inboundUpgradeTimeout: 2 * DIAL_TIMEOUT_MS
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
