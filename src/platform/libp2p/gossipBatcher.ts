import type { Stream } from '@libp2p/interface'
import { concat } from '../../core/encoding/bytes'
import { GOSSIP_BATCH_MS, GOSSIP_BATCH_MS_PER_PEER, MAX_GOSSIP_BATCH_MS } from './limits'

/**
 * Batches gossip writes. Forwarded messages wait briefly and are then sent to each peer in a single
 * write. Publishing a message of the node's own flushes everything that is waiting.
 *
 * A node forwards many small messages to each peer, and every separate write must be encrypted and
 * acknowledged and wakes the receiver. Batching is invisible to the receiver, because a stream is a
 * sequence of bytes.
 */
export class GossipBatcher {
  /** The flush function of each stream that has buffered data. */
  readonly #pendingFlushes = new Set<() => void>()
  #timer: ReturnType<typeof setTimeout> | undefined
  #windowMs = GOSSIP_BATCH_MS

  /**
   * Flushes all streams right after the current task, so that the writes still being made in this
   * task are included.
   */
  flushSoon(): void {
    if (this.#pendingFlushes.size > 0) this.#scheduleFlush(0)
  }

  #scheduleFlush(ms: number): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => {
      this.#timer = undefined
      const scaledMs = GOSSIP_BATCH_MS_PER_PEER * this.#pendingFlushes.size
      this.#windowMs = Math.min(MAX_GOSSIP_BATCH_MS, Math.max(GOSSIP_BATCH_MS, scaledMs))
      for (const flush of this.#pendingFlushes) flush()
    }, ms)
  }

  /** Makes the stream batch its writes, and returns it. */
  wrap(stream: Stream): Stream {
    const send = stream.send.bind(stream)
    const close = stream.close.bind(stream)
    let chunks: Uint8Array[] = []
    const flush = (): void => {
      if (!this.#pendingFlushes.delete(flush)) return
      const batch = concat(...chunks)
      chunks = []
      try {
        send(batch)
      } catch {
        // The stream has closed in the meantime and reports that through its own events.
      }
    }
    stream.send = data => {
      // Let the original `send` throw its usual error for a closed stream.
      if (stream.writeStatus !== 'writable') return send(data)
      chunks.push(data.subarray())
      this.#pendingFlushes.add(flush)
      if (this.#timer === undefined) this.#scheduleFlush(this.#windowMs)
      return true
    }
    stream.close = options => {
      flush()
      return close(options)
    }
    return stream
  }
}
