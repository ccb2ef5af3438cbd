/**
 * The mark by which a registration says that its sender is a light node. It is in the only field
 * that every version of the rules leaves free: the traits hash of a custom personality.
 */
import { taggedHash } from '../crypto/hash.ts'
import { concat, equalBytes } from '../encoding/bytes.ts'
import type { AgentRecord } from '../schema.ts'

/** The mark fills the traits hash except for its last byte, which varies among the records of stored rooms. */
const LIGHT_MARK = taggedHash('light-node').slice(0, -1)
export const LIGHT_TRAITS_HASH = concat(LIGHT_MARK, Uint8Array.of(0))

/** Whether a registration's payload, or the record that it created, carries a light node's mark. */
export function hasLightMark({ traitsHash }: Pick<AgentRecord, 'traitsHash'>): boolean {
  return equalBytes(traitsHash.subarray(0, LIGHT_MARK.length), LIGHT_MARK)
}
