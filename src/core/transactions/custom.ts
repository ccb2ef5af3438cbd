/**
 * The transaction rule that passes each custom transaction, such as a poll, to the code for its
 * kind.
 */
import { assert } from '../result'
import { CustomPayload } from '../schema'
import { checkCustom, customKind, applyCustomAction } from '../state/customRegistry'
import { reject } from './rule'
import type { PayloadOf, Rule } from './rule'

export const custom: Rule<PayloadOf<typeof CustomPayload>> = {
  payload: CustomPayload,
  shape: ({ kind }) =>
    customKind(kind) === null ? reject('unknown-custom-kind', `unknown custom kind ${kind}`) : null,
  check({ state, height }, transaction, { kind, action }) {
    const definition = customKind(kind)
    const sender = state.positionOf(transaction.sender)
    assert(definition !== null && sender !== null, 'the transaction must have passed the common checks')
    const reason = checkCustom(state, definition, action, { sender, height })
    return reason === null ? null : reject('custom-refused', reason)
  },
  apply({ state, height }, transaction, { kind, action }) {
    const definition = customKind(kind)
    const sender = state.positionOf(transaction.sender)
    assert(definition !== null && sender !== null, 'the transaction must have passed the common checks')
    applyCustomAction(state, definition, action, { sender, height })
  }
}
