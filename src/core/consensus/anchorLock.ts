/**
 * Keeps everything that the anchor signs on one chain (R23).
 *
 * Once the anchor has signed a block's finalisation, that block may be final on another node. The
 * other validators may be one person with many keys, who can notarise a rival. So the anchor is
 * *locked* on the block, and ignores every branch without it. Those keys can also notarise a block
 * that is dated years ahead, so the anchor ignores a block until its own clock has reached it (R10).
 */
import type { BlockEntry, BlockTree } from '../chain/blockTree.ts'
import { isQuorum } from '../state/worldState.ts'
import type { ValidatorSet } from '../state/worldState.ts'
import type { RoundRecord } from './roundRecord.ts'

export class AnchorLock {
  readonly tree: BlockTree
  readonly anchor: string
  /** The highest block whose finalisation the anchor has committed to. All lower ones are its ancestors. */
  #highest = { height: 0, hash: '' }

  /** The notarised blocks whose time has come. They stay here if the clock is set back. */
  readonly #timely = new WeakSet<BlockEntry>()

  /** @param anchor the anchor's public key in hex */
  constructor(tree: BlockTree, anchor: string) {
    this.tree = tree
    this.anchor = anchor
  }

  /** The locked block, unless it is final already or a damaged database has lost it. */
  get block(): BlockEntry | null {
    return this.#isOpen ? (this.tree.get(this.#highest.hash) ?? null) : null
  }

  get #isOpen(): boolean {
    return this.#highest.height > this.tree.final.height
  }

  lockOn({ height, hash }: { height: number; hash: string }): void {
    if (height > this.#highest.height) this.#highest = { height, hash }
  }

  /** The anchor's own checkpoint replaces the lock. Only a forced one can contradict it. */
  release(): void {
    this.#highest = { height: 0, hash: '' }
  }

  noteTimely(entry: BlockEntry): void {
    this.#timely.add(entry)
  }

  /** Whether the anchor may build on a notarised block, and finalise it. */
  accepts(entry: BlockEntry): boolean {
    return this.#allows(entry) && (entry.height <= this.#highest.height || this.#timely.has(entry))
  }

  /** Whether a block is an ancestor or a descendant of the locked one. */
  #allows(entry: BlockEntry): boolean {
    if (!this.#isOpen) return true
    const { block, tree } = this
    return block !== null && (tree.isAncestor(block, entry) || tree.isAncestor(entry, block))
  }

  /** Whether making this block the final one would keep the locked block final too. */
  isKeptBy(entry: BlockEntry): boolean {
    return this.#allows(entry) && entry.height >= this.#highest.height
  }

  /** Whether the others' votes of this kind need only the anchor's to be a quorum. */
  completesQuorum(record: RoundRecord, kind: number, hash: string, { weights, total }: ValidatorSet): boolean {
    return isQuorum(record.weightOf(kind, hash) + (weights.get(this.anchor) ?? 0), total)
  }
}
