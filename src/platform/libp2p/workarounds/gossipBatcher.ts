import type { Stream } from '@libp2p/interface'
import { BatchEncoder } from '../batchEncoder.ts'
import type { Outlet } from '../batchEncoder.ts'
import { flushWrites } from './coalescedWrites.ts'
import { GOSSIP_BATCH_MS, GOSSIP_BATCH_MS_PER_PEER, MAX_GOSSIP_BATCH_MS } from '../limits.ts'

interface StreamOutlet extends Outlet {
  send: Stream['send']
}

/**
 * Batches gossip writes. Forwarded messages wait briefly and are then sent to each peer in a single
 * write. Publishing a message of the node's own flushes everything that is waiting.
 *
 * A node forwards many small messages to each peer, and every separate write must be encrypted and
 * wakes the receiver. Batching is invisible to the receiver, because a stream is a
 * sequence of bytes.
 */
export class GossipBatcher {
  /** The streams that have buffered data. */
  readonly #pending = new Set<StreamOutlet>()
  readonly #encoder = new BatchEncoder()
  #timer: ReturnType<typeof setTimeout> | undefined
  #windowMs = GOSSIP_BATCH_MS

  /**
   * Flushes all streams right after the current task, so that the writes still being made in this
   * task are included.
   */
  flushSoon(): void {
    if (this.#pending.size > 0) this.#scheduleFlush(0)
  }

  #scheduleFlush(ms: number): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => {
      this.#timer = undefined
      const scaledMs = GOSSIP_BATCH_MS_PER_PEER * this.#pending.size
      this.#windowMs = Math.min(MAX_GOSSIP_BATCH_MS, Math.max(GOSSIP_BATCH_MS, scaledMs))
      this.#flush([...this.#pending])
      flushWrites()
    }, ms)
  }

  #flush(outlets: readonly StreamOutlet[]): void {
    const batches = this.#encoder.encode(outlets)
    for (const outlet of outlets) {
      this.#pending.delete(outlet)
      outlet.chunks.length = 0
    }
    outlets.forEach((outlet, index) => {
      try {
        outlet.send(batches[index]!)
      } catch {
        // The stream has closed in the meantime and reports that through its own events.
      }
    })
  }

  /** Makes the stream batch its writes, and returns it. */
  wrap(stream: Stream): Stream {
    const outlet: StreamOutlet = { chunks: [], send: stream.send.bind(stream) }
    const close = stream.close.bind(stream)
    stream.send = data => {
      // Let the original `send` throw its usual error for a closed stream.
      if (stream.writeStatus !== 'writable') return outlet.send(data)
      outlet.chunks.push(data)
      this.#pending.add(outlet)
      if (this.#timer === undefined) this.#scheduleFlush(this.#windowMs)
      return true
    }
    stream.close = options => {
      if (this.#pending.has(outlet)) this.#flush([outlet])
      return close(options)
    }
    return stream
  }
}
