/**
 * Computes a block's audit trail, the state changes made by each step of its execution. The trail
 * is never stored, because it can be derived from the block and its parent state.
 */
import type { Transaction } from '../schema.ts'
import { beginBlock } from '../state/blockStart.ts'
import { changesBetween } from '../state/stateDiff.ts'
import type { Change } from '../state/stateDiff.ts'
import { applyTransaction } from '../transactions/dispatcher.ts'
import type { WorldState } from '../state/worldState.ts'
import type { ChainRules } from './execute.ts'

export interface AuditStep {
  /**
   * The source of the changes: work due at the start of the block, a transaction, or the settlement
   * at the end (rewards, missed turns, epoch change).
   */
  readonly part: 'start' | 'transaction' | 'end'
  readonly transaction: Transaction | null
  readonly changes: readonly Change[]
}

/**
 * Re-executes a valid block and returns the changes made by each step.
 * @param parent The state before the block.
 * @param after The state after this block, from an earlier execution.
 */
export function auditBlock(
  rules: ChainRules,
  parent: WorldState,
  parentHash: Uint8Array,
  transactions: readonly Transaction[],
  after: WorldState
): AuditStep[] {
  const steps: AuditStep[] = []
  let before = parent
  const step = (part: AuditStep['part'], transaction: Transaction | null, state: WorldState): void => {
    steps.push({ part, transaction, changes: changesBetween(before, state) })
    before = state
  }
  const edit = beginBlock(parent, parentHash)
  step('start', null, edit.preview())
  const context = { state: edit, height: parent.height + 1, genesis: rules.genesis, networkId: rules.networkId }
  // The transactions are not checked again. A preview makes a block's own reactions visible to the
  // check, which would then reject a repeated reaction that execution accepted under rules 3 to 10.
  for (const transaction of transactions) {
    applyTransaction(context, transaction)
    step('transaction', transaction, edit.preview())
  }
  step('end', null, after)
  return steps
}
