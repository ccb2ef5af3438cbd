/** An in-memory index from transaction id to final block. It covers the newest blocks, which the store may not have yet. */
import type { FinalTransaction } from '#shared/chain/lookups'
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import { idOf } from '../../transactions/journal.ts'

/** The most blocks and transactions in the index. Older ones are found in the store. */
const LIMITS = { blocks: 10_000, transactions: 100_000 }

interface IndexedBlock {
  height: number
  hash: string
  ids: string[]
}

export class FinalIndex {
  readonly limits: typeof LIMITS
  readonly #byId = new Map<string, IndexedBlock>()
  /** Oldest first. */
  readonly #blocks: IndexedBlock[] = []

  /** Starts with the final blocks that the tree holds. */
  constructor(tree: Pick<BlockTree, 'final' | 'get'>, limits = LIMITS) {
    this.limits = limits
    const held: BlockEntry[] = []
    for (let at = tree.get(tree.final.hash); at !== undefined; at = tree.get(at.parent)) held.push(at)
    for (const block of held.reverse()) this.append(block)
  }

  /** Adds the block that follows the newest indexed one, and drops the oldest ones if necessary. */
  append({ height, hash, transactions }: BlockEntry): void {
    const block = { height, hash, ids: (transactions ?? []).map(idOf) }
    this.#blocks.push(block)
    for (const id of block.ids) this.#byId.set(id, block)
    while (this.#blocks.length > this.limits.blocks || this.#byId.size > this.limits.transactions)
      for (const id of this.#blocks.shift()!.ids) this.#byId.delete(id)
  }

  get(id: string): FinalTransaction | null {
    const block = this.#byId.get(id)
    if (block === undefined) return null
    return { id, status: 'final', height: block.height, blockHash: block.hash, index: block.ids.indexOf(id) }
  }
}
