/**
 * Computes a block's audit trail, the state changes made by each step of its execution. The trail
 * is never stored, because it can be derived from the block and its parent state.
 */
import { assert } from '../result'
import type { Transaction } from '../schema'
import { beginBlock } from '../state/blockStart'
import { changesBetween } from '../state/stateDiff'
import type { Change } from '../state/stateDiff'
import { applyTransaction, checkTransaction } from '../transactions/dispatcher'
import type { WorldState } from '../state/worldState'
import type { ChainRules } from './execute'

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
  for (const transaction of transactions) {
    assert(checkTransaction(context, transaction) === null, 'an executed block must contain only valid transactions')
    applyTransaction(context, transaction)
    step('transaction', transaction, edit.preview())
  }
  step('end', null, after)
  return steps
}
