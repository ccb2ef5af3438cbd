/**
 * Finds the positions at which two SSZ lists differ by comparing their Merkle trees and skipping
 * shared subtrees.
 */
import type { MerkleNode } from '../ssz'

/** The subset of an SSZ list type that the comparison uses. */
interface AnyList {
  readonly chunkDepth: number
  tree_getLength(node: MerkleNode): number
}

/**
 * @param visit called for each differing position, in ascending order. A node is null if that list
 *   has no element at the position.
 * @throws an SSZ library error if a partial tree lacks a node that must be compared
 */
export function visitChanges(
  type: AnyList,
  before: MerkleNode | null,
  after: MerkleNode | null,
  visit: (place: number, before: MerkleNode | null, after: MerkleNode | null) => void
): void {
  const lengthOf = (list: MerkleNode | null): number => (list === null ? 0 : type.tree_getLength(list))
  const [oldLength, newLength] = [lengthOf(before), lengthOf(after)]
  const down = (old: MerkleNode | null, young: MerkleNode | null, depth: number, place: number): void => {
    if (old === young || place * 2 ** depth >= Math.max(oldLength, newLength)) return
    if (depth === 0) return visit(place, place < oldLength ? old : null, place < newLength ? young : null)
    down(old && old.left, young && young.left, depth - 1, 2 * place)
    down(old && old.right, young && young.right, depth - 1, 2 * place + 1)
  }
  // The left child of a list's root holds the elements, and the right child holds the length.
  down(before && before.left, after && after.left, type.chunkDepth, 0)
}
