/** Tries out transactions on a copy of the state at a node's tip. */
import { nextContext, transactionRules } from '#core/chain/execute'
import { cachedHex } from '#core/encoding/bytes'
import type { Failure } from '#core/result'
import type { AgentRecord, Transaction } from '#core/schema'
import { beginBlock } from '#core/state/blockStart'
import type { TransactionContext } from '#core/transactions/rule'
import type { NodeContext } from '../base/nodeContext.ts'
import { idOf } from './journal.ts'
import { byNonce } from './pendingTransactions.ts'

/** The most passes over transactions whose order is unknown. Each pass resolves at least one dependency. */
const MAX_PASSES = 128

type Chain = Pick<NodeContext, 'rules' | 'tip'>

export class Rehearsal {
  readonly #chain: Chain
  readonly #context: TransactionContext
  readonly #applied = new Set<string>()

  /** @param earlier the transactions to try first, in order */
  constructor({ rules, tip }: Chain, earlier: Iterable<Transaction> = []) {
    this.#chain = { rules, tip }
    // The state in `nextContext` is shared, so it must not be written.
    this.#context = { ...nextContext(rules, tip.state!, tip.hashBytes), state: beginBlock(tip.state!, tip.hashBytes) }
    for (const transaction of earlier) this.try(transaction)
  }

  agent(publicKey: Uint8Array): AgentRecord | null {
    return this.#context.state.agent(publicKey)
  }

  hasApplied(transaction: Transaction): boolean {
    return this.#applied.has(idOf(transaction))
  }

  /**
   * Applies a transaction as if it were its sender's next one, so gaps between nonces do not matter.
   * It skips one that is already applied, or whose nonce the tip's branch has used.
   * @returns why the transaction is invalid, or null
   */
  try(transaction: Transaction): Failure | null {
    const { rules, tip } = this.#chain
    const { sender, nonce } = transaction
    if (nonce < (tip.state!.agent(sender)?.nonce ?? 0) || this.hasApplied(transaction)) return null
    const { check, apply } = transactionRules(rules)
    if ((this.agent(sender)?.nonce ?? nonce) !== nonce) this.#context.state.update(sender, { nonce })
    const failure = check(this.#context, transaction)
    if (failure !== null) return failure
    apply(this.#context, transaction)
    this.#applied.add(idOf(transaction))
    return null
  }

  /**
   * Applies transactions from several branches as successive blocks would: each sender's in nonce
   * order, and each as soon as it is valid. Those that block all progress are skipped.
   */
  tryInAnyOrder(transactions: readonly Transaction[]): void {
    const queues = new Map(transactions.map(({ sender }) => [cachedHex(sender), [] as Transaction[]]))
    for (const transaction of transactions.toSorted(byNonce))
      queues.get(cachedHex(transaction.sender))!.push(transaction)
    for (let pass = 0; pass < MAX_PASSES && queues.size > 0; pass++) {
      const applied = this.#applied.size
      for (const queue of queues.values()) while (queue.length > 0 && this.try(queue[0]!) === null) queue.shift()
      for (const [sender, queue] of queues) {
        if (this.#applied.size === applied) queue.shift()
        if (queue.length === 0) queues.delete(sender)
      }
    }
  }
}
