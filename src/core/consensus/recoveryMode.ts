/** Defines how much of a validator set must abstain before the authority may replace it (R14). */
import { isZeroKey } from '../chain/genesis'
import type { Genesis } from '../schema'
import { LEAVING_RULES } from '../state/version'
import { MEMBERSHIP_OPEN } from './validatorSet'

/** From the strictest to the most permissive. */
export const RECOVERY_MODES = ['none', 'proven', 'crash-safe'] as const
export type RecoveryMode = (typeof RECOVERY_MODES)[number]

/**
 * The genesis sets the most permissive mode, so every node knows the room's Byzantine tolerance.
 * Only open rooms are crash-safe: there, one user can register a third of the keys anyway.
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
 * Whether the abstaining weight denies the rest of the set a quorum. Honest abstainers must hold a
 * third of the total, and `proven` allows for the largest Byzantine weight below a third among
 * them.
 */
export function blocksQuorum(mode: RecoveryMode, abstaining: number, total: number): boolean {
  const byzantine = mode === 'proven' ? Math.ceil(total / 3) - 1 : 0
  return mode !== 'none' && 3 * (abstaining - byzantine) >= total
}
