import type { Network } from '#node/ports'
import { peerIdOfPublicKey } from '#node/peerIds'
import { CompositeNetwork } from '../network/compositeNetwork.ts'
import { TabNetwork } from './tabNetwork.ts'

export interface BrowserNetworkInit {
  /**
   * The 32-byte Ed25519 secret key and its public key. `TabNetwork` needs only the public key, from
   * which the peer id is derived.
   */
  secretKey: Uint8Array
  publicKey: Uint8Array
  networkId: string
  /**
   * Multiaddrs of the room's relays, `/ip4/…/tcp/…/ws` or `/dns4/…/tcp/…/wss`, with or without
   * `/p2p/…`.
   */
  relays: readonly string[]
  /**
   * The transports that are enabled. `relay` carries gossip, requests and relayed links. `webrtc`
   * needs a relay for signalling. `tab` connects the tabs of this browser and origin.
   */
  transports: { webrtc: boolean; relay: boolean; tab: boolean }
  /**
   * STUN and TURN servers chosen by the user. There are none by default, so that no third party
   * learns about the room.
   */
  iceServers: RTCIceServer[]
  /** The port to the page's WebRTC broker (`serveRtc`), or null if the page did not provide one. */
  rtcPort: MessagePort | null
  /**
   * For tests: forwards data channel traffic over the port even if the channels could be
   * transferred.
   */
  forwardOnly: boolean
  /** Called with the cause when one transport fails to start while another one succeeds. */
  onFailure?: (reason: unknown) => void
}

/**
 * Creates a tab's network without starting it. libp2p is loaded only if there is a relay to use.
 * Without a relay, the tabs of this browser form a network on their own.
 * @throws if a relay address is invalid, the keys do not match, or no transport can be used
 */
export async function createBrowserNetwork(init: BrowserNetworkInit): Promise<Network> {
  const { secretKey, networkId, relays, transports, iceServers, forwardOnly } = init
  const networks: Network[] = []
  if (transports.tab) networks.push(new TabNetwork(peerIdOfPublicKey(init.publicKey), networkId))
  if (transports.relay && relays.length > 0) {
    const { createLibp2pNetwork } = await import('./createLibp2pNetwork.ts')
    const rtcPort = transports.webrtc ? init.rtcPort : null
    networks.push(await createLibp2pNetwork({ secretKey, networkId, relays, iceServers, rtcPort, forwardOnly }))
  }
  return new CompositeNetwork(networks, init.onFailure)
}
