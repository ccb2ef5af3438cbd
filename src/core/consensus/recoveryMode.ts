/** Defines how much of a validator set must abstain before the authority may replace it (R14). */
import { isZeroKey } from '../chain/genesis'
import type { Genesis } from '../schema'
import { LEAVING_RULES } from '../state/version'
import { MEMBERSHIP_OPEN } from './validatorSet'

/** The recovery modes, from the strictest to the most permissive. */
export const RECOVERY_MODES = ['none', 'proven', 'crash-safe'] as const
export type RecoveryMode = (typeof RECOVERY_MODES)[number]

/**
 * Returns the room's recovery mode. The genesis fixes the most permissive mode allowed, so every
 * node knows how many Byzantine validators the room tolerates. Only open rooms allow `crash-safe`,
 * which assumes no Byzantine validators. In an open room, one user could register a third of the
 * keys anyway.
 * @param limit the operator's choice, which can only make the mode stricter
 */
export function recoveryModeOf(
  { authority, membership }: Genesis,
  rulesVersion: number,
  limit: RecoveryMode = 'crash-safe'
): RecoveryMode {
  if (isZeroKey(authority) || rulesVersion < LEAVING_RULES) return 'none'
  return limit === 'crash-safe' && membership !== MEMBERSHIP_OPEN ? 'proven' : limit
}

/**
 * Returns whether enough weight abstains that the other validators cannot form a quorum. That
 * requires honest abstainers with a third of the total weight. The `proven` mode assumes that just
 * under a third of the total weight is Byzantine and only pretends to abstain.
 */
export function blocksQuorum(mode: RecoveryMode, abstaining: number, total: number): boolean {
  const byzantine = mode === 'proven' ? Math.ceil(total / 3) - 1 : 0
  return mode !== 'none' && 3 * (abstaining - byzantine) >= total
}
