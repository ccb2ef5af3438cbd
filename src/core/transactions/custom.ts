/**
 * The transaction rule that passes each custom transaction, such as a poll, to the code for its
 * kind.
 */
import { assert } from '../result.ts'
import { CustomPayload } from '../schema.ts'
import type { CustomKind } from '../state/customKind.ts'
import { checkCustom, customKind, applyCustomAction } from '../state/customRegistry.ts'
import { reject } from './rule.ts'
import type { PayloadOf, Rejection, Rule } from './rule.ts'

/** Rejects a kind that is newer than the room's rules, with the code that a node of those rules gives. */
export function newerRulesRejection({ name, rules }: CustomKind, rulesVersion: number): Rejection | null {
  return rules > rulesVersion
    ? reject(
        'unknown-custom-kind',
        `the custom kind ${name} needs rules version ${rules}, but this room has version ${rulesVersion}, so use a new room`
      )
    : null
}

export const custom: Rule<PayloadOf<typeof CustomPayload>> = {
  payload: CustomPayload,
  shape: ({ kind }) =>
    customKind(kind) === null ? reject('unknown-custom-kind', `unknown custom kind ${kind}`) : null,
  underRules: ({ kind }, rulesVersion) => newerRulesRejection(customKind(kind)!, rulesVersion),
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
