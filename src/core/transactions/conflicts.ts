/** Transaction rules for opening a dispute between agents (a conflict) and for voting on it. */
import { equalBytes } from '../encoding/bytes.ts'
import { MAX_BALLOTS } from '../limits.ts'
import { assert } from '../result.ts'
import { ConflictOpinionPayload, ConflictPayload } from '../schema.ts'
import { hasAgendaCapacity } from '../state/agenda.ts'
import {
  castBallot,
  CHOICE_FIRST,
  CHOICE_VOID,
  conflictAt,
  conflictId,
  conflictPosition,
  isConflictListFull,
  disputeOf,
  evidenceSignatures,
  openConflict,
  readEvidence,
  checkEvidenceShape
} from '../state/conflicts.ts'
import { reject } from './rule.ts'
import type { PayloadOf, Rule } from './rule.ts'

export const conflict: Rule<PayloadOf<typeof ConflictPayload>> = {
  payload: ConflictPayload,
  shape(payload) {
    const evidence = readEvidence(payload)
    return evidence.ok ? checkEvidenceShape(evidence.value) : reject('bad-conflict', evidence.code)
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
    if (conflictPosition(state, conflictId(payload.kind, dispute)) !== null)
      return reject('already-open', 'this conflict has already been reported')
    return isConflictListFull(state) || !hasAgendaCapacity(state, 1)
      ? reject('registry-full', 'the conflict list is full; try again when the oldest conflict is decided')
      : null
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
  shape: ({ choice }) =>
    choice < CHOICE_FIRST || choice > CHOICE_VOID ? reject('bad-conflict', `unknown choice ${choice}`) : null,
  check({ state, height }, transaction, payload) {
    const position = conflictPosition(state, payload.conflict)
    if (position === null) return reject('unknown-conflict')
    const { outcome, closesAt, subject, ballots } = conflictAt(state, position)
    if (outcome !== 0 || height >= closesAt) return reject('opinions-closed')
    if (equalBytes(subject, transaction.sender))
      return reject('bad-conflict', 'an agent cannot vote on a conflict about itself')
    const senderPosition = state.positionOf(transaction.sender)
    if (ballots.some(({ agent }) => agent === senderPosition)) return reject('already-voted')
    return ballots.length >= MAX_BALLOTS
      ? reject('opinions-closed', `this conflict already has the maximum of ${MAX_BALLOTS} opinions`)
      : null
  },
  apply({ state }, transaction, payload) {
    const position = conflictPosition(state, payload.conflict)
    const agent = state.positionOf(transaction.sender)
    assert(position !== null && agent !== null, 'the transaction must have passed its check')
    castBallot(state, position, agent, payload.choice)
  }
}
