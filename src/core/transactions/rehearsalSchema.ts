/** The reply in which a full node says which of a light node's transactions its chain would reject. */
import { ByteListType, ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'
import { MAX_SUBMIT_TRANSACTIONS } from '../limits.ts'
import { MAX_CODE_CHARS } from '../proofs/proofSchema.ts'

/** `codes` has an error code for each transaction of the request, which is empty if it is valid. Nothing proves them. */
export const RehearsalReply = new ContainerType({
  finalHeight: new UintNumberType(4),
  codes: new ListCompositeType(new ByteListType(MAX_CODE_CHARS), MAX_SUBMIT_TRANSACTIONS)
})
export type RehearsalReply = ValueOf<typeof RehearsalReply>
