/**
 * Recomputes a state root without using the hashes cached in its tree: records are serialised,
 * deserialised and hashed again. The work is split into steps, so that the caller can run other
 * tasks in between.
 *
 * A list can hold a million records, so one pass covers only those that have changed and one page of
 * the others. It takes the cached hashes of the rest. Successive passes cover every page in turn.
 */
import { sha256 } from '../crypto/hash.ts'
import { concat } from '../encoding/bytes.ts'
import { State } from '../schema.ts'
import {
  ContainerNodeStructType,
  ContainerType,
  getNodesAtDepth,
  ListCompositeType,
  zeroNode
} from '../encoding/ssz.ts'
import type { MerkleNode } from '../encoding/ssz.ts'
import type { WorldState } from './worldState.ts'

/** Each pass covers this many unchanged records of each list, which takes a few tens of milliseconds. */
export const RECORDS_PER_PAGE = 128

export interface Pass {
  /** The state of the previous pass, or null if the state has just been loaded, which hashes it. */
  previous: WorldState | null
  /** The number of earlier passes, which selects the page of each list. */
  number: number
}

interface ListType {
  readonly elementType: unknown
  readonly chunkDepth: number
  tree_getLength(node: MerkleNode): number
}

interface AnyType {
  serialize(value: unknown): Uint8Array
  deserialize(bytes: Uint8Array): unknown
  hashTreeRoot(value: unknown): Uint8Array
  tree_toValue(node: MerkleNode): unknown
  tree_getFromNode(node: MerkleNode): unknown
  readonly isBasic: boolean
}

/** Yields after each record, and returns the root. */
export function* recomputeRoot(state: WorldState, { previous, number }: Pass): Generator<void, Uint8Array> {
  return yield* rootOf(State, state.view.node, (previous ?? state).view.node, number)
}

/** @param before the node at the same place in the previous state, or null if everything below `node` must be covered */
function* rootOf(
  type: unknown,
  node: MerkleNode,
  before: MerkleNode | null,
  pass: number
): Generator<void, Uint8Array> {
  if (type instanceof ListCompositeType) return yield* rootOfList(type, node, before, pass)
  if (type instanceof ContainerType && !(type instanceof ContainerNodeStructType)) {
    const fieldsOf = (parent: MerkleNode) => getNodesAtDepth(parent, type.depth, 0, type.fieldsEntries.length)
    const nodes = fieldsOf(node)
    const nodesBefore = before === null ? [] : fieldsOf(before)
    const roots: Uint8Array[] = []
    for (const [i, { fieldType }] of type.fieldsEntries.entries())
      roots.push(yield* rootOf(fieldType, nodes[i]!, nodesBefore[i] ?? null, pass))
    return merkle(roots, type.depth)
  }
  const plain = type as AnyType
  const value = plain.isBasic ? plain.tree_getFromNode(node) : plain.tree_toValue(node)
  return plain.hashTreeRoot(plain.deserialize(plain.serialize(value)))
}

function* rootOfList(
  type: ListType,
  list: MerkleNode,
  before: MerkleNode | null,
  pass: number
): Generator<void, Uint8Array> {
  const length = type.tree_getLength(list)
  const lengthBefore = before === null ? 0 : type.tree_getLength(before)
  const pageStart = RECORDS_PER_PAGE * (pass % Math.max(1, Math.ceil(length / RECORDS_PER_PAGE)))

  /** Returns the root of the subtree that holds 2^depth records from position `first` on. */
  function* subtreeRoot(
    node: MerkleNode,
    old: MerkleNode | null,
    depth: number,
    first: number
  ): Generator<void, Uint8Array> {
    if (first >= length) return zeroNode(depth).root
    const isOnPage = first < pageStart + RECORDS_PER_PAGE && first + 2 ** depth > pageStart
    if (node === old && !isOnPage) return node.root
    if (depth === 0) {
      const root = yield* rootOf(type.elementType, node, null, pass)
      yield
      return root
    }
    const known = first < lengthBefore ? old : null
    const left = yield* subtreeRoot(node.left, known && known.left, depth - 1, first)
    const right = yield* subtreeRoot(node.right, known && known.right, depth - 1, first + 2 ** (depth - 1))
    return sha256(concat(left, right))
  }

  // The left child of a list's root holds the elements, and the right child holds the length.
  const elementsRoot = yield* subtreeRoot(list.left, before && before.left, type.chunkDepth, 0)
  const mixed = new Uint8Array(32)
  new DataView(mixed.buffer).setUint32(0, length, true)
  return sha256(concat(elementsRoot, mixed))
}

/**
 * Returns the Merkle root of these leaves in a tree of the given depth, padded with zeros (see
 * "Merkleization" in the SSZ specification).
 */
function merkle(leaves: readonly Uint8Array[], depth: number): Uint8Array {
  let level = leaves
  let zero: Uint8Array = new Uint8Array(32)
  for (let i = 0; i < depth; i++) {
    const above: Uint8Array[] = []
    for (let at = 0; at < level.length; at += 2) above.push(sha256(concat(level[at]!, level[at + 1] ?? zero)))
    level = above
    zero = sha256(concat(zero, zero))
  }
  return level[0] ?? zero
}
