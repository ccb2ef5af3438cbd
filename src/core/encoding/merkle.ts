/**
 * Binary Merkle trees whose number of values is a power of two. Leaves and inner nodes are hashed
 * with different tags, so an inner node cannot be presented as a value. This prevents a
 * second-preimage attack, as in RFC 9162, section 2.1.
 */
import { concat, utf8 } from './bytes.ts'
import { HASH_BYTES, sha256, taggedHash } from '../crypto/hash.ts'
import { assert } from '../result.ts'

/**
 * A tree stored as one flat array. Node i starts at byte 32·i and has the children 2i and 2i + 1.
 * Node 1 is the root, and the leaf of value v is node `count + v`.
 */
export interface MerkleTree {
  readonly nodes: Uint8Array
  /** The number of values, a power of two. */
  readonly count: number
}

const TAG_NODE = 'merkle-node'

/**
 * The maximum number of values in one in-memory tree. The nodes of such a tree fill an array of 1
 * GiB.
 */
const MAX_VALUES = 1 << 24

function leafHash(value: Uint8Array): Uint8Array {
  return taggedHash('merkle-leaf', value)
}

/**
 * The buffer that holds the hash input for a pair of child nodes, in the layout of `taggedHash`.
 * All calls reuse it, because a tree hashes thousands of pairs.
 */
const pairMessage = concat(Uint8Array.of(TAG_NODE.length), utf8(TAG_NODE), new Uint8Array(2 * HASH_BYTES))
const LEFT_OFFSET = 1 + TAG_NODE.length

function pairHash(left: Uint8Array, right: Uint8Array): Uint8Array {
  pairMessage.set(left, LEFT_OFFSET)
  pairMessage.set(right, LEFT_OFFSET + HASH_BYTES)
  return sha256(pairMessage)
}

function isPowerOfTwo(count: number): boolean {
  return Number.isInteger(count) && count >= 1 && count <= MAX_VALUES && (count & (count - 1)) === 0
}

function nodeAt(nodes: Uint8Array, number: number): Uint8Array {
  return nodes.subarray(number * HASH_BYTES, (number + 1) * HASH_BYTES)
}

/**
 * Builds the whole tree in memory.
 * @param count the number of values, a power of two
 * @param valueAt returns the value at an index from 0 to count − 1; it may have any length
 */
export function merkleTree(count: number, valueAt: (index: number) => Uint8Array): MerkleTree {
  assert(isPowerOfTwo(count), 'the number of values in a Merkle tree must be a power of two')
  const nodes = new Uint8Array(2 * count * HASH_BYTES)
  for (let index = 0; index < count; index++) nodes.set(leafHash(valueAt(index)), (count + index) * HASH_BYTES)
  return buildInnerNodes(nodes, count)
}

/** Computes all nodes above the bottom row, which the caller has filled. */
function buildInnerNodes(nodes: Uint8Array, count: number): MerkleTree {
  for (let number = count - 1; number >= 1; number--)
    nodes.set(pairHash(nodeAt(nodes, 2 * number), nodeAt(nodes, 2 * number + 1)), number * HASH_BYTES)
  return { nodes, count }
}

/**
 * Builds the upper part of a tree from the roots of its subtrees.
 * @param roots the concatenated roots; their number must be a power of two
 */
export function treeFromRoots(roots: Uint8Array): MerkleTree {
  const count = roots.length / HASH_BYTES
  assert(isPowerOfTwo(count), 'the number of subtree roots must be a power of two')
  const nodes = new Uint8Array(2 * count * HASH_BYTES)
  nodes.set(roots, count * HASH_BYTES)
  return buildInnerNodes(nodes, count)
}

export function rootOf(tree: MerkleTree): Uint8Array {
  return nodeAt(tree.nodes, 1).slice()
}

/** Computes only the root, holding one node per level in memory. */
export function merkleRoot(count: number, valueAt: (index: number) => Uint8Array): Uint8Array {
  assert(isPowerOfTwo(count), 'the number of values in a Merkle tree must be a power of two')
  const stack: Uint8Array[] = []
  for (let index = 0; index < count; index++) {
    let node = leafHash(valueAt(index))
    for (let pairs = index; pairs % 2 === 1; pairs = (pairs - 1) / 2) node = pairHash(stack.pop()!, node)
    stack.push(node)
  }
  return stack[0]!
}

/**
 * Returns the inclusion proof of a value, which is its sibling at each level from the leaf upwards.
 */
export function merklePath(tree: MerkleTree, index: number): Uint8Array[] {
  assert(index >= 0 && index < tree.count, 'the value index must be within the Merkle tree')
  const siblings: Uint8Array[] = []
  for (let number = tree.count + index; number > 1; number >>= 1) siblings.push(nodeAt(tree.nodes, number ^ 1).slice())
  return siblings
}

/**
 * Computes the root from a value and its path. A matching root proves the value's position only if
 * the tree height is fixed, so the caller must first check the number of siblings against the
 * expected height.
 */
export function rootFromPath(value: Uint8Array, index: number, siblings: readonly Uint8Array[]): Uint8Array {
  let position = index
  let node = leafHash(value)
  for (const sibling of siblings) {
    node = position % 2 === 0 ? pairHash(node, sibling) : pairHash(sibling, node)
    position = Math.floor(position / 2)
  }
  return node
}
