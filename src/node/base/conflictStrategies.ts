/** Converts between a founder's choice of how disputes are decided and its code in the genesis. */
import type { ConflictRule } from '#shared/views/room'
import { STRATEGY_MAJORITY, STRATEGY_PERSONALITY, STRATEGY_SOCIAL } from '#core/schema'

/** The code in the genesis for each way of deciding a dispute. */
export const CONFLICT_STRATEGIES: Readonly<Record<ConflictRule, number>> = {
  majority: STRATEGY_MAJORITY,
  personality: STRATEGY_PERSONALITY,
  influence: STRATEGY_SOCIAL
}

/** @param strategy the `conflictStrategy` of a valid genesis */
export const conflictRuleOf = (strategy: number): ConflictRule =>
  (Object.keys(CONFLICT_STRATEGIES) as ConflictRule[]).find(rule => CONFLICT_STRATEGIES[rule] === strategy)!
