import type { Connection } from '@libp2p/interface'
import { transportOf } from '../linkManager.ts'

/**
 * Tells working connections from WebRTC connections that never came up. When a dialler gives up on
 * ICE, `@libp2p/webrtc` on the other side takes the end of the signalling stream for success, and
 * libp2p lists an open connection until its first ping times out. An inbound WebRTC connection
 * therefore counts only after the peer has answered on it.
 */
export class EstablishedLinks {
  readonly #identified = new WeakSet<Connection>()

  /** Records that the peer has answered the identify protocol on this connection. */
  recordIdentify(connection: Connection): void {
    this.#identified.add(connection)
  }

  /** Whether the connection is open and known to carry data. */
  has(connection: Connection): boolean {
    if (connection.status !== 'open') return false
    if (connection.direction === 'outbound' || transportOf(connection) !== 'webrtc') return true
    return this.#identified.has(connection) || connection.rtt !== undefined
  }
}
