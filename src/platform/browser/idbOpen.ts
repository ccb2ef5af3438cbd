/**
 * Opens IndexedDB databases. There is no time limit: a slow or blocked database still holds the
 * user's key, so giving up on it would replace their identity.
 */
import { deleteDB, openDB } from 'idb'
import type { IDBPDatabase, IDBPTransaction, StoreNames } from 'idb'
import { StoreError } from '#node/ports'
import { toStoreError } from './idbErrors.ts'
import { atomically } from './idbTransaction.ts'

interface OpenOptions<Schema> {
  /** Creates or migrates the object stores. If it throws, the database stays as it was. */
  upgrade?: (
    db: IDBPDatabase<Schema>,
    from: number,
    tx: IDBPTransaction<Schema, StoreNames<Schema>[], 'versionchange'>
  ) => void | Promise<void>
  /**
   * Called when another tab wants to delete or upgrade the database. The default closes the
   * connection.
   */
  blocking?: () => void
  /** Called when the browser has closed the connection. */
  terminated?: () => void
}

/** @throws StoreError */
export async function openDatabase<Schema = unknown>(
  name: string,
  version: number | undefined,
  { upgrade, blocking, terminated }: OpenOptions<Schema> = {}
): Promise<IDBPDatabase<Schema>> {
  // A failed upgrade reaches the open request as a bare AbortError; this is the real cause.
  let upgradeError: unknown = null
  try {
    if (typeof indexedDB === 'undefined')
      throw new StoreError(
        'denied',
        'This browser offers no IndexedDB to this site. Allow site data for this address, or use another browser.'
      )
    const db: IDBPDatabase<Schema> = await openDB<Schema>(name, version, {
      upgrade(upgrading, from, _to, tx) {
        atomically(tx, () => upgrade?.(upgrading, from, tx)).catch((error: unknown) => (upgradeError = error))
      },
      blocking: blocking ?? (() => db.close()),
      terminated
    })
    return db
  } catch (error) {
    throw toStoreError(upgradeError ?? error)
  }
}

/**
 * Checks for a database without creating it. `indexedDB.databases()` is no substitute: Firefox has
 * it only since version 126.
 * @throws StoreError
 */
export async function databaseExists(name: string): Promise<boolean> {
  const absent = new StoreError('closed', `There is no database ${name}.`)
  const abortCreation = (): never => {
    throw absent
  }
  try {
    const db = await openDatabase(name, undefined, { upgrade: abortCreation })
    db.close()
    return true
  } catch (error) {
    if (error === absent) return false
    throw error
  }
}

/** @throws StoreError */
export const deleteDatabase = (name: string): Promise<void> =>
  deleteDB(name).catch((error: unknown) => Promise.reject(toStoreError(error)))
