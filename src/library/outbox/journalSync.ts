/** Compares an outbox's entries with its node's journal, in both directions. */
import type { OwnTransaction } from '#shared/chain/lookups'
import type { Adoption, TransactionOutcome } from '#shared/apps/outbox'
import type { OutboxEntry } from './outboxStore.ts'

function outcomeOf(own: OwnTransaction): TransactionOutcome | null {
  if (own.status === 'pending') return null
  if (own.status === 'final') {
    const { id, status, height, blockHash, index } = own
    return { id, status, height, blockHash, index }
  }
  const { id, status, reason, message, replacedBy, permanent } = own
  return permanent ? { id, status, reason, message, replacedBy, permanent } : null
}

/** Returns the receipts of the open entries whose outcomes the journal has. */
export function receiptsFrom(journal: readonly OwnTransaction[], open: readonly OutboxEntry[]): OutboxEntry[] {
  const outcomes = new Map(journal.map(own => [own.id, outcomeOf(own)]))
  return open.flatMap(entry => {
    const outcome = entry.signed === null ? null : (outcomes.get(entry.signed.id) ?? null)
    return outcome === null ? [] : { ...entry, outcome }
  })
}

/** Returns the signed entries that the journal lacks. */
export function missingFrom(journal: readonly OwnTransaction[], open: readonly OutboxEntry[]): OutboxEntry[] {
  const ids = new Set(journal.map(({ id }) => id))
  return open.filter(({ signed }) => signed !== null && !ids.has(signed.id))
}

/** Returns the ids that are pending in the journal although no open entry has them. */
export function pendingOnlyIn(journal: readonly OwnTransaction[], open: readonly OutboxEntry[]): string[] {
  const openIds = new Set(open.map(({ signed }) => signed?.id))
  return journal.filter(({ id, status }) => status === 'pending' && !openIds.has(id)).map(({ id }) => id)
}

export function adoptionsOf(entries: readonly OutboxEntry[]): Adoption[] {
  return entries.flatMap(({ signed, acceptedAt, outcome }) =>
    signed === null || outcome?.status === 'refused' ? [] : { signed, submittedAt: acceptedAt, outcome }
  )
}
