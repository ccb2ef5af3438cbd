/** Finds out what the database of a tab's agent has lost, before a node starts on it. */
import { StoreError } from '#node/ports'
import { toStoreError } from './idbErrors.ts'
import { openDatabase } from './idbOpen.ts'
import { OBJECT_STORES } from './idbSchema.ts'
import { highestVote } from './idbTables.ts'
import type { IdbTransaction } from './idbTables.ts'
import { atomically } from './idbTransaction.ts'

export interface Losses {
  hasKey: boolean
  /** Whether no object store has a row, as in a new database. */
  isEmpty: boolean
  /** The height up to which vote records were missing, and voting is now closed. Null if none were. */
  closedUpTo: number | null
}

/**
 * @param name a database that exists, in the present version
 * @throws StoreError 'damaged' if a whole object store is missing
 */
export async function examineDatabase(name: string): Promise<Losses> {
  const db = await openDatabase(name, undefined)
  try {
    const missing = OBJECT_STORES.find(store => !db.objectStoreNames.contains(store))
    if (missing !== undefined)
      throw new StoreError(
        'damaged',
        `The store “${missing}” is missing from the browser’s database ${name}. Nothing has been changed. Restore the browser’s profile, or clear this site’s data and import your key file.`
      )
    return await atomically(db.transaction([...OBJECT_STORES], 'readwrite', { durability: 'strict' }), async tx => {
      const firstRows = await Promise.all(OBJECT_STORES.map(store => tx.objectStore(store).openKeyCursor()))
      return {
        hasKey: (await tx.objectStore('meta').count('identity')) > 0,
        isEmpty: firstRows.every(row => row === null),
        closedUpTo: await closeLostVotes(tx)
      }
    })
  } catch (error) {
    throw toStoreError(error)
  } finally {
    db.close()
  }
}

/** Without its records, the key could sign a second vote at the same height (R6). */
async function closeLostVotes(tx: IdbTransaction): Promise<number | null> {
  const meta = tx.objectStore('meta')
  const [voted = 0, watermark = 0] = (await Promise.all([meta.get('voted'), meta.get('watermark')])) as number[]
  if (!(voted > watermark && voted > (await highestVote(tx)))) return null
  await meta.put(voted, 'watermark')
  return voted
}
