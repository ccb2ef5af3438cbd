/** Of the library's two transports the one between browsers. Loaded as a whole it would bring the one to servers along, which are reached by WebSocket. */
export { webRTC } from '@libp2p/webrtc'
