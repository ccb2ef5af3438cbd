/** Lets gossipsub use compressed streams as if they were its own. */
import type { Connection, Stream } from '@libp2p/interface'
import { asError } from '../frames'
import type { GossipBatcher } from './gossipBatcher'
import { GossipDecompressor } from '../gossipCodec'
import { COMPRESSED_GOSSIP_PROTOCOL, GOSSIPSUB_PROTOCOL } from '../protocols'

/** Opens a batched gossip stream, which is compressed unless the peer runs an earlier release. */
export async function openGossipStream(
  connection: Connection,
  gossipsubProtocols: string[],
  batcher: GossipBatcher
): Promise<Stream> {
  const protocols = [COMPRESSED_GOSSIP_PROTOCOL, ...gossipsubProtocols]
  const stream = await connection.newStream(protocols, { runOnLimitedConnection: true })
  const isCompressed = stream.protocol === COMPRESSED_GOSSIP_PROTOCOL
  // Gossipsub derives the features of a peer from the protocol of its outbound stream.
  if (isCompressed) stream.protocol = GOSSIPSUB_PROTOCOL
  return batcher.wrap(stream, isCompressed)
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
