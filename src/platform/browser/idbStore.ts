/**
 * Implements `NodeStore` for the browser, with one IndexedDB database per network and identity
 * slot.
 *
 * The browser may evict the database at any time. Data that must be atomic is written in a single
 * readwrite transaction with 'strict' durability. That applies to a commit (blocks, certificates,
 * final pointer, watermark and pruning) and to a vote together with the rows that justify it (R6).
 * IndexedDB serialises the transactions of different tabs on one database, so even two tabs that
 * share a key cannot record conflicting votes.
 */
import { deleteDB } from 'idb'
import type { IDBPDatabase } from 'idb'
import { StoreError } from '#node/ports'
import type { NodeStore, StoreUsage } from '#node/ports'
import { runStep, BackendStore } from '#node/storage/store/backendStore'
import type { ExternalFiles } from '#node/storage/store/backendStore'
import { Transaction } from '#node/storage/store/transaction'
import type { StorageBackend, Step } from '#node/storage/store/transaction'
import { newWriterId } from '../writerId.ts'
import { databaseName } from './databaseName.ts'
import { errorName, toStoreError } from './idbErrors.ts'
import { databaseExists, openDatabase } from './idbOpen.ts'
import { SCHEMA_VERSION, upgrade } from './idbSchema.ts'
import type { Schema } from './idbSchema.ts'
import { runQuery, applyChanges } from './idbTables.ts'
import type { IdbTransaction } from './idbTables.ts'
import { atomicallyAfterCleanup } from './idbTransaction.ts'
import { createTransactionQueue } from './transactionQueue.ts'

/**
 * Opens the database of one identity, creating it if necessary.
 * @param external the files that are stored outside the database and survive its loss
 * @param owner the agent id of the slot's request, if it had one
 * @throws StoreError 'denied' (storage is blocked for this site), 'full', or 'unavailable' (the
 *   database is broken or was written by a newer release)
 */
export async function openIdbStore(
  networkId: string,
  slot: number,
  external: ExternalFiles,
  owner?: string
): Promise<NodeStore> {
  const backend = new IdbBackend(databaseName(networkId, slot, owner))
  await backend.open()
  return new BackendStore(backend, external)
}

/** An untyped connection. Rows are validated when they are read. */
type Database = IDBPDatabase

interface QueuedWrite {
  step: (tx: Transaction) => Step<unknown>
  resolve: (result: unknown) => void
  reject: (error: unknown) => void
}

class IdbBackend implements StorageBackend {
  private readonly name: string
  readonly newWriterId = newWriterId
  private db: Database | null = null
  /**
   * Set when the browser has dropped the connection, as WebKit does to a suspended page. The next
   * step reopens the database.
   */
  private needsReconnect = false
  private reopening: Promise<void> | null = null
  /** Writes requested since the last flush. A microtask flushes them together. */
  private readonly queuedWrites: QueuedWrite[] = []
  private readonly enqueue = createTransactionQueue()

  constructor(name: string) {
    this.name = name
  }

  async open(): Promise<void> {
    this.db = await this.connect()
  }

  private async connect(): Promise<Database> {
    const db = await openDatabase<Schema>(this.name, SCHEMA_VERSION, {
      upgrade,
      // Another tab wants to delete or upgrade the database and is blocked until this connection
      // closes.
      blocking: () => this.disconnect(),
      terminated: () => this.connectionLost(db as unknown as Database)
    })
    return db as unknown as Database
  }

  /** Makes the next step reconnect, unless this connection was closed or replaced already. */
  private connectionLost(db: Database): void {
    if (this.db !== db) return
    this.disconnect()
    this.needsReconnect = true
  }

  /**
   * Reconnects only if the database still exists. An empty database has none of this node's signing
   * records, so only start-up may create one, because start-up detects and reports the loss.
   */
  private async reopen(): Promise<void> {
    const db = (await databaseExists(this.name)) ? await this.connect() : null
    // The store may have been closed in the meantime.
    if (this.needsReconnect) this.db = db
    else db?.close()
    this.needsReconnect = false
  }

  async usage(): Promise<StoreUsage> {
    const { blocks, lowestBlock } = await this.transact('readonly', async tx => {
      const store = tx.objectStore('blocks')
      const lowest = await store.index('height').openKeyCursor()
      return { blocks: await store.count(), lowestBlock: (lowest?.key as number | undefined) ?? 0 }
    })
    return { kind: 'indexeddb', ...(await originUsage()), blocks, lowestBlock }
  }

  forgetChain(): Promise<void> {
    return this.transact('readwrite', async tx => {
      for (const name of tx.objectStoreNames)
        if (name !== 'meta' && name !== 'votes') await tx.objectStore(name).clear()
      await tx.objectStore('meta').delete('final')
    })
  }

  /**
   * Clears every object store in one transaction. If the database is too damaged for that, it is
   * deleted and recreated.
   */
  async erase(): Promise<void> {
    try {
      await this.transact('readwrite', async tx => {
        for (const name of tx.objectStoreNames) await tx.objectStore(name).clear()
      })
    } catch {
      this.disconnect()
      await deleteDB(this.name).catch((error: unknown) => Promise.reject(toStoreError(error)))
      await this.open()
    }
  }

  /** Closes the connection after the transactions that are already queued. */
  close(): Promise<void> {
    return this.enqueue(async () => this.disconnect())
  }

  private disconnect(): void {
    this.db?.close()
    this.db = null
    this.needsReconnect = false
  }

  private async connected(): Promise<Database> {
    if (this.needsReconnect) await (this.reopening ??= this.reopen().finally(() => (this.reopening = null)))
    if (this.db === null)
      throw new StoreError('closed', 'The browser or another tab closed the database. Reload the page.')
    return this.db
  }

  read<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return this.transact('readonly', tx => runStep(step(new Transaction()), query => runQuery(tx, query)))
  }

  /**
   * Queues a write. Writes requested together, such as a node's block and its vote for that block,
   * share one transaction and therefore one disk sync. Each step sees the changes of the steps
   * before it.
   */
  write<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.queuedWrites.push({ step, resolve: resolve as (result: unknown) => void, reject })
      if (this.queuedWrites.length === 1) queueMicrotask(() => void this.flushWrites())
    })
  }

  private async flushWrites(): Promise<void> {
    const batch = this.queuedWrites.splice(0)
    try {
      const results = await this.writeInOneTransaction(batch.map(({ step }) => step))
      batch.forEach(({ resolve }, i) => resolve(results[i]))
    } catch (error) {
      if (batch.length === 1) return batch[0]!.reject(error)
      // The whole transaction was rolled back. Retry each step separately, so that a failing step
      // does not fail the others.
      for (const { step, resolve, reject } of batch)
        await this.writeInOneTransaction([step]).then(([result]) => resolve(result), reject)
    }
  }

  private writeInOneTransaction(steps: readonly QueuedWrite['step'][]): Promise<unknown[]> {
    return this.transact('readwrite', async tx => {
      const results: unknown[] = []
      for (const step of steps) {
        const changes = new Transaction()
        results.push(await runStep(step(changes), query => runQuery(tx, query)))
        await applyChanges(tx, changes)
      }
      return results
    })
  }

  private transact<T>(mode: 'readonly' | 'readwrite', work: (tx: IdbTransaction) => Promise<T>): Promise<T> {
    return this.enqueue(() => this.runTransaction(mode, work))
  }

  /**
   * Runs `work` atomically. Any exception aborts the transaction, and the result is returned only
   * after the transaction has committed.
   */
  private async runTransaction<T>(
    mode: 'readonly' | 'readwrite',
    work: (tx: IdbTransaction) => Promise<T>
  ): Promise<T> {
    const db = await this.connected()
    try {
      const begin = () => db.transaction([...db.objectStoreNames], mode as 'readwrite', { durability: 'strict' })
      return await atomicallyAfterCleanup(begin, work)
    } catch (error) {
      if (isConnectionLost(error)) this.connectionLost(db)
      throw toStoreError(error)
    }
  }
}

/** WebKit can lose a connection without a `close` event; every later use then fails like this. */
const isConnectionLost = (error: unknown): boolean => ['InvalidStateError', 'UnknownError'].includes(errorName(error))

/**
 * Returns the storage usage of the whole origin, because browsers do not report it per database.
 */
async function originUsage(): Promise<{
  usedBytes: number | null
  quotaBytes: number | null
  persisted: boolean | null
}> {
  // Either call can be missing or denied on its own. Safari 16 has `persisted` but no `estimate`.
  const [estimate, persisted] = await Promise.all([
    orNull(() => navigator.storage.estimate()),
    orNull(() => navigator.storage.persisted())
  ])
  return { usedBytes: estimate?.usage ?? null, quotaBytes: estimate?.quota ?? null, persisted }
}

async function orNull<T>(query: () => Promise<T>): Promise<T | null> {
  try {
    return await query()
  } catch {
    return null
  }
}
