/**
 * Stores an agent's outbox in IndexedDB, for all tabs of the site.
 *
 * A phone can freeze a tab at any moment, and an open transaction would then block the others. So every
 * transaction makes all of its requests at once and commits, and needs nothing more from its tab.
 */
import { commitAtOnce, hasName } from './idbCommit.ts'
import { EMPTY_HEAD, keyOf } from '../outbox/outboxStore.ts'
import type { EntryKey, OutboxEntry, OutboxHead, OutboxSharing, OutboxStore } from '../outbox/outboxStore.ts'

/** Increment this when the object stores or their rows change, and migrate the existing data. */
const SCHEMA_VERSION = 1
/** The most receipts that outlast the start of a node. A tab's own are deleted while it runs. */
const MAX_RECEIPTS = 8192

/** An index lists only the rows that have its field, so each row has either `openSince` or `receiptSince`. */
interface EntryRow extends EntryKey {
  entry: OutboxEntry
  openSince?: number
  receiptSince?: number
}

interface Stores {
  entries: IDBObjectStore
  heads: IDBObjectStore
}

export const outboxName = (networkId: string, publicKey: string): string =>
  `quorumble-outbox/${networkId.slice(0, 16)}/${publicKey}`

/** The outbox of the room's own page, which shares it with no library node. */
export const pageOutboxName = (networkId: string, publicKey: string): string =>
  `${outboxName(networkId, publicKey)}/page`

function rowOf(entry: OutboxEntry): EntryRow {
  const { owner, number, acceptedAt, outcome } = entry
  if (outcome === null) return { owner, number, entry, openSince: acceptedAt }
  return { owner, number, entry: { ...entry, action: null }, receiptSince: Date.now() }
}

const entryIn = (row: unknown): OutboxEntry | undefined => (row as EntryRow | undefined)?.entry
export const entriesIn = (rows: unknown[]): OutboxEntry[] => rows.flatMap(row => entryIn(row) ?? [])

function createStores(database: IDBDatabase): void {
  const entries = database.createObjectStore('entries', { keyPath: ['owner', 'number'] })
  entries.createIndex('open', 'openSince')
  entries.createIndex('receipts', 'receiptSince')
  entries.createIndex('id', 'entry.signed.id')
  // This index allows only one row, on which `commit` relies.
  database.createObjectStore('heads', { keyPath: 'revision' }).createIndex('only', 'only', { unique: true })
}

export class IdbOutboxStore implements OutboxStore {
  private readonly name: string
  #database: IDBDatabase | null = null
  #lastTransaction: Promise<unknown> = Promise.resolve()
  #isClosed = false
  readonly #changes: BroadcastChannel | null

  readonly sharing: OutboxSharing = {
    findByKeys: async keys => {
      const get = ({ entries }: Stores) => keys.map(({ owner, number }) => entries.get([owner, number]))
      return (await this.#transact('readonly', get)).map(entryIn)
    },
    findByIds: async ids =>
      entriesIn(await this.#transact('readonly', ({ entries }) => ids.map(id => entries.index('id').get(id)))),
    pruneBelow: async ({ owner, number }) => {
      const range = IDBKeyRange.bound([owner, -Infinity], [owner, number], false, true)
      await this.#transact('readwrite', ({ entries }) => [entries.delete(range)])
    },
    onChange: listener => this.#changes?.addEventListener('message', () => listener())
  }

  constructor(name: string) {
    this.name = name
    this.#changes = openChannel(name)
  }

  async read(): Promise<{ head: OutboxHead; open: OutboxEntry[] }> {
    const getAll = ({ heads, entries }: Stores) => [heads.getAll(), entries.index('open').getAll()]
    const [heads, rows] = (await this.#transact('readonly', getAll)) as [OutboxHead[], unknown[]]
    const { revision, nextNonce } = heads[0] ?? EMPTY_HEAD
    return { head: { revision, nextNonce }, open: entriesIn(rows) }
  }

  async add(added: readonly OutboxEntry[]): Promise<void> {
    let missing = [...new Map(added.map(entry => [keyOf(entry), entry])).values()]
    while (missing.length > 0) {
      const rows = missing.map(rowOf)
      if (await this.#write(({ entries }) => rows.map(row => entries.add(row)))) return
      // The store has some of them. Whether it has taken the others depends on the engine.
      const known = await this.sharing.findByKeys(missing)
      missing = missing.filter((_, i) => known[i] === undefined)
    }
  }

  /**
   * If the stored head is not the one that this deletes, the new head is a second row, which aborts everything.
   * That request must be the last: after an explicit commit, Firefox aborts for no other.
   */
  commit(head: OutboxHead, changed: readonly OutboxEntry[]): Promise<boolean> {
    return this.#write(({ heads, entries }) => [
      ...changed.map(entry => entries.put(rowOf(entry))),
      heads.delete(head.revision - 1),
      heads.add({ ...head, only: 1 })
    ])
  }

  /** Deletes the oldest receipts, which tabs have left behind when they closed. */
  async pruneReceipts(): Promise<void> {
    const list = ({ entries }: Stores) => [entries.index('receipts').getAllKeys()]
    const [keys] = (await this.#transact('readonly', list)) as [IDBValidKey[]]
    const oldest = keys.slice(0, -MAX_RECEIPTS)
    if (oldest.length > 0) await this.#transact('readwrite', ({ entries }) => oldest.map(key => entries.delete(key)))
  }

  async close(): Promise<void> {
    // A call can consist of several transactions.
    for (let awaited; awaited !== this.#lastTransaction;) {
      awaited = this.#lastTransaction
      await awaited
      await new Promise(resolve => setTimeout(resolve))
    }
    this.#isClosed = true
    this.#changes?.close()
    this.#disconnect()
  }

  /** @returns false if a key was taken */
  async #write(request: (stores: Stores) => IDBRequest[]): Promise<boolean> {
    try {
      await this.#transact('readwrite', request)
    } catch (error) {
      if (hasName(error, 'ConstraintError')) return false
      throw error
    }
    if (!this.#isClosed) this.#changes?.postMessage(null)
    return true
  }

  /**
   * Runs one transaction after all earlier ones, because WebKit can block a database if a page ends with
   * several in flight.
   * @returns the results of the requests
   */
  #transact(mode: IDBTransactionMode, request: (stores: Stores) => IDBRequest[]): Promise<unknown[]> {
    const transact = async (): Promise<unknown[]> => {
      const transaction = await this.#begin(mode)
      const stores = { entries: transaction.objectStore('entries'), heads: transaction.objectStore('heads') }
      return commitAtOnce(transaction, () => request(stores)).catch((error: unknown) => {
        // After a quota error, Firefox uses the next write to free space, and allows only deletions in it.
        if ((transaction.mode as string) === 'cleanup') return transact()
        throw error
      })
    }
    const results = this.#lastTransaction.then(transact)
    this.#lastTransaction = results.catch(() => undefined)
    return results
  }

  async #begin(mode: IDBTransactionMode): Promise<IDBTransaction> {
    if (this.#isClosed) throw new Error('The outbox is closed.')
    const begin = (database: IDBDatabase) => database.transaction(['entries', 'heads'], mode, { durability: 'strict' })
    try {
      if (this.#database !== null) return begin(this.#database)
    } catch {
      // The browser has dropped the connection, as WebKit does to a suspended page.
    }
    return begin((this.#database = await this.#connect()))
  }

  async #connect(): Promise<IDBDatabase> {
    const opening = indexedDB.open(this.name, SCHEMA_VERSION)
    opening.addEventListener('upgradeneeded', () => createStores(opening.result))
    await new Promise((resolve, reject) => {
      opening.addEventListener('success', resolve)
      opening.addEventListener('error', () => reject(opening.error ?? new Error('The database cannot be opened.')))
    })
    opening.result.addEventListener('versionchange', () => this.#disconnect())
    return opening.result
  }

  #disconnect(): void {
    this.#database?.close()
    this.#database = null
  }
}

/** Without a channel, a tab finds the changes of others at its node's next update. */
function openChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name)
  } catch {
    return null
  }
}
