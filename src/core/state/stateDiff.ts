/**
 * Lists the differences between two states by comparing their Merkle trees, independently of the
 * code that made the changes. Shared subtrees are skipped, so only changed parts are read.
 */
import { equalBytes } from '../encoding/bytes.ts'
import { State } from '../schema.ts'
import {
  ByteListType,
  ByteVectorType,
  ContainerNodeStructType,
  ContainerType,
  getNodesAtDepth,
  ListCompositeType
} from '../encoding/ssz.ts'
import type { MerkleNode } from '../encoding/ssz.ts'
import { visitChanges } from './listDiff.ts'
import type { WorldState } from './worldState.ts'

/**
 * A change to one field. `before` is null if the record was added, and `after` is null if it was
 * removed.
 */
export interface Change {
  /** The field names and list positions that lead from the state root to the field. */
  readonly path: readonly (string | number)[]
  readonly before: unknown
  readonly after: unknown
}

/** The subset of an SSZ field type that the comparison uses. */
interface FieldType {
  readonly isBasic: boolean
  serialize(value: unknown): Uint8Array
  tree_toValue(node: MerkleNode): unknown
}

/** Returns all differences between two states, in tree order. */
export function changesBetween(before: WorldState, after: WorldState): Change[] {
  const changes: Change[] = []
  compare(State, before.view.node, after.view.node, [], changes)
  return changes
}

function compare(
  type: unknown,
  before: MerkleNode | null,
  after: MerkleNode | null,
  path: Change['path'],
  into: Change[]
): void {
  if (before === after) return
  if (type instanceof ContainerNodeStructType) return compareFields(type, valueOf(before), valueOf(after), path, into)
  if (type instanceof ListCompositeType)
    return visitChanges(type, before, after, (position, old, updated) =>
      compare(type.elementType, old, updated, [...path, position], into)
    )
  if (type instanceof ContainerType) {
    const fields = type.fieldsEntries
    const [old, updated] = [before, after].map(node =>
      node === null ? null : getNodesAtDepth(node, type.depth, 0, fields.length)
    )
    fields.forEach(({ fieldName, fieldType }, i) =>
      compare(fieldType, old?.[i] ?? null, updated?.[i] ?? null, [...path, String(fieldName)], into)
    )
    return
  }
  const field = type as FieldType
  const read = (node: MerkleNode | null): unknown =>
    node === null ? null : field.isBasic ? basicValue(field, node) : field.tree_toValue(node)
  const old = read(before)
  const updated = read(after)
  if (!isSame(field, old, updated)) into.push({ path, before: old, after: updated })
}

/** Reads a basic SSZ value that occupies a whole leaf. */
function basicValue(field: FieldType, node: MerkleNode): unknown {
  return (field as unknown as { tree_getFromNode(node: MerkleNode): unknown }).tree_getFromNode(node)
}

function valueOf(node: MerkleNode | null): Record<string, unknown> | null {
  return node === null ? null : (node as unknown as { value: Record<string, unknown> }).value
}

function isSame(field: FieldType, old: unknown, updated: unknown): boolean {
  if (old === null || updated === null) return old === updated
  if (typeof old !== 'object') return old === updated
  if (field instanceof ByteListType || field instanceof ByteVectorType)
    return equalBytes(old as Uint8Array, updated as Uint8Array)
  return equalBytes(field.serialize(old), field.serialize(updated))
}

function compareFields(
  type: { fieldsEntries: readonly { fieldName: PropertyKey; fieldType: unknown }[] },
  old: Record<string, unknown> | null,
  updated: Record<string, unknown> | null,
  path: Change['path'],
  into: Change[]
): void {
  for (const { fieldName, fieldType } of type.fieldsEntries) {
    const name = String(fieldName)
    const before = old?.[name] ?? null
    const after = updated?.[name] ?? null
    if (!isSame(fieldType as FieldType, before, after)) into.push({ path: [...path, name], before, after })
  }
}
