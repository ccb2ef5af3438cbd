import type { StreamMuxerFactory } from '@libp2p/interface'
import { yamux } from '@libp2p/yamux'
import { coalesceWrites } from './coalescedWrites.ts'
import { containWrites } from './containedWrites.ts'

/**
 * Yamux pings only to learn the round-trip time, from which it sizes its windows. At its default of
 * 30 s, the pings on relayed links would be a large share of a server's packets.
 */
const MUXER_PING_INTERVAL_MS = 600_000

/** Creates yamux, with the connection below it adapted to write fewer, larger packets. */
export function createMuxerFactory(): StreamMuxerFactory {
  const factory = yamux({ keepAliveInterval: MUXER_PING_INTERVAL_MS })()
  return {
    protocol: factory.protocol,
    createStreamMuxer: connection => {
      // Each wraps `connection.send`, so a frame passes them from last to first.
      containWrites(connection, error => muxer.abort(error))
      coalesceWrites(connection)
      const muxer = factory.createStreamMuxer(connection)
      return muxer
    }
  }
}
