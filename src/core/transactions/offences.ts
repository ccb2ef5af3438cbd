/**
 * Transaction rules for evidence of equivocation: two signatures that an honest validator never
 * produces together. The evidence is conclusive, so no vote is held on it.
 */
import { anchorOf } from '../consensus/anchor.ts'
import { cachedHex, compareBytes, equalBytes } from '../encoding/bytes.ts'
import { EVIDENCE_WINDOW } from '../limits.ts'
import { assert } from '../result.ts'
import { AGENT_PENALISED, EvidencePayload, VOTE_FINALISE, VoteEvidencePayload } from '../schema.ts'
import type { Genesis } from '../schema.ts'
import { blockHash, proposalBytes, voteBytes } from '../crypto/signing.ts'
import { recordDrama } from '../state/drama.ts'
import { reject } from './rule.ts'
import type { Rule } from './rule.ts'
import { revokeAllTrust } from '../state/trust.ts'
import type { StateEdit, StateReader } from '../state/worldState.ts'

/** Penalises a proposer that signed two different headers with the same height and parent. */
export const evidence: Rule<EvidencePayload> = {
  payload: EvidencePayload,
  shape({ first, second }) {
    const a = first.header
    const b = second.header
    if (a.height !== b.height || !equalBytes(a.parent, b.parent) || !equalBytes(a.proposer, b.proposer))
      return reject('bad-evidence', 'the headers must have the same height, parent and proposer')
    return null
  },
  signatures: ({ first, second }, networkId) =>
    [first, second].map(({ header, signature }) => ({
      publicKey: header.proposer,
      message: proposalBytes(networkId, blockHash(networkId, header)),
      signature
    })),
  check({ state, height, genesis, networkId }, _transaction, { first, second }) {
    // Require the two block hashes in ascending order, so that each offence has exactly one
    // encoding.
    if (compareBytes(blockHash(networkId, first.header), blockHash(networkId, second.header)) >= 0)
      return reject('bad-evidence', 'the headers are equal or out of order')
    if (first.header.height > height || first.header.height + EVIDENCE_WINDOW < height) return reject('stale-evidence')
    return checkAccused(state, first.header.proposer, genesis)
  },
  apply({ state, height }, _transaction, { first }) {
    penalise(state, first.header.proposer, height)
  }
}

/**
 * Penalises a validator that voted to finalise one block and also to finalise or notarise another
 * at the same height (R5). Notarising several blocks is allowed.
 */
export const voteEvidence: Rule<VoteEvidencePayload> = {
  payload: VoteEvidencePayload,
  shape({ first, second }) {
    if (
      first.height !== second.height ||
      !equalBytes(first.voter, second.voter) ||
      equalBytes(first.hash, second.hash) ||
      first.kind !== VOTE_FINALISE
    )
      return reject('bad-evidence', 'the votes do not contradict each other')
    // Require the block hashes of two commit votes in ascending order, so that each offence
    // has exactly one encoding.
    if (second.kind === VOTE_FINALISE && compareBytes(first.hash, second.hash) > 0)
      return reject('bad-evidence', 'the votes are out of order')
    return null
  },
  signatures: ({ first, second }, networkId) =>
    [first, second].map(vote => ({
      publicKey: vote.voter,
      message: voteBytes(networkId, vote),
      signature: vote.signature
    })),
  check({ state, height, genesis }, _transaction, { first }) {
    if (first.height > height || first.height + EVIDENCE_WINDOW < height) return reject('stale-evidence')
    return checkAccused(state, first.voter, genesis)
  },
  apply({ state, height }, _transaction, { first }) {
    penalise(state, first.voter, height)
  }
}

/**
 * An anchor cannot be penalised, because it could then sign no checkpoint, and the room would never
 * recover again. An honest one signs a height twice after a forced restart from a backup.
 */
function checkAccused(state: StateReader, publicKey: Uint8Array, genesis: Genesis): ReturnType<typeof reject> | null {
  if (cachedHex(publicKey) === anchorOf(genesis)) return reject('bad-evidence', 'the room’s anchor cannot be penalised')
  const accused = state.agent(publicKey)
  return accused === null || accused.status === AGENT_PENALISED ? reject('already-penalised') : null
}

/**
 * Penalises a Byzantine validator. It loses its membership, its reputation and the trust of other
 * agents. Its deposit and half of its balance go to the treasury.
 */
function penalise(state: StateEdit, publicKey: Uint8Array, height: number): void {
  const accused = state.agent(publicKey)
  assert(accused !== null, 'the transaction must have passed its check')
  const half = accused.balance / 2n
  state.treasury += half + accused.deposit
  state.update(publicKey, { status: AGENT_PENALISED, balance: accused.balance - half, deposit: 0n, reputation: 0 })
  revokeAllTrust(state, state.positionOf(publicKey)!, height)
  recordDrama(state, 'equivocation', height, [publicKey])
}
