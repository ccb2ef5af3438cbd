import type { StreamMuxerFactory } from '@libp2p/interface'
import { asError } from './frames'

/**
 * Wraps a stream multiplexer so that a write to a closed connection aborts the multiplexer's streams
 * instead of throwing. Yamux writes from a microtask when it opens a stream, and from an event
 * listener when it acknowledges a frame. No caller can catch an exception there, so it would end the
 * process or the worker. Both are common when many peers leave together.
 */
export function withContainedWrites(create: () => StreamMuxerFactory): () => StreamMuxerFactory {
  return () => {
    const factory = create()
    return {
      protocol: factory.protocol,
      createStreamMuxer: connection => {
        const send = connection.send.bind(connection)
        connection.send = data => {
          try {
            return send(data)
          } catch (error) {
            // Let the multiplexer first deliver the frames that it has already received.
            queueMicrotask(() => muxer.abort(asError(error)))
            return false
          }
        }
        const muxer = factory.createStreamMuxer(connection)
        return muxer
      }
    }
  }
}
