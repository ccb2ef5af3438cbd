/** Writes a server's `blocks` feed: one message for each certificate, and each recovery checkpoint. */
import type { BlockEntry } from '#core/chain/blockTree'
import { MAX_BLOCK_BYTES, MAX_RANGE_BLOCKS } from '#core/limits'
import { Block } from '#core/schema'
import type { Certificate, Transaction } from '#core/schema'
import type { NodeContext } from '../base/nodeContext.ts'
import { wholeBlock } from '../storage/storedBlock.ts'

/** The most block data in one message, which every follower gets at once. Each fetches a longer run by itself. */
const MAX_MESSAGE_BYTES = 2 * MAX_BLOCK_BYTES
/** A checkpoint is repeated at this interval until a block includes it, because it may name a follower that missed it. */
const REPEAT_SLOTS = 4

export class FeedWriter {
  readonly context: NodeContext
  #checkpoint: { transaction: Transaction; sentAt: number } | null = null

  constructor(context: NodeContext) {
    this.context = context
  }

  /** @param certificate null if a recovery checkpoint has finalised the blocks */
  sendBlocks(finals: readonly BlockEntry[], certificate: Certificate | null): void {
    const all = finals.map(wholeBlock)
    const bytes = all.reduce((sum, block) => sum + Block.value_serializedSize(block), 0)
    const blocks = all.length <= MAX_RANGE_BLOCKS && bytes <= MAX_MESSAGE_BYTES ? all : all.slice(-1)
    const value = { blocks, certificate: certificate === null ? [] : [certificate] }
    this.context.effect({ type: 'broadcast', feed: 'blocks', message: { kind: 'rangeReply', value } })
  }

  /**
   * @param transaction the published checkpoint that no final block includes yet
   * @returns when to call again
   */
  sendCheckpoint(transaction: Transaction | null, now: number): number {
    if (transaction === null) return Infinity
    const repeatMs = REPEAT_SLOTS * this.context.tree.final.state!.config.slotMs
    // Room time may have stepped back since the last message.
    if (this.#checkpoint?.transaction !== transaction || Math.abs(now - this.#checkpoint.sentAt) >= repeatMs) {
      this.#checkpoint = { transaction, sentAt: now }
      this.context.effect({ type: 'broadcast', feed: 'blocks', message: { kind: 'transaction', value: transaction } })
    }
    return this.#checkpoint.sentAt + repeatMs
  }
}
