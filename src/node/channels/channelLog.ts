/** Holds the newest batches of one channel without a gap, and finds them by message number. */
import { Batch, PAGE_BYTES } from '../../core/channels/schema'
import type { ChannelHead } from '../../core/channels/schema'

/** What a decoded message takes in memory besides its bytes. */
const MESSAGE_OVERHEAD_BYTES = 400

export class ChannelLog {
  /** In ascending order, each with the number of its first message. */
  #batches: { first: number; batch: Batch }[] = []
  /** An estimate of the memory that the batches take. */
  bytes = 0
  /** The final height from which the store may be searched again for the earlier batches. */
  searchAt = 0

  /** @param head the channel after its newest batch */
  constructor(public head: ChannelHead) {}

  /** The number of the first message that the log holds. */
  get first(): number {
    return this.#batches[0]?.first ?? this.head.length
  }

  get batches(): Batch[] {
    return this.#batches.map(({ batch }) => batch)
  }

  /** Adds the batch that has led to `head`. */
  append(batch: Batch, head: ChannelHead): void {
    this.head = head
    this.#batches.push({ first: head.length - batch.posts.length, batch })
    this.bytes += Batch.value_serializedSize(batch) + MESSAGE_OVERHEAD_BYTES * batch.posts.length
  }

  /** Adds all batches before the first. */
  complete(earlier: readonly Batch[]): void {
    const all = [...earlier, ...this.batches]
    const { head } = this
    let length = 0
    this.#batches = []
    this.bytes = 0
    for (const batch of all) this.append(batch, { ...head, length: (length += batch.posts.length) })
  }

  /**
   * Returns about a page of batches up to a height, starting with the one that holds message `from`.
   * @returns no batches if the log does not hold that message
   */
  page(from: number, height: number): { first: number; batches: Batch[] } {
    const start = from < this.head.length ? this.#batches.findLastIndex(({ first }) => first <= from) : -1
    const batches: Batch[] = []
    for (let at = start, bytes = 0; bytes < PAGE_BYTES; at++) {
      const batch = this.#batches[at]?.batch
      if (batch === undefined || batch.height > height) break
      batches.push(batch)
      bytes += Batch.value_serializedSize(batch)
    }
    return { first: this.#batches[start]?.first ?? from, batches }
  }
}
