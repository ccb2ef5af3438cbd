/**
 * Answers look-ups by transaction id. It observes the mempool and the final chain after each input
 * to the core, and changes neither.
 */
import type { ApiResult } from '#shared/apiResult'
import type { PendingTransaction, TransactionStatus } from '#shared/chain/lookups'
import type { BlockEntry } from '#core/chain/blockTree'
import type { Transaction } from '#core/schema'
import type { NodeCore } from '../../full/nodeCore.ts'
import { idOf } from '../../transactions/journal.ts'
import type { JournalEntry } from '../../transactions/journalText.ts'
import { ownStatus, receiptStatus } from '../../views/ownTransactionView.ts'
import { dropReason, isNonceUsed, tipOf } from './dropReason.ts'
import type { Drop } from './dropReason.ts'
import { FinalIndex } from './finalIndex.ts'
import type { StoredTransactions } from './storedTransactions.ts'

/** The number of dropped transactions whose reason the node remembers. */
export const MAX_REMEMBERED_DROPS = 5000

export const BAD_TRANSACTION_ID = {
  ok: false,
  code: 'bad-transaction-id',
  message: 'A transaction id is 64 hex digits, as returned when the transaction was submitted.'
} as const

/** @param text anything, if it comes from the console */
export const isTransactionId = (text: unknown): boolean => typeof text === 'string' && /^[0-9a-f]{64}$/i.test(text)

export class TransactionTracker {
  readonly core: NodeCore
  readonly stored: Pick<StoredTransactions, 'find' | 'reachesGenesis'>
  /** The transactions that have left the mempool since the last call of `follow`. */
  readonly #removed = new Map<string, Transaction>()
  /** The dropped transactions, oldest first. */
  readonly #dropped = new Map<string, Drop & Pick<Transaction, 'sender' | 'nonce'>>()
  /** Null until the first look-up, so that a node that nobody queries spends no memory on it. */
  #index: FinalIndex | null = null
  #final: BlockEntry

  constructor(core: NodeCore, stored: Pick<StoredTransactions, 'find' | 'reachesGenesis'>) {
    this.core = core
    this.stored = stored
    this.#final = core.tree.final
    core.mempool.onRemove = (id, transaction) => this.#removed.set(id, transaction)
  }

  /** Call this after every input. Its work depends on what the input changed, not on the mempool's size. */
  follow(): void {
    if (this.#final === this.core.tree.final && this.#removed.size === 0) return
    const finals = this.#takeFinals()
    for (const [id, transaction] of this.#removed) {
      if (this.core.mempool.has(id)) continue
      const { sender, nonce } = transaction
      this.#dropped.delete(id)
      // The copy keeps the message that contained the key from staying in memory.
      this.#dropped.set(id, { ...dropReason(this.core, transaction, finals), sender: Uint8Array.from(sender), nonce })
    }
    this.#removed.clear()
    for (const oldest of this.#dropped.keys()) {
      if (this.#dropped.size <= MAX_REMEMBERED_DROPS) break
      this.#dropped.delete(oldest)
    }
  }

  async find(text: string): Promise<ApiResult<TransactionStatus>> {
    if (!isTransactionId(text)) return BAD_TRANSACTION_ID
    const id = text.toLowerCase()
    const own = this.core.journal.find(id)
    if (own !== undefined) return { ok: true, value: { ...this.statusOfOwn(own), id } }
    const receipt = this.core.journal.receiptOf(id)
    if (receipt !== undefined) return { ok: true, value: receiptStatus(id, receipt) }
    // A subscriber may call this while an input's effects are performed, before `follow`.
    this.follow()
    // The node keeps running while the store is read, so the transaction may have arrived by then.
    const found = this.#status(id) ?? (await this.stored.find(id)) ?? this.#status(id)
    return found === null ? this.#unknown() : { ok: true, value: found }
  }

  statusOfOwn(entry: JournalEntry): TransactionStatus {
    return ownStatus(
      entry,
      transaction =>
        this.#tentativeBlock(idOf(transaction)) ?? (this.core.mempool.has(idOf(transaction)) ? 'sent' : 'waiting')
    )
  }

  #openIndex(): FinalIndex {
    return (this.#index ??= new FinalIndex(this.core.tree))
  }

  #status(id: string): TransactionStatus | null {
    const final = this.#openIndex().get(id)
    if (final !== null) return final
    const tentative = this.#tentativeBlock(id)
    if (tentative !== null || this.core.mempool.has(id)) return { id, status: 'pending', tentative }
    const dropped = this.#dropped.get(id)
    if (dropped === undefined) return null
    const { reason, message, replacedBy } = dropped
    return { id, status: 'dropped', reason, message, replacedBy, permanent: isNonceUsed(this.core, dropped) }
  }

  #tentativeBlock(id: string): PendingTransaction['tentative'] {
    const { tree } = this.core
    const block = tree
      .path(tree.final, tipOf(this.core))
      .find(entry => entry.transactions?.some(one => idOf(one) === id))
    return block === undefined ? null : { height: block.height, blockHash: block.hash }
  }

  async #unknown(): Promise<ApiResult<never>> {
    const older = (await this.stored.reachesGenesis()) ? '' : ', or it may be in an older block'
    return {
      ok: false,
      code: 'unknown-transaction',
      message: `This node has no such transaction in its mempool or in the final blocks that it stores. It may not have arrived yet, it may have been rejected or dropped${older}.`
    }
  }

  /** Records the blocks that have become final since the last call, and returns them. */
  #takeFinals(): BlockEntry[] {
    const { tree } = this.core
    const previous = this.#final
    this.#final = tree.final
    const finals: BlockEntry[] = []
    for (let at = tree.get(tree.final.hash); at !== undefined && at.height > previous.height; at = tree.get(at.parent))
      finals.unshift(at)
    if (finals.length < tree.final.height - previous.height) {
      // The node has skipped blocks, as state sync does. Any transaction that is no longer in the
      // mempool may be final in one of them, so none may be reported as dropped.
      this.#index = null
      this.#dropped.clear()
      this.#removed.clear()
    }
    for (const block of finals) {
      this.#index?.append(block)
      for (const id of (block.transactions ?? []).map(idOf)) {
        this.#removed.delete(id)
        this.#dropped.delete(id)
      }
    }
    return finals
  }
}
