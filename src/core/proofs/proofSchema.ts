/**
 * The wire format of a proof: a value from the state or a block body, its Merkle branch, and the
 * state header that it is proved against.
 */
import { StateHeader } from '../light/schema.ts'
import { Header } from '../schema.ts'
import { ByteListType, ByteVectorType, ContainerType, ListCompositeType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'
import { MAX_BRANCH_DEPTH } from './merkleBranch.ts'
import { MAX_SUBJECT_CHARS } from './subject.ts'

/**
 * The maximum size of a value that is proved in one piece. It is large enough for all validator
 * sets of a state, even if no two are equal.
 */
export const MAX_VALUE_BYTES = 64 * 1024
/** The maximum length of the error code in a reply without a proof. */
export const MAX_CODE_CHARS = 32

/**
 * A value with its Merkle branch. `path` is the value's location, as text produced by `formatPath`.
 * `siblings` holds the branch's hashes from the bottom up.
 */
export const Claim = new ContainerType({
  path: new ByteListType(MAX_SUBJECT_CHARS),
  value: new ByteListType(MAX_VALUE_BYTES),
  siblings: new ListCompositeType(new ByteVectorType(32), MAX_BRANCH_DEPTH)
})
export type Claim = ValueOf<typeof Claim>

/** A value proved against a block's transaction root. */
const BlockClaim = new ContainerType({ header: Header, claim: Claim })

/**
 * A proof against the state root of `header`. Its contents depend on what is proved:
 * - A state value: `claim` holds the value and its Merkle branch.
 * - A transaction: `block` proves that a block contains it, and `claim` proves that the state
 *   records that block as an ancestor. `claim` is empty if the block is the one in `header`.
 * - The header itself: `claim` and `block` are both empty.
 * The state keeps only one Merkle root for each run of 256 older blocks (an era). For such a block,
 * `claim` has two entries: the first proves the era's root, and the second is proved against it.
 */
export const StateProof = new ContainerType({
  header: StateHeader,
  claim: new ListCompositeType(Claim, 2),
  block: new ListCompositeType(BlockClaim, 1)
})
export type StateProof = ValueOf<typeof StateProof>

/** A request for a proof. `subject` names what to prove, as text produced by `formatSubject`. */
export const ProofRequest = new ContainerType({ subject: new ByteListType(MAX_SUBJECT_CHARS) })
/** Either a proof against the newest provable state, or an error code. */
export const ProofReply = new ContainerType({
  proof: new ListCompositeType(StateProof, 1),
  code: new ByteListType(MAX_CODE_CHARS)
})
export type ProofReply = ValueOf<typeof ProofReply>

/** The most agents in one request: a default committee and a screen of others, in about 60 kB. */
export const MAX_REQUESTED_AGENTS = 48

export const AgentsRequest = new ContainerType({
  keys: new ListCompositeType(new ByteVectorType(32), MAX_REQUESTED_AGENTS)
})
/** `headers` is empty if the peer has no certified state. `records` omits the keys that are not registered. */
export const AgentsReply = new ContainerType({
  headers: new ListCompositeType(StateHeader, 1),
  records: new ListCompositeType(Claim, MAX_REQUESTED_AGENTS)
})

/** The most values in one request: a page of the gallery or a screen of names, in about 60 kB. */
export const MAX_REQUESTED_VALUES = 48

/** Each subject is the text of a record or a path in the state. */
export const ValuesRequest = new ContainerType({
  subjects: new ListCompositeType(ProofRequest.fields.subject, MAX_REQUESTED_VALUES)
})
/** Either a state header and one claim for each subject, in order, or an error code. */
export const ValuesReply = new ContainerType({
  headers: new ListCompositeType(StateHeader, 1),
  claims: new ListCompositeType(Claim, MAX_REQUESTED_VALUES),
  code: ProofReply.fields.code
})
export type ValuesReply = ValueOf<typeof ValuesReply>
