/** Lets gossipsub use compressed streams as if they were its own. */
import type { Connection, Stream } from '@libp2p/interface'
import { asError } from '../frames.ts'
import type { GossipBatcher } from './gossipBatcher.ts'
import { GossipDecompressor } from '../gossipCodec.ts'
import { COMPRESSED_GOSSIP_PROTOCOL, GOSSIPSUB_PROTOCOL } from '../protocols.ts'

/** Opens a batched and compressed gossip stream. */
export async function openGossipStream(connection: Connection, batcher: GossipBatcher): Promise<Stream> {
  const stream = await connection.newStream(COMPRESSED_GOSSIP_PROTOCOL, { runOnLimitedConnection: true })
  // Gossipsub derives the features of a peer from the protocol of its outbound stream.
  stream.protocol = GOSSIPSUB_PROTOCOL
  return batcher.wrap(stream)
}

/**
 * Returns the part of a stream that gossipsub uses for reading, with the content decompressed.
 * @param onData called whenever bytes arrive
 */
export function decompressed(stream: Stream, onData: () => void): Stream {
  const view: Pick<Stream, 'abort' | 'close' | typeof Symbol.asyncIterator> = {
    abort: error => stream.abort(error),
    close: options => stream.close(options),
    async *[Symbol.asyncIterator]() {
      const decompressor = new GossipDecompressor()
      try {
        for await (const chunk of stream) {
          onData()
          yield* decompressor.decompress(chunk.subarray())
        }
      } catch (error) {
        stream.abort(asError(error))
        throw error
      }
    }
  }
  return view as Stream
}
