/** Finds the payments to an account in final blocks, for both kinds of node. */
import type { Failure, Result } from '../../../bridge/api'
import type { Payment, PaymentPage } from '../../../bridge/lookups'
import { blockHash } from '../../../core/crypto/signing'
import { toHex } from '../../../core/encoding/bytes'
import { decode } from '../../../core/encoding/codec'
import { SocialPayload } from '../../../core/schema'
import type { Block, Transaction } from '../../../core/schema'
import { transferPayloadOf, TX_SOCIAL } from '../../../core/transactions/dispatcher'
import { idOf } from '../../transactions/journal'

const historyUnavailable = (height: number): Failure => ({
  ok: false,
  code: 'history-unavailable',
  message: `No peer supplies block #${height} in a form that this node can verify, so payments from there on cannot be listed. The block may have been pruned. Join through a server that stores every block, or read the balance with account() and continue from its height.`
})

/** @param blocks consecutive final blocks from `fromHeight` on, or none if they are unavailable */
export function paymentPage(
  networkId: Uint8Array,
  to: string,
  fromHeight: number,
  blocks: readonly Block[]
): Result<PaymentPage> {
  if (blocks.length === 0) return historyUnavailable(fromHeight)
  const places = blocks.map(({ header }) => ({
    height: header.height,
    blockHash: toHex(blockHash(networkId, header)),
    timestamp: header.timestamp
  }))
  const payments = blocks.flatMap(({ transactions }, position) =>
    transactions.flatMap((transaction, index): Payment[] => {
      const paid = paymentIn(transaction)
      if (paid === null || toHex(paid.to) !== to) return []
      const place = { ...places[position]!, index }
      const from = toHex(transaction.sender)
      return [{ id: idOf(transaction), kind: paid.kind, from, to, amount: String(paid.amount), ...place }]
    })
  )
  return { ok: true, value: { payments, blocks: places, nextHeight: fromHeight + blocks.length } }
}

function paymentIn(transaction: Transaction): { kind: Payment['kind']; to: Uint8Array; amount: bigint } | null {
  const transfer = transferPayloadOf(transaction)
  if (transfer !== null) return { kind: 'transfer', to: transfer.to, amount: transfer.amount }
  const social = transaction.kind === TX_SOCIAL ? decode(SocialPayload, transaction.payload) : null
  return social?.ok === true && social.value.amount > 0n ? { ...social.value, kind: 'offer' } : null
}
