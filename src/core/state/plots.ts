/** Indexes the plot registry by owner. */
import { hexOf } from '../bytes'
import type { Plot } from '../schema'
import type { MerkleNode } from '../ssz'
import { visitChanges } from './changedPlaces'

/** The subset of the plot registry's view that the index uses. */
interface PlotList {
  readonly node: MerkleNode
  readonly type: Parameters<typeof visitChanges>[0] & { readonly elementType: { tree_toValue(node: MerkleNode): Plot } }
}

/**
 * Maps owners to plot positions, for all branches of the chain. A query first applies the
 * difference between the requested registry and the one queried last. The index therefore stores
 * nothing per state, and registering a plot does not read all other plots.
 */
export class PlotIndex {
  #node: MerkleNode | null = null
  /** The owner's public key, in hex, for each position. */
  readonly #owners: (string | null)[] = []
  readonly #places = new Map<string, Set<number>>()

  /**
   * @returns the owner's positions, in an order that may differ between nodes. The result is valid
   *   only until the next call.
   */
  placesOf(owner: Uint8Array, { type, node }: PlotList): Iterable<number> {
    visitChanges(type, this.#node, node, (place, _before, after) =>
      this.#note(place, after === null ? null : hexOf(type.elementType.tree_toValue(after).owner))
    )
    this.#node = node
    return this.#places.get(hexOf(owner)) ?? []
  }

  #note(place: number, owner: string | null): void {
    const former = this.#owners[place] ?? null
    this.#owners[place] = owner
    if (former === owner) return
    if (former !== null) {
      const left = this.#places.get(former)!
      left.delete(place)
      if (left.size === 0) this.#places.delete(former)
    }
    if (owner === null) return
    const own = this.#places.get(owner)
    if (own === undefined) this.#places.set(owner, new Set([place]))
    else own.add(place)
  }
}
