/**
 * The request and reply messages of snapshot sync, in which a node downloads a state instead of
 * replaying blocks.
 */
import { MAX_BLOCK_BYTES, MAX_CHUNK_REQUEST } from '../limits.ts'
import { StateHeader } from '../light/schema.ts'
import { Block } from '../schema.ts'
import { ByteListType, ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'
import { MAX_CHUNK_BYTES, MAX_MANIFEST_BYTES } from '../state/chunks.ts'

const U32 = new UintNumberType(4)

/** Requests the peer's newest snapshot, provided that it is above this height. */
export const ManifestRequest = new ContainerType({ above: U32 })
/**
 * Holds the snapshot's block, the state header that certifies it, and the manifest. All three are
 * empty if the peer has no such snapshot.
 */
export const ManifestReply = new ContainerType({
  headers: new ListCompositeType(StateHeader, 1),
  blocks: new ListCompositeType(Block, 1),
  manifest: new ByteListType(MAX_MANIFEST_BYTES)
})
export type ManifestReply = ValueOf<typeof ManifestReply>
/**
 * The maximum size of the state header in a snapshot reply, in bytes. The same limit applies to a
 * reply that carries only a state header.
 */
const MAX_STATE_HEADER_BYTES = 128 * 1024
export const MAX_MANIFEST_REPLY = MAX_MANIFEST_BYTES + MAX_STATE_HEADER_BYTES + MAX_BLOCK_BYTES + 64

/** Requests chunks by their Merkle roots. */
export const ChunksRequest = new ContainerType({
  roots: new ListCompositeType(new ByteVectorType(32), MAX_CHUNK_REQUEST)
})
/**
 * Holds one entry per requested root, in request order. An empty entry means that the peer lacks
 * the chunk or the reply is full; a real chunk is never empty.
 */
export const ChunksReply = new ContainerType({
  chunks: new ListCompositeType(new ByteListType(MAX_CHUNK_BYTES), MAX_CHUNK_REQUEST)
})
