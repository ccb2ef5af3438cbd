/**
 * Defines when the room's administrator (its authority) may replace a validator set (R14). Each
 * recovery mode sets how much voting weight must first commit to stop voting (abstain).
 */
import { isZeroKey } from '../chain/genesis'
import type { Genesis } from '../schema'
import { featuresOf } from '../state/version'
import { MEMBERSHIP_OPEN } from './validatorSet'

/** The recovery modes, from the strictest to the most permissive. */
export const RECOVERY_MODES = ['none', 'proven', 'crash-safe'] as const
export type RecoveryMode = (typeof RECOVERY_MODES)[number]

/**
 * Returns the room's recovery mode, which is the condition for replacing the validator set
 * automatically. The genesis fixes the most permissive mode allowed, so every node knows how many
 * Byzantine validators the room tolerates.
 * The `crash-safe` mode assumes that no validator is Byzantine. Only rooms with open membership
 * allow it. They lose nothing by that assumption, because any user could already register enough
 * keys to hold a third of the weight.
 * @param limit the operator's choice, which can only make the mode stricter
 */
export function recoveryModeOf(
  { authority, membership }: Genesis,
  rulesVersion: number,
  limit: RecoveryMode = 'crash-safe'
): RecoveryMode {
  if (isZeroKey(authority) || !featuresOf(rulesVersion).recovery) return 'none'
  return limit === 'crash-safe' && membership !== MEMBERSHIP_OPEN ? 'proven' : limit
}

/**
 * Returns whether so much voting weight has committed to stop voting (abstain) that the other
 * validators cannot form a quorum. In `crash-safe` mode this takes a third of the total weight. In
 * `proven` mode it takes about two thirds, because just under a third may be Byzantine validators
 * that only pretend to abstain.
 */
export function blocksQuorum(mode: RecoveryMode, abstaining: number, total: number): boolean {
  const byzantine = mode === 'proven' ? Math.ceil(total / 3) - 1 : 0
  return mode !== 'none' && 3 * (abstaining - byzantine) >= total
}
