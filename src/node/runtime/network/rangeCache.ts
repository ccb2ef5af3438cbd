/**
 * Serves ranges of final blocks, and keeps the encoded replies. Newcomers start from the genesis or
 * the newest snapshot, so a class that arrives together asks for the same few ranges.
 */
import { messageBytes } from '#core/encoding/wire'
import { MAX_BLOCK_BYTES } from '#core/limits'
import type { NodeStore } from '../../ports.ts'
import { serveRange } from './serveRange.ts'

/** Holds the 128 blocks that a newcomer may replay, unless they are more than a quarter full. */
const MAX_CACHED_BYTES = 32 * MAX_BLOCK_BYTES
/** Several times the number of ranges in 128 blocks. */
const MAX_CACHED_RANGES = 128

export class RangeCache {
  readonly store: Pick<NodeStore, 'range' | 'certificate'>
  /** Least recently used first. `size` is 0 while the range is being read. */
  readonly #replies = new Map<string, { bytes: Promise<Uint8Array>; size: number }>()
  #size = 0

  constructor(store: Pick<NodeStore, 'range' | 'certificate'>) {
    this.store = store
  }

  /** Returns the encoded `rangeReply`. */
  reply(from: number, count: number): Promise<Uint8Array> {
    const key = `${from}+${count}`
    const entry = this.#replies.get(key) ?? { bytes: this.#read(key, from, count), size: 0 }
    this.#replies.delete(key)
    this.#replies.set(key, entry)
    return entry.bytes
  }

  async #read(key: string, from: number, count: number): Promise<Uint8Array> {
    let size = 0
    try {
      const reply = await serveRange(this.store, from, count)
      const bytes = messageBytes(reply)
      // A shorter range may grow with the chain.
      if (reply.value.blocks.length === count) size = bytes.length
      return bytes
    } finally {
      if (size === 0) this.#replies.delete(key)
      else this.#keep(key, size)
    }
  }

  #keep(key: string, size: number): void {
    this.#replies.get(key)!.size = size
    this.#size += size
    for (const [oldest, entry] of this.#replies) {
      if (this.#size <= MAX_CACHED_BYTES && this.#replies.size <= MAX_CACHED_RANGES) return
      if (entry.size === 0) continue
      this.#size -= entry.size
      this.#replies.delete(oldest)
    }
  }
}
