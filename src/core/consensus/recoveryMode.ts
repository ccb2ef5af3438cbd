/** Defines when the room's authority may replace a validator set (R14). */
import { isZeroKey } from '../chain/genesis.ts'
import type { Genesis } from '../schema.ts'
import { featuresOf } from '../state/version.ts'
import { anchorOf } from './anchor.ts'

/**
 * - `none`: never by itself.
 * - `proven`: once so many validators abstain that the old set can finalise nothing more.
 * - `anchored`: at any time, because nothing is final without its vote (R23). In a stored room that
 *   release 0.10.0 handed over, the same as `proven` until the anchor has its seat back.
 */
export const RECOVERY_MODES = ['none', 'proven', 'anchored'] as const
export type RecoveryMode = (typeof RECOVERY_MODES)[number]

/** @param choice the operator's choice, which can only turn recovery off in a room without an anchor */
export function recoveryModeOf(genesis: Genesis, rulesVersion: number, choice?: RecoveryMode): RecoveryMode {
  if (anchorOf(genesis) !== null) return 'anchored'
  const hasRecovery = !isZeroKey(genesis.authority) && featuresOf(rulesVersion).recovery
  return hasRecovery && choice !== 'none' ? 'proven' : 'none'
}

/**
 * Returns whether so much voting weight abstains that the other validators cannot form a quorum.
 * This takes about two thirds, because just under a third may be Byzantine and only pretend to abstain.
 */
export function blocksQuorum(abstaining: number, total: number): boolean {
  const byzantine = Math.ceil(total / 3) - 1
  return 3 * (abstaining - byzantine) >= total
}
