/**
 * Re-exports the SSZ (SimpleSerialize) library and adds our record types. One SSZ schema defines a
 * value's TypeScript type, canonical bytes, Merkle tree and proof format.
 *
 * Import the library only through this module, because the hasher must be selected and the `Buffer`
 * shim installed before the library loads.
 */
import './bufferShim.ts'
import './hasher.ts'

import {
  BranchNodeStruct,
  ByteVectorType,
  ContainerNodeStructType,
  ContainerType,
  ListCompositeType
} from '@chainsafe/ssz'
import type { CompositeType, Type, ValueOfFields } from '@chainsafe/ssz'
import type { Node } from '@chainsafe/persistent-merkle-tree'
import { byteArrayIntoHashObject } from '@chainsafe/as-sha256'
import type { HashObject } from '@chainsafe/as-sha256'

export {
  BranchNodeStruct,
  ByteListType,
  ByteVectorType,
  ContainerType,
  ContainerNodeStructType,
  ListBasicType,
  ListCompositeType,
  UintBigintType,
  UintNumberType,
  VectorCompositeType
} from '@chainsafe/ssz'
export type { CompositeViewDU, ValueOf } from '@chainsafe/ssz'
export {
  BranchNode,
  createNodeFromProof,
  createProof,
  getNode,
  Node,
  getNodesAtDepth,
  LeafNode,
  ProofType,
  setNode,
  zeroNode
} from '@chainsafe/persistent-merkle-tree'
export type { Node as MerkleNode } from '@chainsafe/persistent-merkle-tree'

/**
 * A list that can be a field of a ContainerNodeStruct. Such a container stores its fields as plain
 * values and rejects types with mutable views. The library marks all of its own list types as
 * mutable. Encoding, root and proofs are the same as for any other list.
 */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- the library's own bound for element types
export class RecordListType<E extends CompositeType<any, any, any>> extends ListCompositeType<E> {
  override readonly isViewMutable = false as unknown as true
}

/** Size of a chunk, the leaf of every SSZ tree. */
const CHUNK_BYTES = 32
const rootBytes = new Uint8Array(CHUNK_BYTES)

/** The library's private method that builds the full subtree of a value, which proofs need. */
interface SubtreeBuilder<T> {
  valueToTree(value: T): Node
}

class RecordNode<T> extends BranchNodeStruct<T> {
  readonly type: { hashTreeRootInto(value: T, output: Uint8Array, offset: number): void }

  constructor(
    type: { hashTreeRootInto(value: T, output: Uint8Array, offset: number): void },
    toTree: (value: T) => Node,
    value: T
  ) {
    super(toTree, value)
    this.type = type
  }

  override get rootHashObject(): HashObject {
    if ((this.h0 as number | null) === null) {
      this.type.hashTreeRootInto(this.value, rootBytes, 0)
      byteArrayIntoHashObject(rootBytes, 0, this)
    }
    return this
  }
}

/**
 * A state record that is stored as a plain value and hashed in one pass. The library builds a
 * record's whole subtree to compute each root. This class writes the fields into one buffer and
 * hashes that instead, which takes two thirds of the time. The saving matters because each
 * transaction changes one or two records.
 */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- the library's own bound for field types
export class RecordType<Fields extends Record<string, Type<any>>> extends ContainerNodeStructType<Fields> {
  readonly #chunks = {
    uint8Array: this.blocksBuffer,
    dataView: new DataView(this.blocksBuffer.buffer, this.blocksBuffer.byteOffset)
  }

  readonly #toTree = (value: ValueOfFields<Fields>): Node =>
    (this as unknown as SubtreeBuilder<ValueOfFields<Fields>>).valueToTree(value)

  override value_toTree(value: ValueOfFields<Fields>): Node {
    return new RecordNode(this, this.#toTree, value)
  }

  override tree_deserializeFromBytes(
    ...bytes: Parameters<ContainerNodeStructType<Fields>['tree_deserializeFromBytes']>
  ): Node {
    // The library adds the fields one by one, so V8 stores a long record as a hash table. The copy is
    // an ordinary object, which takes a kilobyte less for each agent.

    return this.value_toTree({ ...this.value_deserializeFromBytes(...bytes) })
  }

  protected override getBlocksBytes(value: ValueOfFields<Fields>): Uint8Array {
    // Hashing overwrites the buffer, so clear it before each use.
    this.blocksBuffer.fill(0)
    this.fieldsEntries.forEach(({ fieldName, fieldType }, i) => {
      // A number or byte vector that fits in one chunk is its own root, padded with zeros.
      if (fieldType.isBasic || (fieldType instanceof ByteVectorType && fieldType.lengthBytes <= CHUNK_BYTES))
        fieldType.value_serializeToBytes(this.#chunks, i * CHUNK_BYTES, value[fieldName])
      else fieldType.hashTreeRootInto(value[fieldName], this.blocksBuffer, i * CHUNK_BYTES)
    })
    return this.blocksBuffer
  }
}

/**
 * The type of a record that is nested in another record. The outer record reads the nested one from
 * a Merkle proof by walking its child nodes. A ContainerNodeStruct has no child nodes, so this type
 * must be a plain container.
 */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- the library's own bound for field types
export class InnerRecordType<Fields extends Record<string, Type<any>>> extends ContainerType<Fields> {
  override readonly isViewMutable = false as unknown as true
}
