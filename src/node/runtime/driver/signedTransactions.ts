/** Converts transactions between a node's journal and the library's outbox. */
import type { Adoption, JournalledTransaction, SignedTransaction, TransactionOutcome } from '#shared/apps/outbox'
import type { DroppedTransaction } from '#shared/chain/lookups'
import { PostPayload } from '#core/channels/schema'
import { fromHex, fromUtf8, toHex } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import { Transaction } from '#core/schema'
import { TX_POST } from '#core/transactions/dispatcher'
import type { AdoptedTransaction } from '../../base/messages.ts'
import { idOf, TransactionJournal } from '../../transactions/journal.ts'
import type { JournalEntry, Outcome } from '../../transactions/journalText.ts'
import { codeOfMessage } from '../../views/ownTransactionView.ts'

export function toSigned(transaction: Transaction): SignedTransaction {
  return { id: idOf(transaction), nonce: transaction.nonce, bytes: toHex(encode(Transaction, transaction)) }
}

export function toJournalled({ transaction, submittedAt }: JournalEntry): JournalledTransaction {
  const payload = transaction.kind === TX_POST ? decode(PostPayload, transaction.payload) : null
  const post = payload?.ok
    ? { channel: fromUtf8(payload.value.channel) ?? '', text: fromUtf8(payload.value.text) ?? '' }
    : null
  return { signed: toSigned(transaction), submittedAt, post }
}

/** @returns null if the stored bytes are damaged */
export function fromAdoption({ signed, submittedAt, outcome }: Adoption): AdoptedTransaction | null {
  const transaction = decode(Transaction, fromHex(signed.bytes) ?? new Uint8Array(0))
  if (!transaction.ok) return null
  return { transaction: transaction.value, submittedAt, outcome: outcome && journalOutcome(outcome) }
}

/**
 * Returns the text of a stored journal, with the transactions that it lacks.
 * @returns null if it lacks none, or has used one of their nonces. The outbox may then be signing all of them again.
 */
export function journalWith(adoptions: readonly Adoption[], publicKey: Uint8Array, stored?: string): string | null {
  const journal = new TransactionJournal(publicKey, stored)
  const missing = adoptions.filter(({ signed }) => journal.find(signed.id) === undefined)
  if (missing.length === 0 || missing.some(({ signed }) => signed.nonce < journal.nextNonce)) return null
  for (const adopted of inNonceOrder(missing)) journal.adopt(adopted)
  return journal.text
}

/** Decodes the transactions, and leaves out damaged ones. */
export const inNonceOrder = (adoptions: readonly Adoption[]): AdoptedTransaction[] =>
  adoptions.toSorted((a, b) => a.signed.nonce - b.signed.nonce).flatMap(adoption => fromAdoption(adoption) ?? [])

function journalOutcome(outcome: TransactionOutcome): Outcome {
  if (outcome.status === 'final') {
    const { height, blockHash, index } = outcome
    return { status: 'final', height, blockHash, index }
  }
  return { status: 'failed', reason: { code: failureCode(outcome), detail: '' }, replacedBy: outcome.replacedBy }
}

/** Outcomes pass only between light nodes. `reason` is coarser than a journal's code, which the message preserves. */
function failureCode({ reason, message, replacedBy }: DroppedTransaction): string {
  if (reason === 'expired') return 'not-included'
  if (replacedBy === null) return 'penalised'
  return reason === 'nonce-used' ? reason : (codeOfMessage(message) ?? 'rejected')
}
