import '../withResolvers.ts'
import type { Network } from '#node/ports'
import type { Libp2pNetworkInit } from '../libp2p/libp2pNetwork.ts'
import { installRtcFacade } from './rtcFacade.ts'

export interface BrowserLibp2pInit {
  /** The 32-byte Ed25519 secret key. */
  secretKey: Uint8Array
  networkId: string
  relays: readonly string[]
  /**
   * The STUN and TURN servers to use if the relays name none. The list is empty by default, so that
   * no third party learns about the room.
   */
  iceServers: RTCIceServer[]
  /** The port to the page's WebRTC broker (`serveRtc`), or null to use relayed links only. */
  rtcPort: MessagePort | null
  /** Forwards data channel traffic over the port even if the channels could be transferred. */
  forwardOnly: boolean
}

/**
 * Creates the libp2p network in this worker. The WebRTC facade is installed first, because
 * `@libp2p/webrtc` reads the global RTCPeerConnection when it is loaded.
 * @throws if a relay address is invalid
 */
export async function createLibp2pNetwork(init: BrowserLibp2pInit): Promise<Network> {
  const facade = init.rtcPort && (await installRtcFacade(init.rtcPort, { transfer: !init.forwardOnly }))
  const usable = facade !== null && facade.dataPath() !== 'none'
  const [{ createTabNetwork }, webrtc] = await Promise.all([
    import('../libp2p/tabNode.ts'),
    usable ? import('./webrtcTransport.ts') : null
  ])
  const rtc: Libp2pNetworkInit['rtc'] = () => ({
    dataPath: facade?.dataPath() ?? 'none',
    peerConnectionsMade: facade?.peerConnectionsMade() ?? 0
  })
  const { secretKey, networkId, relays } = init
  // Always give a list. Without one, libp2p would use public STUN servers.
  const rtcConfiguration = async (): Promise<RTCConfiguration> => {
    const named = await network.iceServers()
    return { iceServers: named.length > 0 ? named : init.iceServers }
  }
  const transport = webrtc?.webRTC({ rtcConfiguration }) ?? null
  const network = await createTabNetwork({ secretKey, networkId, relays, webrtc: transport, rtc })
  const stop = network.stop.bind(network)
  network.stop = async () => {
    await stop()
    facade?.uninstall()
  }
  return network
}
