/**
 * Remembers the transactions of blocks that were on this node's branch and no longer are, as when a
 * stall ends. Most of them return in later blocks. A user may already have acted on one, for example
 * by answering a poll, and that action is valid again as soon as the poll is back.
 */
import type { BlockEntry } from '#core/chain/blockTree'
import type { Transaction } from '#core/schema'
import { TX_CHECKPOINT, TX_HEARTBEAT, TX_SHARES } from '#core/transactions/dispatcher'
import type { NodeContext } from '../base/nodeContext.ts'

/**
 * The number of new final blocks for which a node expects the transactions of an abandoned branch
 * to return. The count starts again whenever one does. An own transaction that depends on them
 * holds up the node's heartbeats meanwhile, so this is half of a heartbeat's default lifetime.
 */
const RETURN_BLOCKS = 8
/** The most transactions of abandoned blocks that a node remembers. Each final block costs a check of each. */
const MAX_DISPLACED_TRANSACTIONS = 2048
/** These kinds name their branch, so they do not return on another. */
const BRANCH_BOUND_KINDS: ReadonlySet<number> = new Set([TX_HEARTBEAT, TX_SHARES, TX_CHECKPOINT])

/** Counts the final blocks that were proposed after a moment. Earlier ones could not react to it. */
export class ReturnWait {
  #since: number
  #blocks = 0

  /** @param since room time */
  constructor(since: number) {
    this.#since = since
  }

  get isOver(): boolean {
    return this.#blocks >= RETURN_BLOCKS
  }

  count(finals: readonly BlockEntry[], now: number): void {
    // Room time steps back when a fast clock is corrected.
    this.#since = Math.min(this.#since, now)
    this.#blocks += finals.filter(({ header }) => header.timestamp > this.#since).length
  }
}

export class DisplacedTransactions {
  readonly #context: NodeContext
  /** The blocks above the final one on the node's branch, as of the last call of `followTip`. */
  #branch: readonly BlockEntry[] = []
  /** One batch for each change of branch, oldest first. */
  #batches: { transactions: Transaction[]; wait: ReturnWait }[] = []

  constructor(context: NodeContext) {
    this.#context = context
  }

  get all(): Transaction[] {
    return this.#batches.flatMap(({ transactions }) => transactions)
  }

  /** Call this whenever the tip or the final block has changed. */
  followTip(now: number): void {
    const context = this.#context
    const before = this.#branch
    this.#branch = context.tree.path(context.tree.final, context.tip)
    const first = context.tree.final.height + 1
    const transactions = before
      .filter(({ height, hash }) => (this.#branch[height - first]?.hash ?? context.finalAt(height)) !== hash)
      .flatMap(block => block.transactions ?? [])
      .filter(transaction => !BRANCH_BOUND_KINDS.has(transaction.kind) && this.#mayReturn(transaction))
      .slice(0, MAX_DISPLACED_TRANSACTIONS)
    if (transactions.length === 0) return
    this.#batches.push({ transactions, wait: new ReturnWait(now) })
    while (this.all.length > MAX_DISPLACED_TRANSACTIONS) this.#batches.shift()
  }

  /** Forgets the transactions that have returned, and those that are no longer expected to. */
  noteFinalised(finals: readonly BlockEntry[], now: number): void {
    this.#batches = this.#batches.flatMap(batch => {
      const transactions = batch.transactions.filter(transaction => this.#mayReturn(transaction))
      batch.wait.count(finals, now)
      const wait = transactions.length < batch.transactions.length ? new ReturnWait(now) : batch.wait
      return transactions.length === 0 || wait.isOver ? [] : [{ transactions, wait }]
    })
  }

  #mayReturn({ sender, nonce }: Transaction): boolean {
    return nonce >= (this.#context.tree.final.state!.agent(sender)?.nonce ?? 0)
  }
}
