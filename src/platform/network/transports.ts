import type { LinkTransport } from '#node/ports'

/**
 * The transports from best to worst: direct WebRTC, a tab of the same browser, a WebSocket to a
 * server, and a link relayed by a server.
 */
const ORDER: readonly LinkTransport[] = ['webrtc', 'tab', 'websocket', 'relayed']

/** Negative if `a` is the better transport to the same peer. */
export const compareTransports = (a: LinkTransport, b: LinkTransport) => ORDER.indexOf(a) - ORDER.indexOf(b)
