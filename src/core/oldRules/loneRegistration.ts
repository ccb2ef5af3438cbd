/**
 * In rooms of rules 3 to 7, every registration makes a future validator, so a light node's must be
 * followed by its leave. Mempools and proposers drop one that is alone. Block validity does not
 * depend on that.
 */
import type { Transaction } from '../schema.ts'
import { isImmediateLeave, isLightRegistration } from '../transactions/lightRegistration.ts'

/** @param pending returns the transactions of the same sender that wait for a block */
export const isLoneRegistration = (transaction: Transaction, pending: () => readonly Transaction[]): boolean =>
  isLightRegistration(transaction) && !pending().some(isImmediateLeave)

/** Returns the registration that must go when `evicted` does, if that is its leave. */
export const registrationBefore = (evicted: Transaction, pending: readonly Transaction[]): Transaction | undefined =>
  isImmediateLeave(evicted) ? pending.find(({ nonce }) => nonce === 0) : undefined
