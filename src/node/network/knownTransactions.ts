/**
 * Spares ingress the work on transactions that the node already knows. Most arrive at least twice,
 * by gossip and then in a block, and impatient clients send them many times.
 */
import type { BlockTree } from '#core/chain/blockTree'
import type { Mempool } from '#core/chain/mempool'
import type { Message } from '#core/encoding/wire'
import { fail } from '#core/result'
import type { Failure } from '#core/result'
import type { Transaction } from '#core/schema'
import { transactionKindOf, TX_CHECKPOINT } from '#core/transactions/dispatcher'

const DUPLICATE = fail('duplicate')
const NONCE_USED = fail('nonce-used')

export class KnownTransactions {
  readonly chain: { readonly mempool: Mempool; readonly tree: Pick<BlockTree, 'final'> }

  constructor(chain: { readonly mempool: Mempool; readonly tree: Pick<BlockTree, 'final'> }) {
    this.chain = chain
  }

  /**
   * Returns why the mempool would refuse a transaction even if its signature were valid, or null.
   * It neither hashes nor verifies the transaction.
   */
  screen(transaction: Transaction): Failure | null {
    // A recovery checkpoint bypasses the mempool.
    if (transaction.kind === TX_CHECKPOINT) return null
    const { mempool, tree } = this.chain
    if (transaction.nonce < (tree.final.state!.agent(transaction.sender)?.nonce ?? 0)) return NONCE_USED
    return mempool.find(transaction) === null ? mempool.checkSpace(transaction) : DUPLICATE
  }

  /**
   * Replaces the transactions of a freshly decoded message by their equals in the mempool, whose ids
   * and payloads are already cached.
   * @returns the replacements, whose signatures need no further verification
   */
  reuseIn(message: Message): ReadonlySet<object> {
    const reused = new Set<Transaction>()
    for (const list of transactionListsOf(message))
      for (const [index, transaction] of list.entries()) {
        const pending = this.chain.mempool.find(transaction)
        // The node's own transactions enter the mempool unverified, and may carry others' signatures.
        if (pending === null || transactionKindOf(pending.kind)?.rule.signatures !== undefined) continue
        list[index] = pending
        reused.add(pending)
      }
    return reused
  }
}

function transactionListsOf(message: Message): Transaction[][] {
  switch (message.kind) {
    case 'announce':
      return message.value.body
    case 'submitRequest':
    case 'rehearsalRequest':
      return [message.value.transactions]
    case 'bodiesReply':
    case 'rangeReply':
      return message.value.blocks.map(({ transactions }) => transactions)
    case 'roundsReply':
      return message.value.announces.flatMap(({ body }) => body)
    default:
      return []
  }
}
