/**
 * Decides when an agent proposes a block and which transactions it selects. The inputs are the
 * agent's configuration and its script's decision for this height. Who may propose and which blocks
 * are valid is decided elsewhere, by the consensus rules.
 */
import type { Personality } from '#core/opinions/personalities'
import type { ProducerConfig } from './config/config.ts'
import type { Decision, Ordering } from './script/decision.ts'

/**
 * A production time that never arrives. It means that the agent must not build a block on the
 * current parent.
 */
export const NEVER = Infinity

export interface TurnView {
  /**
   * When this node last started building a block, in ms, or null if it has not built one since
   * start-up.
   */
  readonly lastStart: number | null
  /** The script's decision for this height, or null if there is no script or it has not decided. */
  readonly decision: Decision | null
}

/**
 * Returns the earliest time, in ms, at which the next block may be started, or `NEVER` if the
 * script skips this proposer turn. The block interval is measured between start times, however long
 * the previous block took to build.
 */
export function earliestProductionTime({ blockIntervalMs }: ProducerConfig, { lastStart, decision }: TurnView): number {
  if (decision?.produce === false) return NEVER
  return lastStart === null ? 0 : lastStart + blockIntervalMs
}

/** The size limits and transaction order for building a block. */
export interface Selection {
  /** The maximum size of the encoded transaction list. */
  readonly maxBytes: number
  readonly maxTransactions: number
  readonly ordering: Ordering
}

/**
 * Combines the configuration with the script's decision. A script can lower the user's transaction
 * limit but never raise it.
 */
export function selectionFor({ maxBlockSize, maxTransactions }: ProducerConfig, decision: Decision | null): Selection {
  return {
    maxBytes: maxBlockSize,
    maxTransactions: Math.min(maxTransactions, decision?.maxTransactions ?? maxTransactions),
    ordering: decision?.ordering ?? 'fee'
  }
}

/** The properties of a pending transaction that an ordering policy can use. */
export interface PendingTransaction {
  readonly bytes: number
  readonly own: boolean
}

/**
 * Returns pending transactions in the order in which the block builder should try them. This
 * function applies no size or count limit, because a transaction's validity depends on those before
 * it. The builder applies those limits and skips transactions that do not fit.
 * @param byFee the transactions by descending fee per byte, with ties already broken
 * @param byAge the same transactions, oldest first
 */
export function orderTransactions<T extends PendingTransaction>(
  ordering: Ordering,
  byFee: readonly T[],
  byAge: readonly T[]
): readonly T[] {
  switch (ordering) {
    case 'fee':
      return byFee
    case 'age':
      return byAge
    case 'own':
      return [...byFee].sort((a, b) => Number(b.own) - Number(a.own))
    case 'small':
      return [...byFee].sort((a, b) => a.bytes - b.bytes)
  }
}

/**
 * Returns the personality used to score blocks: the configured one, or else the agent's own, with
 * any weights from the script applied.
 */
export function effectivePersonality(
  { personality }: ProducerConfig,
  own: Personality | null,
  decision: Decision | null
): Personality | null {
  const base = personality ?? own
  return base === null || decision?.weights == null ? base : { ...base, weights: decision.weights }
}
