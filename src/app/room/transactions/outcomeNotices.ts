/** Chooses what to tell the user about transactions that have just finished. */
import type { Hex } from '#shared/hex'
import type { OwnTransaction } from '#shared/chain/lookups'
import type { TransactionView } from '#shared/views/chain'
import { transactionText } from '../../i18n/chain/transactions.ts'

const text = transactionText.notice

/**
 * Reports every failure, and the final payments whose form the user cannot see. Several outcomes of
 * one kind share a notice.
 * @param isAppOpen an application's frame reports its own actions, and a notice would cover it
 */
export function outcomeNotices(
  finished: readonly OwnTransaction[],
  isOnScreen: (id: Hex) => boolean,
  isAppOpen = false
): string[] {
  const failed = finished
    .filter(each => each.status === 'dropped')
    .filter(each => !isAppOpen || each.transaction.kind !== 'post')
  const paid = finished
    .filter(each => each.status === 'final')
    .filter(each => recipientOf(each.transaction) !== null && !isOnScreen(each.id))
  return [
    ...(failed.length > 1
      ? [text.manyFailed(failed.length)]
      : failed.map(({ transaction, message }) => text.failed(transaction.text, message))),
    ...(paid.length > 1
      ? [text.manyFinal(paid.length)]
      : paid.map(({ transaction, height }) => text.final(transaction.text, height)))
  ]
}

/** Returns the agent that a transaction pays, or null if it is not a payment. */
export const recipientOf = ({ kind, fields }: TransactionView): Hex | null =>
  kind === 'transfer' || (kind === 'interact' && fields.what === 'offer') ? fields.to : null
