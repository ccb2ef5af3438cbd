/**
 * The calls of `waitForTransaction` on one node. They share a subscription, because a node derives and sends all its
 * views for each new subscriber, and a program may wait for thousands of payments.
 */
import type { ApiResult } from '#shared/apiResult'
import type { FinalTransaction, TransactionStatus } from '#shared/chain/lookups'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import { STOPPED } from './failures.ts'
import type { NodeListeners } from './nodeListeners.ts'
import type { NodeFeed } from './nodeSource.ts'
import { checkpointFailure, roomLoss } from './roomLoss.ts'
import type { NodeWaitOptions } from './runningNode.ts'
import { withDeadline } from './waits.ts'

/** For how many final blocks a full node waits to hear of a transaction that was sent through another node. */
const UNKNOWN_TRANSACTION_BLOCKS = 3
/** With short blocks it waits for as many as take this long, because gossip is no faster there. */
const UNKNOWN_TRANSACTION_MS = 3000
/** The failures that say nothing about a transaction. A testnet's crashed node answers `stopped`, but may restart. */
const PASSING_FAILURES = ['busy', 'no-peer', 'stopped']

interface Wait {
  readonly id: string
  /** The final height since which the node has had no record of the transaction. */
  unknownSince: number | null
  readonly settle: (result: ApiResult<FinalTransaction>) => void
}

export class TransactionWaits<Run extends NodeFeed> {
  private readonly listeners: NodeListeners<Run>
  private readonly lookUp: (run: Run, id: string) => Promise<ApiResult<TransactionStatus>>
  readonly #waits = new Set<Wait>()
  #unsubscribe: (() => void) | null = null

  constructor(listeners: NodeListeners<Run>, lookUp: (run: Run, id: string) => Promise<ApiResult<TransactionStatus>>) {
    this.listeners = listeners
    this.lookUp = lookUp
  }

  async wait(id: string, options: NodeWaitOptions): Promise<ApiResult<FinalTransaction>> {
    let wait: Wait | undefined
    const work = (run: Run) =>
      new Promise<ApiResult<FinalTransaction>>(settle => {
        wait = { id, unknownSince: null, settle }
        this.#waits.add(wait)
        this.#unsubscribe ??= this.listeners.listen(
          (update, current) => this.#checkAll(current, update),
          () => this.#waits.forEach(each => each.settle(STOPPED))
        )
        void this.#check(wait, run)
      })
    try {
      return await withDeadline(
        this.listeners,
        work,
        options,
        'The transaction has no outcome yet, so do not send it again.'
      )
    } finally {
      if (wait !== undefined) this.#remove(wait)
    }
  }

  #remove(wait: Wait): void {
    this.#waits.delete(wait)
    if (this.#waits.size > 0) return
    this.#unsubscribe?.()
    this.#unsubscribe = null
  }

  /** Looks up only the transactions that the node does not list as pending. */
  async #checkAll(run: Run, update: Update): Promise<void> {
    const pending = new Set(run.transactions().flatMap(({ id, status }) => (status === 'pending' ? id : [])))
    const failure = roomLoss(run.status()) ?? checkpointFailure(update)
    const due = [...this.#waits].filter(({ id }) => !pending.has(id))
    await Promise.all(due.map(wait => this.#check(wait, run)))
    if (failure !== null) for (const { settle } of this.#waits) settle(failure)
  }

  async #check(wait: Wait, run: Run): Promise<void> {
    const found = await this.lookUp(run, wait.id)
    if (found.ok) {
      const { value } = found
      wait.unknownSince = null
      if (value.status === 'final') wait.settle({ ok: true, value })
      if (value.status === 'dropped' && value.permanent)
        wait.settle({ ok: false, code: 'dropped', message: value.message })
      return
    }
    if (PASSING_FAILURES.includes(found.code)) return
    if (found.code !== 'unknown-transaction' || !mayStillArrive(wait, run.status())) wait.settle(found)
  }
}

function mayStillArrive(wait: Wait, { role, isCurrent, finalHeight, room }: Status): boolean {
  if (role === 'light') return false
  if (!isCurrent) return true
  wait.unknownSince ??= finalHeight
  const blocks = Math.max(UNKNOWN_TRANSACTION_BLOCKS, UNKNOWN_TRANSACTION_MS / room.blockIntervalMs)
  return finalHeight < wait.unknownSince + blocks
}
