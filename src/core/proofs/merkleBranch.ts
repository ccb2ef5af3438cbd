/**
 * Builds and verifies SSZ Merkle branches, which lead from a node to the root with one sibling per
 * level (see "Merkleization" and "generalized indices" in the SimpleSerialize specification). A
 * generalised index identifies a node: the root is 1, and the children of k are 2k and 2k + 1. The
 * bits after the leading 1 give the route from the root.
 *
 * A path such as `['agents', 'records', 3]` is converted to an index using only the schema, so the
 * verifier never has to trust the prover about a value's position.
 */
import { concat } from '../encoding/bytes.ts'
import type { Schema } from '../encoding/codec.ts'
import { sha256 } from '../crypto/hash.ts'
import { assert, fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { createProof, ProofType } from '../encoding/ssz.ts'
import type { MerkleNode } from '../encoding/ssz.ts'

/** A sequence of field names and list indices, starting at the root of a schema. */
export type Path = readonly (string | number)[]

/**
 * The parts of a composite SSZ type that path resolution needs: a container's fields, or a list's
 * element type, size and element positions.
 */
export interface CompositeSchema {
  readonly fields?: Readonly<Record<string, unknown>>
  readonly elementType?: unknown
  readonly limit?: number
  readonly length?: number
  getPropertyGindex?(index: never): bigint | null
}

/** The SSZ type at the end of a path, whose values can be serialised and hashed. */
export interface ValueSchema extends Schema<unknown> {
  readonly isBasic: boolean
  hashTreeRoot(value: unknown): Uint8Array
  tree_toValue(node: MerkleNode): unknown
}

export interface PathTarget {
  /** The node's generalised index. */
  gindex: bigint
  type: ValueSchema
}

/** The maximum depth of a Merkle branch. The deepest value in any schema is well within it. */
export const MAX_BRANCH_DEPTH = 96
/** The maximum number of steps in a path: twice the typical four (subtree, list, index, field). */
const MAX_PATH_STEPS = 8

/** Returns a node's depth below the root, which is also the length of its branch. */
export function depthOf(gindex: bigint): number {
  return gindex.toString(2).length - 1
}

/**
 * Resolves one step of a path, or returns null if there is no such field or index. This function
 * computes field indices itself. The SSZ library cannot do so for records that it stores as plain
 * values, even though their fields are part of the Merkle tree.
 */
function stepInto(type: CompositeSchema, step: string | number): PathTarget | null {
  if (typeof step === 'string') {
    const names = Object.keys(type.fields ?? {})
    const fieldIndex = names.indexOf(step)
    // A container is a tree of its fields, with the leaves padded to a power of two.
    if (fieldIndex === -1) return null
    let leaves = 1
    while (leaves < names.length) leaves *= 2
    return { gindex: BigInt(leaves + fieldIndex), type: type.fields![step] as ValueSchema }
  }
  const size = type.length ?? type.limit
  if (type.elementType === undefined || size === undefined || !Number.isSafeInteger(step) || step < 0 || step >= size)
    return null
  const gindex = type.getPropertyGindex?.(step as never) ?? null
  return gindex === null ? null : { gindex, type: type.elementType as ValueSchema }
}

/**
 * Resolves a path to a generalised index and a type.
 * @returns `bad-path` if the schema has no such field, or an index exceeds a list's limit
 */
export function resolvePath(schema: CompositeSchema, path: Path): Result<PathTarget> {
  if (path.length === 0 || path.length > MAX_PATH_STEPS)
    return fail('bad-path', `the path has ${path.length} steps, but must have 1 to ${MAX_PATH_STEPS}`)
  let target: PathTarget = { gindex: 1n, type: schema as unknown as ValueSchema }
  for (const step of path) {
    const next = stepInto(target.type as unknown as CompositeSchema, step)
    if (next === null) return fail('bad-path', `the schema has no field or index “${String(step)}”`)
    target = { gindex: concatGindex(target.gindex, next.gindex), type: next.type }
  }
  return depthOf(target.gindex) <= MAX_BRANCH_DEPTH
    ? ok(target)
    : fail('bad-path', `the path is deeper than ${MAX_BRANCH_DEPTH} levels`)
}

/** Converts an index within the subtree at `top` to an index within the whole tree. */
function concatGindex(top: bigint, inner: bigint): bigint {
  const depth = BigInt(depthOf(inner))
  return (top << depth) + inner - (1n << depth)
}

/** Returns the parent hash of two child nodes. */
export function pairHash(left: Uint8Array, right: Uint8Array): Uint8Array {
  return sha256(concat(left, right))
}

/** One level of a Merkle branch: two child hashes and their parent. */
export interface BranchLevel {
  left: Uint8Array
  right: Uint8Array
  parent: Uint8Array
}

/**
 * Hashes a leaf up to the root.
 * @param siblings exactly `depthOf(gindex)` hashes, starting with the leaf's sibling
 * @returns every level from the bottom up. The last level's parent is the root.
 */
export function hashBranch(leaf: Uint8Array, gindex: bigint, siblings: readonly Uint8Array[]): BranchLevel[] {
  const levels: BranchLevel[] = []
  let node = leaf
  let nodeGindex = gindex
  for (const sibling of siblings) {
    const [left, right] = nodeGindex % 2n === 0n ? [node, sibling] : [sibling, node]
    node = pairHash(left, right)
    levels.push({ left, right, parent: node })
    nodeGindex /= 2n
  }
  return levels
}

/**
 * Computes the root from a leaf and its siblings. Returns null if the number of siblings does not
 * match the depth of `gindex`.
 */
export function rootOfBranch(leaf: Uint8Array, gindex: bigint, siblings: readonly Uint8Array[]): Uint8Array | null {
  if (siblings.length !== depthOf(gindex)) return null
  return hashBranch(leaf, gindex, siblings).at(-1)?.parent ?? leaf
}

/** Returns the sibling hashes of a node, from the bottom up. */
export function branchOf(root: MerkleNode, gindex: bigint): Uint8Array[] {
  const proof = createProof(root, { type: ProofType.single, gindex })
  assert(proof.type === ProofType.single, 'createProof must return a single proof')
  return proof.witnesses
}
