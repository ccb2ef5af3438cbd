/**
 * Maintains a sorted list of a round's blocks, best first. Only blocks with a notarised parent are
 * listed. The list is updated incrementally, because it is queried for every incoming block.
 */
import type { BlockEntry } from '../chain/blockTree.ts'

type Order = (a: BlockEntry, b: BlockEntry) => number

export class RankedBlocks {
  #source: readonly BlockEntry[] = []
  #parents: readonly BlockEntry[] = []
  /** The number of blocks in `#source` that have already been processed. */
  #scanned = 0
  #entries: BlockEntry[] = []

  /**
   * Returns the blocks of `source` that are built on one of `parents`, sorted by `order`.
   * @param source The tree's array for the height, which is appended to in place and replaced when
   *   a block is removed.
   */
  among(source: readonly BlockEntry[], parents: readonly BlockEntry[], order: Order): readonly BlockEntry[] {
    if (
      this.#source !== source ||
      this.#parents.length !== parents.length ||
      this.#parents.some((parent, i) => parent !== parents[i])
    ) {
      this.#source = source
      this.#parents = parents
      this.#scanned = 0
      this.#entries = []
    }
    for (; this.#scanned < source.length; this.#scanned++) {
      const entry = source[this.#scanned]!
      if (parents.some(({ hash }) => hash === entry.parent)) insert(this.#entries, entry, order)
    }
    return this.#entries
  }
}

function insert(entries: BlockEntry[], entry: BlockEntry, order: Order): void {
  let low = 0
  for (let high = entries.length; low < high;) {
    const middle = (low + high) >> 1
    if (order(entries[middle]!, entry) <= 0) low = middle + 1
    else high = middle
  }
  entries.splice(low, 0, entry)
}
