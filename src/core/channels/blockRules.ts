/** The rules for the messages of a whole block (R21): how many it may hold, and how it commits to them. */
import { cachedHex, fromHex } from '../encoding/bytes.ts'
import { MAX_BLOCK_POSTS, MAX_BLOCK_POSTS_PER_SENDER } from '../limits.ts'
import type { Header, Transaction } from '../schema.ts'
import { findChannel, minuteOf, writeChannel } from '../state/channels.ts'
import type { StateEdit } from '../state/worldState.ts'
import { TX_POST } from '../transactions/dispatcher.ts'
import { batchesOf, nextDigest } from './batches.ts'

/** Counts a block's messages. One over the limit is not invalid, but must wait for a later block. */
export class PostQuota {
  readonly #bySender = new Map<string, number>()
  #total = 0

  allows({ kind, sender }: Transaction): boolean {
    return (
      kind !== TX_POST ||
      (this.#total < MAX_BLOCK_POSTS && (this.#bySender.get(cachedHex(sender)) ?? 0) < MAX_BLOCK_POSTS_PER_SENDER)
    )
  }

  count({ kind, sender }: Transaction): void {
    if (kind !== TX_POST) return
    const key = cachedHex(sender)
    this.#bySender.set(key, (this.#bySender.get(key) ?? 0) + 1)
    this.#total++
  }
}

/** Extends the digest of each channel to which the block has posted. */
export function settleChannels(
  edit: StateEdit,
  header: Pick<Header, 'height' | 'timestamp' | 'seed'>,
  transactions: readonly Transaction[]
): void {
  for (const [id, batch] of batchesOf(header, transactions, edit)) {
    const { head, place } = findChannel(edit, fromHex(id)!)!
    const digest = nextDigest(head.digest, batch)
    writeChannel(edit, place, { ...head, digest, postedAtMinute: minuteOf(header.timestamp) })
  }
}
