/** Finds the payments to an account in final blocks, for both kinds of node. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { Payment, PaymentPage } from '#shared/chain/lookups'
import { blockHash } from '#core/crypto/signing'
import { toHex } from '#core/encoding/bytes'
import { GenerationMap } from '#core/generationMap'
import type { Block, Transaction } from '#core/schema'
import { payloadOf } from '#core/transactions/dispatcher'
import { idOf } from '../../transactions/journal.ts'

/**
 * The most payments that a node remembers in order to recognise a repeat, which take about 20 MB. The
 * more recent half always stays.
 */
const MAX_REMEMBERED_PAYMENTS = 100_000

const historyUnavailable = (height: number): ApiFailure => ({
  ok: false,
  code: 'history-unavailable',
  message: `No peer supplies block #${height} in a form that this node can verify, so payments from there on cannot be listed. The block may have been pruned. Join through a server that stores every block, or read the balance with account() and continue from its height.`
})

/**
 * Lists payments from blocks that have passed ingress, which verifies every transaction's signature.
 * A node that has not executed the blocks cannot check their nonces, so the validators could include a
 * signed payment twice. The finder lists it only in the place where it first saw it.
 */
export class PaymentFinder {
  private readonly networkId: Uint8Array
  /** The place of each listed payment, by its sender and nonce. */
  readonly #places = new GenerationMap<string, string>(MAX_REMEMBERED_PAYMENTS)

  constructor(networkId: Uint8Array) {
    this.networkId = networkId
  }

  /** @param blocks consecutive final blocks from `fromHeight` on, or none if they are unavailable */
  page(to: string, fromHeight: number, blocks: readonly Block[]): ApiResult<PaymentPage> {
    if (blocks.length === 0) return historyUnavailable(fromHeight)
    const places = blocks.map(({ header }) => ({
      height: header.height,
      blockHash: toHex(blockHash(this.networkId, header)),
      timestamp: header.timestamp
    }))
    const payments = blocks.flatMap(({ transactions }, i) => this.#paymentsIn(transactions, places[i]!, to))
    return { ok: true, value: { payments, blocks: places, nextHeight: fromHeight + blocks.length } }
  }

  #paymentsIn(transactions: readonly Transaction[], block: PaymentPage['blocks'][number], to: string): Payment[] {
    return transactions.flatMap((transaction, index): Payment[] => {
      const paid = paymentIn(transaction)
      if (paid === null || toHex(paid.to) !== to) return []
      const from = toHex(transaction.sender)
      if (!this.#claimNonce(`${from}/${transaction.nonce}`, `${block.height}/${index}`)) return []
      return [{ id: idOf(transaction), kind: paid.kind, from, to, amount: String(paid.amount), ...block, index }]
    })
  }

  /** @returns false if a payment in another place has used the nonce */
  #claimNonce(nonce: string, place: string): boolean {
    const known = this.#places.get(nonce)
    if (known === undefined) this.#places.set(nonce, place)
    return known === undefined || known === place
  }
}

function paymentIn(transaction: Transaction): { kind: Payment['kind']; to: Uint8Array; amount: bigint } | null {
  const transfer = payloadOf(transaction, 'transfer')
  if (transfer !== null) return { kind: 'transfer', to: transfer.to, amount: transfer.amount }
  const social = payloadOf(transaction, 'social')
  return social !== null && social.amount > 0n ? { ...social, kind: 'offer' } : null
}
