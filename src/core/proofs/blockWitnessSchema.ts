/**
 * The wire format of a final block with its witness, which lets a light node re-execute the block.
 * See blockWitness.ts for verification.
 */
import { Block, Header } from '../schema.ts'
import { ByteListType, ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'
import { PackedWitness, StateWitness } from '../state/witnessSchema.ts'
import { MAX_CODE_CHARS, StateProof } from './proofSchema.ts'

/** Requests the final block with `hash` or, if `hash` is empty, the final block at `height`. */
export const WitnessRequest = new ContainerType({
  hash: new ListCompositeType(new ByteVectorType(32), 1),
  height: new UintNumberType(4)
})
export type WitnessRequest = ValueOf<typeof WitnessRequest>

/**
 * A final block and everything needed to re-execute it. `proof` shows that the block is final.
 * `parent` holds the parent's header, and is empty if the parent is genesis. `witness` holds the
 * parts of the parent state that the block reads.
 */
export const BlockWitness = new ContainerType({
  proof: StateProof,
  parent: new ListCompositeType(Header, 1),
  block: Block,
  witness: StateWitness
})
export type BlockWitness = ValueOf<typeof BlockWitness>

/** A `BlockWitness` whose state witness is in packed form. */
export const PackedBlockWitness = new ContainerType({ ...BlockWitness.fields, witness: PackedWitness })
export type PackedBlockWitness = ValueOf<typeof PackedBlockWitness>

/** Either a packed block witness or an error code. */
export const PackedWitnessReply = new ContainerType({
  found: new ListCompositeType(PackedBlockWitness, 1),
  code: new ByteListType(MAX_CODE_CHARS)
})
export type PackedWitnessReply = ValueOf<typeof PackedWitnessReply>
