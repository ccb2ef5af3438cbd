/**
 * The wire format of a witness. It is separate from witness.ts, which creates and verifies
 * witnesses, so that code that only relays them does not load the rules.
 */
import { MAX_WITNESS_LEAVES, MAX_WITNESS_INDICES, MAX_WITNESS_REPLY } from '../limits.ts'
import {
  ByteListType,
  ByteVectorType,
  ContainerType,
  ListBasicType,
  ListCompositeType,
  UintNumberType
} from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'

const Positions = new ListBasicType(new UintNumberType(4), MAX_WITNESS_INDICES)

/**
 * `descriptor` and `leaves` form a compact multiproof (see "SSZ Merkle multiproofs" in the Ethereum
 * consensus specifications). The descriptor lists the tree in pre-order, with 0 for a node whose
 * children follow and 1 for a node given by its hash.
 *
 * `agents`, `memes` and `alliances` hold the positions of the records that the block refers to.
 * They are untrusted hints, which the verifier checks.
 */
export const StateWitness = new ContainerType({
  descriptor: new ByteListType(MAX_WITNESS_LEAVES / 4),
  leaves: new ListCompositeType(new ByteVectorType(32), MAX_WITNESS_LEAVES),
  agents: Positions,
  memes: Positions,
  alliances: Positions
})
export type StateWitness = ValueOf<typeof StateWitness>

/** A `StateWitness` with compressed leaves (see packedWitness.ts). */
export const PackedWitness = new ContainerType({
  descriptor: StateWitness.fields.descriptor,
  nodes: new ByteListType(MAX_WITNESS_REPLY),
  agents: Positions,
  memes: Positions,
  alliances: Positions
})
export type PackedWitness = ValueOf<typeof PackedWitness>
