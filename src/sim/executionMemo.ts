/** Results of executed blocks, shared by all nodes of a simulation: the same bytes on the same parent are executed once. The checkers do not use it. */
import { GenerationMap } from '../core/crypto/generationMap'
import type { ExecutionCache, TransactionRules } from '../core/chain/execute'
import { memo } from '../core/memo'
import { ok } from '../core/result'
import type { Result } from '../core/result'
import type { Transaction } from '../core/schema'
import { isShared } from '../core/state/blockStart'
import { applyTransaction, checkTransaction } from '../core/state/transactions'
import type { StateEdit, WorldState } from '../core/state/worldState'

/** Results of executions that all nodes share: some hundred heights with a hundred proposals each. */
const MAX_MEMO_BLOCKS = 16_384
/** Heights of a small room that are kept, with a proposal of every node: whoever is further behind runs its blocks again. */
const MEMO_HEIGHTS = 160

export class ExecutionMemo implements ExecutionCache {
  readonly #results: GenerationMap<string, Result<WorldState>>

  /** @param sameRules all follow the same rules, so what a block's maker came to is what everybody would: the checkers find out if not. @param nodes that make blocks */
  constructor(
    readonly sameRules: boolean,
    nodes = Infinity
  ) {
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

/** The rules of transactions, for nodes that ask of the very same transaction on the very same state whether it may wait in their mempools. */
export function sharedChecks(): TransactionRules {
  const verdictsOn = memo((_state: StateEdit) => new WeakMap<Transaction, ReturnType<typeof checkTransaction>>())
  return {
    apply: applyTransaction,
    check(context, transaction) {
      if (!isShared(context.state)) return checkTransaction(context, transaction)
      const verdicts = verdictsOn(context.state)
      let verdict = verdicts.get(transaction)
      if (verdict === undefined) verdicts.set(transaction, (verdict = checkTransaction(context, transaction)))
      return verdict
    }
  }
}
