/** Transaction rules for reporting a conflict and for voting on it with an opinion. */
import { equalBytes } from '../../bytes'
import { MAX_BALLOTS } from '../../limits'
import { assert } from '../../result'
import { ConflictOpinionPayload, ConflictPayload } from '../../schema'
import { hasRoom } from '../agenda'
import {
  castBallot,
  CHOICE_FIRST,
  CHOICE_VOID,
  conflictAt,
  conflictId,
  conflictPlace,
  conflictsFull,
  disputeOf,
  evidenceSignatures,
  openConflict,
  readEvidence,
  shapeOfEvidence
} from '../conflicts'
import { refuse } from '../rule'
import type { PayloadOf, Rule } from '../rule'

export const conflict: Rule<PayloadOf<typeof ConflictPayload>> = {
  payload: ConflictPayload,
  shape(payload) {
    const evidence = readEvidence(payload)
    return evidence.ok ? shapeOfEvidence(evidence.value) : refuse('bad-conflict', evidence.code)
  },
  signatures(payload, networkId) {
    const evidence = readEvidence(payload)
    return evidence.ok ? evidenceSignatures(evidence.value, networkId) : []
  },
  check({ state }, _transaction, payload) {
    const evidence = readEvidence(payload)
    assert(evidence.ok, 'the evidence must have passed the shape check')
    const dispute = disputeOf(state, evidence.value)
    if ('code' in dispute) return dispute
    if (conflictPlace(state, conflictId(payload.kind, dispute)) !== null) return refuse('already-open', 'this conflict has already been reported')
    return conflictsFull(state) || !hasRoom(state, 1) ? refuse('registry-full', 'the conflict list is full; try again when the oldest conflict is decided') : null
  },
  apply({ state, height, genesis }, transaction, payload) {
    const evidence = readEvidence(payload)
    assert(evidence.ok, 'the transaction must have passed its check')
    const dispute = disputeOf(state, evidence.value)
    assert(!('code' in dispute), 'the transaction must have passed its check')
    openConflict(state, payload.kind, genesis.conflictStrategy, dispute, transaction.sender, height)
  }
}

export const conflictOpinion: Rule<PayloadOf<typeof ConflictOpinionPayload>> = {
  payload: ConflictOpinionPayload,
  shape: ({ choice }) => (choice < CHOICE_FIRST || choice > CHOICE_VOID ? refuse('bad-conflict', `unknown choice ${choice}`) : null),
  check({ state, height }, transaction, payload) {
    const place = conflictPlace(state, payload.conflict)
    if (place === null) return refuse('unknown-conflict')
    const { outcome, closesAt, subject, ballots } = conflictAt(state, place)
    if (outcome !== 0 || height >= closesAt) return refuse('opinions-closed')
    if (equalBytes(subject, transaction.sender)) return refuse('bad-conflict', 'an agent cannot vote on a conflict about itself')
    const own = state.place(transaction.sender)
    if (ballots.some(({ agent }) => agent === own)) return refuse('already-voted')
    return ballots.length >= MAX_BALLOTS ? refuse('opinions-closed', `this conflict already has the maximum of ${MAX_BALLOTS} opinions`) : null
  },
  apply({ state }, transaction, payload) {
    const place = conflictPlace(state, payload.conflict)
    const agent = state.place(transaction.sender)
    assert(place !== null && agent !== null, 'the transaction must have passed its check')
    castBallot(state, place, agent, payload.choice)
  }
}
