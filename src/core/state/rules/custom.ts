/** The transaction rule that dispatches to all custom kinds. */
import { assert } from '../../result'
import { CustomPayload } from '../../schema'
import { checkCustom, customKind, customStep } from '../custom'
import { refuse } from '../rule'
import type { PayloadOf, Rule } from '../rule'

export const custom: Rule<PayloadOf<typeof CustomPayload>> = {
  payload: CustomPayload,
  shape: ({ kind }) => (customKind(kind) === null ? refuse('unknown-custom-kind', `unknown custom kind ${kind}`) : null),
  check({ state, height }, transaction, { kind, action }) {
    const known = customKind(kind)
    const sender = state.place(transaction.sender)
    assert(known !== null && sender !== null, 'the transaction must have passed the common checks')
    const reason = checkCustom(state, known, action, { sender, height })
    return reason === null ? null : refuse('custom-refused', reason)
  },
  apply({ state, height }, transaction, { kind, action }) {
    const known = customKind(kind)
    const sender = state.place(transaction.sender)
    assert(known !== null && sender !== null, 'the transaction must have passed the common checks')
    customStep(state, known, action, { sender, height })
  }
}
