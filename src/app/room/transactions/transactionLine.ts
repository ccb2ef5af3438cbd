/** Describes a transaction, with what only the chain's state can tell. */
import type { AllianceView } from '#shared/social/alliances'
import type { TransactionView } from '#shared/views/chain'
import { transactionText } from '../../i18n/chain/transactions.ts'

/** An answer names its alliance only by id, and one kind of answer declines, withdraws and breaks. */
export function transactionLine(transaction: TransactionView, alliances: readonly AllianceView[] = []): string {
  const { kind, fields, sender, senderName, text } = transaction
  // The node's sentence quotes only the start of a message, and `MessageText` shows all of it.
  if (kind === 'post') return transactionText.post(senderName, fields.channel)
  if (kind !== 'accept-alliance' && kind !== 'break-alliance') return text
  const alliance = alliances.find(({ id }) => id === fields.alliance)
  if (alliance === undefined) return text
  const ending = alliance.formedAt > 0 ? 'breaks' : alliance.proposer === sender ? 'withdraws' : 'declines'
  const others = alliance.members.flatMap(({ publicKey, name }) => (publicKey === sender ? [] : name))
  return transactionText.answer(senderName, kind === 'accept-alliance' ? 'accepts' : ending, others)
}
