/**
 * Connects the node's worker to WebRTC, which is available only on the main thread. No other file
 * in the app may import the WebRTC broker.
 */
import { serveRtc } from '#platform/browser/rtcBroker'

/** A WebRTC broker that serves one node worker. */
export interface RtcWire {
  /** The worker's end of the channel. Transfer it with the first message. */
  port: MessagePort
  /** Closes every connection that the broker still owns. */
  stop(): void
}

/** @returns null if the browser has no WebRTC; the relay and tab transports still work */
export function openRtcWire(): RtcWire | null {
  if (typeof RTCPeerConnection === 'undefined') return null
  const { port1, port2 } = new MessageChannel()
  const stop = serveRtc(port1)
  return { port: port2, stop }
}
