/** Holds the newest batches of one channel without a gap, and finds them by message number. */
import { PAGE_BYTES, SignedBatch } from '#core/channels/schema'
import type { ChannelHead } from '#core/channels/schema'

/** What a decoded message takes in memory besides its bytes. */
const MESSAGE_OVERHEAD_BYTES = 600

export class ChannelLog {
  head: ChannelHead
  /** In ascending order, each with the number of its first message. */
  #batches: { first: number; signed: SignedBatch }[] = []
  /** An estimate of the memory that the batches take. */
  bytes = 0
  /** The final height from which the store may be searched again for the earlier batches. */
  searchAt = 0

  /** @param head the channel after its newest batch */
  constructor(head: ChannelHead) {
    this.head = head
  }

  /** The number of the first message that the log holds. */
  get first(): number {
    return this.#batches[0]?.first ?? this.head.length
  }

  get batches(): SignedBatch[] {
    return this.#batches.map(({ signed }) => signed)
  }

  /** Adds the batch that has led to `head`. */
  append(signed: SignedBatch, head: ChannelHead): void {
    const count = signed.batch.posts.length
    this.head = head
    this.#batches.push({ first: head.length - count, signed })
    this.bytes += SignedBatch.value_serializedSize(signed) + MESSAGE_OVERHEAD_BYTES * count
  }

  /** Adds all batches before the first. */
  complete(earlier: readonly SignedBatch[]): void {
    const all = [...earlier, ...this.batches]
    const { head } = this
    let length = 0
    this.#batches = []
    this.bytes = 0
    for (const signed of all) {
      length += signed.batch.posts.length
      this.append(signed, { ...head, length })
    }
  }

  /**
   * Returns about a page of batches up to a height, starting with the one that holds message `from`.
   * @returns no batches if the log does not hold that message
   */
  page(from: number, height: number): { first: number; batches: SignedBatch[] } {
    if (from < this.first || from >= this.head.length) return { first: from, batches: [] }
    const start = this.#batches.findLastIndex(({ first }) => first <= from)
    const batches: SignedBatch[] = []
    let bytes = 0
    for (let at = start; bytes < PAGE_BYTES; at++) {
      const signed = this.#batches[at]?.signed
      if (signed === undefined || signed.batch.height > height) break
      batches.push(signed)
      bytes += SignedBatch.value_serializedSize(signed)
    }
    return { first: this.#batches[start]?.first ?? from, batches }
  }
}
