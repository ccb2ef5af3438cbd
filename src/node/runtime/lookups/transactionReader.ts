/** Adds the transaction itself to the result of a look-up. */
import type { TransactionStatus } from '#shared/chain/lookups'
import { decode } from '#core/encoding/codec'
import { Block } from '#core/schema'
import type { Transaction } from '#core/schema'
import type { NodeCore } from '../../full/nodeCore.ts'
import type { NodeStore } from '../../ports.ts'
import { transactionView } from '../../views/blockDetail.ts'
import { idOf } from '../../transactions/journal.ts'

export class TransactionReader {
  readonly core: NodeCore
  readonly store: Pick<NodeStore, 'block'>
  /** The stored block that was read last, because clients tend to ask for a block's transactions in a row. */
  #lastRead: { hash: string; transactions: readonly Transaction[] } | null = null

  constructor(core: NodeCore, store: Pick<NodeStore, 'block'>) {
    this.core = core
    this.store = store
  }

  /** Returns the status unchanged if the node no longer has the transaction. */
  async complete(status: TransactionStatus): Promise<TransactionStatus> {
    if (status.status === 'dropped') return status
    const found =
      this.core.journal.find(status.id)?.transaction ??
      (status.status === 'final'
        ? (await this.#transactionsOf(status.blockHash))[status.index]
        : (this.core.mempool.get(status.id) ??
          (status.tentative && (await this.#transactionsOf(status.tentative.blockHash)))?.find(
            each => idOf(each) === status.id
          )))
    return found === undefined ? status : { ...status, transaction: transactionView(this.core, found) }
  }

  async #transactionsOf(hash: string): Promise<readonly Transaction[]> {
    const inMemory = this.#lastRead?.hash === hash ? this.#lastRead : this.core.tree.get(hash)
    if (inMemory?.transactions != null) return inMemory.transactions
    const stored = await this.store.block(hash)
    const block = stored === null ? null : decode(Block, stored.bytes)
    if (block?.ok !== true) return []
    this.#lastRead = { hash, transactions: block.value.transactions }
    return block.value.transactions
  }
}
