/** Follows the final blocks of all validators, and detects any two that conflict. */
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import { toHex } from '#core/encoding/bytes'
import { TestnetError } from './testnetError.ts'
import type { FinalBlock } from './types.ts'

/** The number of recent heights whose final blocks are compared: an hour at the default interval. */
const REMEMBERED_HEIGHTS = 18_000

export class FinalChain {
  /** The first conflict between two nodes. It is never cleared. */
  conflict: TestnetError | null = null
  #tip: BlockEntry | null = null
  /** By height, the first block that became final and the node that finalised it. */
  readonly #firsts = new Map<number, { hash: string; node: number }>()

  /** The highest block that any node has finalised. A node must have started. */
  get tip(): BlockEntry {
    return this.#tip!
  }

  /**
   * Records a node's newest final block.
   * @returns the blocks that no node had finalised before, in ascending height
   */
  observe(node: number, tree: Pick<BlockTree, 'final' | 'get'>): BlockEntry[] {
    const known = this.#tip?.height ?? tree.final.height - 1
    const fresh: BlockEntry[] = []
    let entry: BlockEntry | undefined = tree.final
    for (; entry !== undefined && entry.height > known; entry = tree.get(entry.parent)) fresh.unshift(entry)
    // A hash covers all earlier blocks, so one comparison checks the node's whole chain.
    if (entry !== undefined) this.#compare(node, entry)
    for (const { height, hash } of fresh) this.#firsts.set(height, { hash, node })
    for (const height of this.#firsts.keys()) {
      if (this.#firsts.size <= REMEMBERED_HEIGHTS) break
      this.#firsts.delete(height)
    }
    this.#tip = fresh.at(-1) ?? this.#tip
    return fresh
  }

  #compare(node: number, { height, hash }: BlockEntry): void {
    const first = this.#firsts.get(height)
    if (first === undefined || first.hash === hash) return
    this.conflict ??= new TestnetError(
      'disagreement',
      `At height ${height}, node ${first.node} finalised block ${first.hash} and node ${node} finalised block ${hash}.`
    )
  }
}

export function describeBlock({ height, hash, state }: BlockEntry): FinalBlock {
  return { height, hash, stateRoot: toHex(state!.root) }
}
