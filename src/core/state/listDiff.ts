/**
 * Finds the positions at which two SSZ lists differ by comparing their Merkle trees and skipping
 * shared subtrees.
 */
import type { MerkleNode } from '../encoding/ssz.ts'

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
  visit: (position: number, before: MerkleNode | null, after: MerkleNode | null) => void
): void {
  const lengthOf = (list: MerkleNode | null): number => (list === null ? 0 : type.tree_getLength(list))
  const oldLength = lengthOf(before)
  const newLength = lengthOf(after)
  const descend = (old: MerkleNode | null, updated: MerkleNode | null, depth: number, position: number): void => {
    if (old === updated || position * 2 ** depth >= Math.max(oldLength, newLength)) return
    if (depth === 0) return visit(position, position < oldLength ? old : null, position < newLength ? updated : null)
    descend(old && old.left, updated && updated.left, depth - 1, 2 * position)
    descend(old && old.right, updated && updated.right, depth - 1, 2 * position + 1)
  }
  // The left child of a list's root holds the elements, and the right child holds the length.
  descend(before && before.left, after && after.left, type.chunkDepth, 0)
}
