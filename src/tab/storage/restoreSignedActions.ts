/**
 * A page can end after its outbox has stored signed actions, and before the node's journal has. The next node must
 * know them before it signs anything, or it gives their nonces to other transactions.
 */
import type { Adoption } from '#shared/apps/outbox'
import { toHex } from '#core/encoding/bytes'
import { entriesIn, pageOutboxName } from '#library/browser/idbOutboxStore'
import { adoptionsOf } from '#library/outbox/journalSync'
import { journalWith } from '#node/runtime/driver/signedTransactions'
import type { StoredChain } from '#node/storage/storedChain'
import { databaseExists, openDatabase } from '#platform/browser/idbOpen'

/** How long an outbox that does not answer can delay the node's start. */
const READ_TIMEOUT_MS = 3000

/** Returns the chain with those actions in its journal. The page itself reports an outbox that cannot be read. */
export async function restoreSignedActions(
  chain: StoredChain,
  networkId: string,
  publicKey: Uint8Array
): Promise<StoredChain> {
  const { stored } = chain
  if (stored === null) return chain
  const reading = readSignedActions(pageOutboxName(networkId, toHex(publicKey))).catch(() => [])
  const timeUp = new Promise<Adoption[]>(resolve => setTimeout(resolve, READ_TIMEOUT_MS, []))
  const journal = journalWith(await Promise.race([reading, timeUp]), publicKey, stored.journal)
  return journal === null ? chain : { ...chain, stored: { ...stored, journal } }
}

async function readSignedActions(name: string): Promise<Adoption[]> {
  if (!(await databaseExists(name))) return []
  const database = await openDatabase(name, undefined)
  try {
    return adoptionsOf(entriesIn(await database.getAllFromIndex('entries', 'open')))
  } finally {
    database.close()
  }
}
