/** Indexes the plot registry by owner. */
import { cachedHex } from '../encoding/bytes.ts'
import type { Plot } from '../schema.ts'
import type { MerkleNode } from '../encoding/ssz.ts'
import { visitChanges } from './listDiff.ts'

/** The subset of the plot registry's view that the index uses. */
interface PlotList {
  readonly node: MerkleNode
  readonly type: Parameters<typeof visitChanges>[0] & { readonly elementType: { tree_toValue(node: MerkleNode): Plot } }
}

/**
 * Maps each owner to the positions of its plots in the plot registry. One index serves all branches
 * of the chain. Before answering a query, the index updates itself with the differences between the
 * queried registry and the previous one. It therefore stores nothing per state, and registering a
 * plot does not read all other plots.
 */
export class PlotIndex {
  #node: MerkleNode | null = null
  /** The owner's public key, in hex, for each position. */
  readonly #owners: (string | null)[] = []
  readonly #positions = new Map<string, Set<number>>()

  /**
   * @returns the registry positions of the owner's plots, in an order that may differ between
   *   nodes. The result is valid only until the next call.
   */
  positionsOf(owner: Uint8Array, { type, node }: PlotList): Iterable<number> {
    visitChanges(type, this.#node, node, (position, _before, after) =>
      this.#setOwner(position, after === null ? null : cachedHex(type.elementType.tree_toValue(after).owner))
    )
    this.#node = node
    return this.#positions.get(cachedHex(owner)) ?? []
  }

  #setOwner(position: number, owner: string | null): void {
    const former = this.#owners[position] ?? null
    this.#owners[position] = owner
    if (former === owner) return
    if (former !== null) {
      const remaining = this.#positions.get(former)!
      remaining.delete(position)
      if (remaining.size === 0) this.#positions.delete(former)
    }
    if (owner === null) return
    const own = this.#positions.get(owner)
    if (own === undefined) this.#positions.set(owner, new Set([position]))
    else own.add(position)
  }
}
