/** Describes the entries of a node's transaction journal, in the same way on full and light nodes. */
import type { DropReason, OwnTransaction, PendingTransaction, TransactionStatus } from '#shared/chain/lookups'
import type { TransactionView } from '#shared/views/chain'
import type { Transaction } from '#core/schema'
import { STATE_ERRORS } from '#core/transactions/rule'
import type { JournalEntry, Reason, Receipt } from '../transactions/journalText.ts'

const NO_EFFECT = 'It had no effect and never will.'

/** Why a transaction cannot execute. The messages for a refused request would give the wrong advice here. */
const CAUSES: Record<string, string> = {
  'nonce-used': 'Another transaction signed with this key took its nonce (sequence number).',
  replaced: 'A newer meme was attached to the next block in its place.',
  returned: 'This node returned to the room before a block included it.',
  'not-included': 'No block included it in time. It was probably no longer valid.',
  rejected: 'Other nodes reported that it is not valid.',
  light: 'This node became a light node, which neither votes nor proposes blocks.',
  penalised: 'This agent was penalised and can no longer send transactions.',
  'insufficient-balance': 'The balance no longer covers the amount and the fee.',
  'bad-recipient': 'The recipient is not registered on the final chain.',
  'stale-heartbeat': 'The heartbeat names a block that is too old.',
  'foreign-heartbeat': 'The heartbeat names a block that was abandoned.',
  'unknown-alliance': 'The alliance or offer is not on the final chain.',
  'unknown-conflict': 'The dispute is not on the final chain.',
  'unknown-member': 'A member of the alliance is not registered on the final chain.',
  'unknown-meme': 'The meme that it refers to is not on the final chain.',
  'already-published': 'An identical meme reached the chain first.',
  'reactions-closed': 'The meme reached its limit of reactions first.',
  'opinions-closed': 'The vote on the dispute closed first.'
}

const DROP_REASONS: Record<string, DropReason> = {
  'nonce-used': 'nonce-used',
  replaced: 'replaced',
  'insufficient-balance': 'insufficient-balance',
  'not-included': 'expired',
  'stale-heartbeat': 'expired',
  'foreign-heartbeat': 'expired'
}

const causeOf = ({ code, detail }: Reason): string =>
  CAUSES[code] ?? (detail === '' ? `It is no longer valid (${code}).` : `It is no longer valid: ${detail}.`)

/** Returns the code from which `ownStatus` has made a failure's message, or undefined if another release wrote it. */
export function codeOfMessage(message: string): string | undefined {
  const codes = [...Object.keys(CAUSES), ...STATE_ERRORS]
  return codes.find(code => message.startsWith(causeOf({ code, detail: '' })))
}

/** Where a node has a pending transaction: in a tentative block, on its way to one, or back in the journal. */
export type Progress = NonNullable<PendingTransaction['tentative']> | 'sent' | 'waiting'

function delayOf({ isHeld, cancelled }: JournalEntry, progress: Progress): string | null {
  if (isHeld) return 'It waits for the next block that this node proposes.'
  if (typeof progress === 'object') return null
  if (cancelled !== null) return `${causeOf(cancelled)} The node is making sure that it cannot execute.`
  return progress === 'waiting'
    ? 'It is not valid at the moment, and waits for the transactions that it depends on.'
    : null
}

export function receiptStatus(id: string, { outcome, usedBy }: Receipt): TransactionStatus {
  if (outcome?.status === 'final') return { id, ...outcome }
  if (outcome !== null) {
    const { reason, replacedBy } = outcome
    const message = `${causeOf(reason)} ${NO_EFFECT}`
    return {
      id,
      status: 'dropped',
      reason: DROP_REASONS[reason.code] ?? 'invalid',
      message,
      replacedBy,
      permanent: true
    }
  }
  const message = `Block #${usedBy} or an earlier one has decided its outcome. This node needs that block from a peer.`
  return { id, status: 'pending', tentative: null, message }
}

export function ownStatus(entry: JournalEntry, progressOf: (transaction: Transaction) => Progress): TransactionStatus {
  const { id, outcome, usedBy } = entry
  if (outcome !== null || usedBy !== null) return receiptStatus(id, entry)
  const progress = progressOf(entry.transaction)
  const message = delayOf(entry, progress)
  const tentative = typeof progress === 'object' ? progress : null
  return { id, status: 'pending', tentative, ...(message !== null && { message }) }
}

/** What stands for the name of an agent whose record the node lacks. */
const UNKNOWN_NAME = /\bagent [\da-f]{6}\b/

/** Lists a journal's entries. The views of finished ones are derived only once. */
export class OwnTransactionList {
  readonly journal: { readonly entries: readonly JournalEntry[] }
  readonly statusOf: (entry: JournalEntry) => TransactionStatus
  readonly viewOf: (transaction: Transaction) => TransactionView
  readonly #finished = new WeakMap<JournalEntry, OwnTransaction>()

  constructor(
    journal: { readonly entries: readonly JournalEntry[] },
    statusOf: (entry: JournalEntry) => TransactionStatus,
    viewOf: (transaction: Transaction) => TransactionView
  ) {
    this.journal = journal
    this.statusOf = statusOf
    this.viewOf = viewOf
  }

  /** Newest first. */
  all(): OwnTransaction[] {
    return this.journal.entries.map(entry => this.describe(entry)).reverse()
  }

  describe(entry: JournalEntry): OwnTransaction {
    const known = this.#finished.get(entry)
    if (known !== undefined) return known
    const { transaction, submittedAt, byAgent } = entry
    const view = { ...this.statusOf(entry), transaction: this.viewOf(transaction), submittedAt, byAgent }
    // A light node that has just started has yet to learn the names.
    if (entry.outcome !== null && !UNKNOWN_NAME.test(view.transaction.text)) this.#finished.set(entry, view)
    return view
  }
}
