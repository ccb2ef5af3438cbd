import { enable } from '@libp2p/logger'

/**
 * Turns on libp2p's debug log in a worker, which cannot read `localStorage.debug` itself.
 * @param namespaces for example `libp2p:*` or `libp2p:webrtc*,libp2p:yamux*`
 */
export function enableLibp2pLogging(namespaces: string): void {
  enable(namespaces)
}
