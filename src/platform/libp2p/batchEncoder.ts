import type { Stream } from '@libp2p/interface'
import { concat } from '#core/encoding/bytes'
import { GossipCompressor } from './gossipCodec.ts'
import { MAX_LINKS } from './limits.ts'

/**
 * The fewest streams that share a compressor. A tab has fewer, with its links and its server, and
 * seldom sends the same batch to all of them.
 */
export const MIN_SHARING_STREAMS = MAX_LINKS + 2
/**
 * The fewest batches between two restarts of the shared compressor, about ten blocks. A restart
 * enlarges the next few batches for everyone, so one peer must not be able to cause many.
 */
export const MIN_BATCHES_PER_RESTART = 64

export type Chunk = Parameters<Stream['send']>[0]

/** The sending end of a gossip stream. */
export interface Outlet {
  /** The writes of the current batch. Streams that get the same message hold the same object. */
  readonly chunks: Chunk[]
}

/**
 * Turns the batches of all gossip streams into bytes, and compresses a batch that goes to a whole
 * room only once.
 *
 * A frame refers to earlier bytes by their distance, so a compressor's output is valid on every
 * stream that has carried all of its output so far, and nothing in between. A stream that is new or
 * gets a different batch therefore uses its own compressor until the shared one restarts. The
 * receiver cannot tell the difference.
 */
export class BatchEncoder {
  readonly #own = new WeakMap<Outlet, GossipCompressor>()
  #shared: GossipCompressor | null = null
  /** The streams whose most recent bytes are all that the shared compressor has written. */
  #inStep = new WeakSet<Outlet>()
  #batchesSinceRestart = 0

  /** Returns the bytes for each outlet. They must all be sent. */
  encode(outlets: readonly Outlet[]): Uint8Array[] {
    const shared = this.#compressOnce(withCommonBatch(outlets))
    return outlets.map(outlet => (shared !== null && this.#inStep.has(outlet) ? shared : this.#encodeAlone(outlet)))
  }

  /** Leaves in `#inStep` the outlets that get the result, unless that is null. */
  #compressOnce(group: readonly Outlet[]): Uint8Array | null {
    if (group.length < MIN_SHARING_STREAMS) return null
    let sharing = group.filter(outlet => this.#inStep.has(outlet))
    const mayRestart = ++this.#batchesSinceRestart >= MIN_BATCHES_PER_RESTART || 2 * sharing.length < group.length
    if (this.#shared === null || (mayRestart && sharing.length < group.length)) {
      this.#shared = new GossipCompressor()
      this.#batchesSinceRestart = 0
      sharing = [...group]
      for (const outlet of group) this.#own.delete(outlet)
    }
    this.#inStep = new WeakSet(sharing)
    return this.#shared.compress(contentOf(group[0]!))
  }

  #encodeAlone(outlet: Outlet): Uint8Array {
    this.#inStep.delete(outlet)
    const compressor = this.#own.get(outlet) ?? new GossipCompressor()
    this.#own.set(outlet, compressor)
    return compressor.compress(contentOf(outlet))
  }
}

const contentOf = ({ chunks }: Outlet): Uint8Array => concat(...chunks.map(chunk => chunk.subarray()))

/** Returns the outlets with the batch of median length, which is the majority's if there is one. */
function withCommonBatch(outlets: readonly Outlet[]): Outlet[] {
  const common = outlets.toSorted((a, b) => a.chunks.length - b.chunks.length)[outlets.length >> 1]?.chunks
  return outlets.filter(
    ({ chunks }) => chunks.length === common?.length && chunks.every((chunk, index) => chunk === common[index])
  )
}
