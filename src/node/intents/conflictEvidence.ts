/**
 * Builds the transactions with which users open a dispute against an agent and submit their
 * evidence.
 */
import type { ApiFailure } from '#shared/apiResult'
import { compareBytes } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import { branchOf } from '#core/proofs/merkleBranch'
import {
  ClashEvidence,
  ConflictPayload,
  DivergentEvidence,
  InconsistentEvidence,
  RecordClaim,
  State,
  Transaction
} from '#core/schema'
import { transactionId } from '#core/crypto/signing'
import { getNode } from '#core/encoding/ssz'
import { CONFLICT_CLASH, CONFLICT_DIVERGENT, CONFLICT_INCONSISTENT } from '#core/state/conflicts'
import { TX_CONFLICT } from '#core/transactions/dispatcher'
import type { WorldState } from '#core/state/worldState'
import { reject } from './intentFields.ts'
import { composeIntent } from '../transactions/payloads.ts'
import type { ComposedIntent } from '../transactions/payloads.ts'

const conflict = (kind: number, evidence: Uint8Array): ComposedIntent =>
  composeIntent(TX_CONFLICT, ConflictPayload, { kind, evidence })

/**
 * Builds evidence that an agent is in two mutually exclusive alliances. The ids are sorted so that
 * the same fact always has the same encoding.
 */
export function clashEvidence(member: Uint8Array, one: Uint8Array, other: Uint8Array): ComposedIntent {
  const [first, second] = [one, other].sort(compareBytes)
  return conflict(CONFLICT_CLASH, encode(ClashEvidence, { member, first: first!, second: second! }))
}

/** Builds evidence from two encoded transactions that one sender signed with the same nonce. */
export function divergenceEvidence(...both: [Uint8Array, Uint8Array]): ComposedIntent | ApiFailure {
  const [one, other] = both.map(bytes => decode(Transaction, bytes))
  if (!one?.ok || !other?.ok)
    return reject(
      'bad-conflict',
      'One of the two transactions cannot be decoded. Copy the complete hex encoding of each.'
    )
  const [first, second] = [one.value, other.value].sort((a, b) => compareBytes(transactionId(a), transactionId(b)))
  return conflict(CONFLICT_DIVERGENT, encode(DivergentEvidence, { first: first!, second: second! }))
}

/**
 * Builds evidence that an agent signed a false statement about itself. The evidence includes a
 * Merkle proof of the agent's actual record at the height of the statement.
 * @param stateAt returns the state after the block at a height, or null if it is not in memory
 */
export function falseClaimEvidence(
  bytes: Uint8Array,
  stateAt: (height: number) => WorldState | null
): ComposedIntent | ApiFailure {
  const claim = decode(RecordClaim, bytes)
  if (!claim.ok)
    return reject(
      'bad-conflict',
      'The claim cannot be decoded. It must be the hex encoding of an agent, a height, a record root and a signature.'
    )
  const state = stateAt(claim.value.height)
  if (state === null)
    return reject(
      'state-gone',
      'The state at the height of this claim is no longer in memory. Use a claim about a more recent block.'
    )
  const place = state.positionOf(claim.value.agent)
  if (place === null)
    return reject('bad-conflict', 'No agent with the claim’s public key was registered at that height.')
  const { gindex } = State.getPathInfo(['agents', 'records', place])
  const { node } = state.view
  const record = getNode(node, gindex).root
  return conflict(
    CONFLICT_INCONSISTENT,
    encode(InconsistentEvidence, { claim: claim.value, place, record, branch: branchOf(node, gindex) })
  )
}
