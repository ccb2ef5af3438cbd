/**
 * Caches block execution results for all nodes of a simulation, so that each block is executed only
 * once. The checkers never use the nodes' cache.
 */
import { GenerationMap } from '#core/generationMap'
import type { ExecutionCache, TransactionRules } from '#core/chain/execute'
import { memo } from '#core/memo'
import { ok } from '#core/result'
import type { Result } from '#core/result'
import type { Transaction } from '#core/schema'
import { isSharedBlockStart } from '#core/state/blockStart'
import { applyTransaction, checkTransaction } from '#core/transactions/dispatcher'
import type { StateEdit, WorldState } from '#core/state/worldState'

/**
 * Maximum number of cached block executions. It is enough for more than a hundred heights with a
 * hundred proposals each.
 */
const MAX_MEMO_BLOCKS = 16_384
/**
 * Number of heights that the cache covers in a small room, assuming one proposal per node. A node
 * that is further behind executes its blocks again.
 */
const MEMO_HEIGHTS = 160

export class ExecutionMemo implements ExecutionCache {
  readonly sameRules: boolean
  readonly #results: GenerationMap<string, Result<WorldState>>

  /**
   * @param sameRules true if all nodes run the same rules, so that they can reuse the proposer's
   *   result; the checkers detect any divergence
   * @param nodes the number of nodes that propose blocks
   */
  constructor(sameRules: boolean, nodes = Infinity) {
    this.sameRules = sameRules
    this.#results = new GenerationMap(Math.min(MAX_MEMO_BLOCKS, MEMO_HEIGHTS * nodes))
  }

  get(hash: string): Result<WorldState> | undefined {
    return this.#results.get(hash)
  }

  set(hash: string, result: Result<WorldState>): void {
    this.#results.set(hash, result)
  }

  made(hash: string, state: WorldState): void {
    if (this.sameRules) this.set(hash, ok(state))
  }
}

/**
 * Returns transaction rules that cache the mempool admission check, because many nodes check the
 * same transaction object against the same state.
 */
export function memoisedTransactionRules(): TransactionRules {
  const resultsFor = memo((_state: StateEdit) => new WeakMap<Transaction, ReturnType<typeof checkTransaction>>())
  return {
    apply: applyTransaction,
    check(context, transaction) {
      if (!isSharedBlockStart(context.state)) return checkTransaction(context, transaction)
      const results = resultsFor(context.state)
      let checked = results.get(transaction)
      if (checked === undefined) results.set(transaction, (checked = checkTransaction(context, transaction)))
      return checked
    }
  }
}
