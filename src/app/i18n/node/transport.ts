/** The name and description of each kind of connection. */
import type { Transport } from '#shared/views/network'

export const transportText = {
  webrtc: ['direct', 'A direct browser-to-browser connection over WebRTC. It stays open if the server stops.'],
  tab: ['tab', 'A connection to another node in this browser, which needs no network.'],
  websocket: ['server', 'A WebSocket connection to a server that also runs a node.'],
  relayed: [
    'relayed',
    'A connection through a relay, a server that forwards encrypted data. The connection ends if the relay stops.'
  ]
} satisfies Record<Transport, [string, string]>
