/**
 * Reads the journals in all of an agent's databases. Release 0.6.0 had no shared outbox, and left each
 * tab's pending transactions in the database of its slot.
 */
import type { JournalledTransaction } from '#shared/apps/outbox'
import { toJournalled } from '#node/runtime/driver/signedTransactions'
import { isInFlight } from '#node/transactions/journal'
import { parseJournal } from '#node/transactions/journalText'
import { databaseExists, openDatabase } from '#platform/browser/idbOpen'
import type { Schema } from '#platform/browser/idbSchema'
import { databaseName, MAX_SLOTS } from '#platform/browser/databaseName'

/** How long a read waits for a database in which a frozen tab is writing. That tab sends its own when it wakes. */
const READ_TIMEOUT_MS = 3000

/** It never rejects. A journal that cannot be read stays for the next tab that takes its slot. */
export async function readSlotJournals(networkId: string, agentId: string): Promise<JournalledTransaction[]> {
  const byId = new Map<string, JournalledTransaction>()
  for (let slot = 0; slot < MAX_SLOTS; slot++) {
    const timeUp = new Promise<string>(resolve => setTimeout(resolve, READ_TIMEOUT_MS, ''))
    const text = await Promise.race([readJournal(databaseName(networkId, slot, agentId)).catch(() => ''), timeUp])
    // A tab takes the lowest free slot, so no higher one has been used.
    if (text === null) break
    const pending = parseJournal(text)?.entries.filter(isInFlight) ?? []
    for (const entry of pending) byId.set(entry.id, toJournalled(entry))
  }
  return [...byId.values()].sort((a, b) => a.signed.nonce - b.signed.nonce)
}

/** @returns null if there is no such database */
async function readJournal(name: string): Promise<string | null> {
  if (!(await databaseExists(name))) return null
  const database = await openDatabase<Schema>(name, undefined)
  try {
    const text = await database.get('meta', 'journal')
    return typeof text === 'string' ? text : ''
  } finally {
    database.close()
  }
}
