/**
 * An in-memory index from transaction id to final block. It covers consecutive blocks up to the
 * newest final one, and grows backwards from the stored blocks when a look-up needs older ones.
 */
import type { FinalTransaction } from '#shared/chain/lookups'
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import { toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { Block } from '#core/schema'
import type { Transaction } from '#core/schema'
import type { NodeStore } from '../../ports'
import { idOf } from '../../transactions/journal'

/** A look-up by transaction id searches at most this many of the newest final blocks. */
export const MAX_INDEXED_BLOCKS = 10_000
/** A look-up by transaction id searches at most this many of the newest final transactions. */
export const MAX_INDEXED_TRANSACTIONS = 100_000

interface IndexedBlock {
  height: number
  hash: string
  ids: string[]
}

export class FinalIndex {
  readonly #byId = new Map<string, IndexedBlock>()
  readonly #byHeight = new Map<number, IndexedBlock>()
  /** The newest block below the indexed ones. */
  #below: { height: number; hash: string }
  #newestHeight: number
  /** Set once a block did not fit, so that further look-ups do not read it again. */
  #isFull = false
  #extending: Promise<boolean> | null = null

  constructor(
    readonly tree: BlockTree,
    readonly store: Pick<NodeStore, 'block'>,
    readonly limits = { blocks: MAX_INDEXED_BLOCKS, transactions: MAX_INDEXED_TRANSACTIONS }
  ) {
    this.#below = { height: tree.final.height, hash: tree.final.hash }
    this.#newestHeight = tree.final.height
  }

  /** The height of the oldest indexed block. */
  get oldestHeight(): number {
    return this.#below.height + 1
  }

  /** Adds the block that follows the newest indexed one, and drops the oldest ones if necessary. */
  append({ height, hash, transactions }: BlockEntry): void {
    this.#add({ height, hash, ids: (transactions ?? []).map(idOf) })
    this.#newestHeight = height
    while (this.#byHeight.size > this.limits.blocks || this.#byId.size > this.limits.transactions) {
      const oldest = this.#byHeight.get(this.oldestHeight)!
      this.#byHeight.delete(oldest.height)
      for (const id of oldest.ids) this.#byId.delete(id)
      this.#below = { height: oldest.height, hash: oldest.hash }
      this.#isFull = true
    }
  }

  get(id: string): FinalTransaction | null {
    const block = this.#byId.get(id)
    if (block === undefined) return null
    return { id, status: 'final', height: block.height, blockHash: block.hash, index: block.ids.indexOf(id) }
  }

  /**
   * Indexes one older block. Concurrent callers share the read.
   * @returns false if the index is full or the node does not store an older block
   */
  extend(): Promise<boolean> {
    return (this.#extending ??= this.#extend().finally(() => (this.#extending = null)))
  }

  async #extend(): Promise<boolean> {
    const { height, hash } = this.#below
    if (height === 0 || this.#isFull || this.#newestHeight - height >= this.limits.blocks) return false
    const block = await this.#read(hash)
    if (block === null) return false
    this.#isFull ||= this.#byId.size + block.transactions.length > this.limits.transactions
    if (this.#isFull) return false
    this.#add({ height, hash, ids: block.transactions.map(idOf) })
    this.#below = { height: height - 1, hash: block.parent }
    return true
  }

  async #read(hash: string): Promise<{ parent: string; transactions: readonly Transaction[] } | null> {
    const entry = this.tree.get(hash)
    if (entry?.transactions != null) return { parent: entry.parent, transactions: entry.transactions }
    const stored = await this.store.block(hash)
    const block = stored === null ? null : decode(Block, stored.bytes)
    return block?.ok === true
      ? { parent: toHex(block.value.header.parent), transactions: block.value.transactions }
      : null
  }

  #add(block: IndexedBlock): void {
    this.#byHeight.set(block.height, block)
    for (const id of block.ids) this.#byId.set(id, block)
  }
}
