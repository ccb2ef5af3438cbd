/**
 * Defines the proof of disk space that a block header carries in its `claim` field in the spacetime
 * family.
 */
import { decode } from '../../encoding/codec.ts'
import { HASH_BYTES } from '../../crypto/hash.ts'
import { MAX_CLAIM_BYTES } from '../../limits.ts'
import type { Header } from '../../schema.ts'
import { ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '../../encoding/ssz.ts'
import type { ValueOf } from '../../encoding/ssz.ts'
import { memo } from '../../memo.ts'

const U32 = new UintNumberType(4)
const Bytes32 = new ByteVectorType(HASH_BYTES)

/**
 * The maximum number of hashes in a proof's Merkle path. It is the tree depth of the largest plot
 * file (2^21 leaves, 64 MiB). A proof from such a plot is 720 bytes long.
 */
export const MAX_PATH_LENGTH = 21

/**
 * A proof of disk space. `plot` is the index of a registered plot file in the state. `leaf` is the
 * index of an entry in that file. `window` is the number of the time window whose challenge the
 * proof responds to. The proof's score could be derived from these fields. It is included so that
 * two headers can be compared without the parent state.
 */
export const SpaceClaim = new ContainerType({
  plot: U32,
  leaf: U32,
  window: U32,
  score: Bytes32,
  siblings: new ListCompositeType(Bytes32, MAX_PATH_LENGTH)
})
export type SpaceClaim = ValueOf<typeof SpaceClaim>

/**
 * Decodes the proof of space in a header's `claim` field. Results are cached by array identity,
 * because voting decodes the same bytes repeatedly.
 * @returns null if the bytes are not a canonically encoded proof
 */
export const decodeSpaceClaim = memo((bytes: Uint8Array): SpaceClaim | null => {
  const result = decode(SpaceClaim, bytes, MAX_CLAIM_BYTES)
  return result.ok ? result.value : null
})

/** Returns the score stated in a header's proof of space, or null if the header has no proof. */
export function claimedScore(header: Pick<Header, 'claim'>): Uint8Array | null {
  return decodeSpaceClaim(header.claim)?.score ?? null
}
