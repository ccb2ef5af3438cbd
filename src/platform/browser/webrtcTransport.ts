/**
 * Re-exports only the browser-to-browser transport of `@libp2p/webrtc`. A dynamic import of the
 * whole package would also bundle its browser-to-server transport, which is not needed because
 * servers are reached over WebSocket.
 */
export { webRTC } from '@libp2p/webrtc'
