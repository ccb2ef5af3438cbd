/**
 * The browser's `NodeStore`: one IndexedDB database per network and identity slot.
 *
 * The disk is a cache that may vanish. What must never be half there is written in ONE readwrite
 * transaction with durability 'strict': a commit with its blocks, certificates, final mark,
 * watermark and pruning; a vote with the rows that allowed it (R6). Transactions of two tabs on one
 * database run one after the other, so even two tabs that share a key cannot both get a conflicting
 * vote through.
 */
import { deleteDB } from 'idb'
import type { IDBPDatabase } from 'idb'
import { StoreError } from '../../node/ports'
import type { NodeStore, StoreUsage } from '../../node/ports'
import { answered, MediumStore } from '../../node/store/mediumStore'
import type { Beside } from '../../node/store/mediumStore'
import { Transaction } from '../../node/store/transaction'
import type { Medium, Step } from '../../node/store/transaction'
import { freshWriter } from '../freshWriter'
import { errorName, toStoreError } from './idbErrors'
import { abort, databaseExists, openDatabase } from './idbOpen'
import { SCHEMA_VERSION, upgrade } from './idbSchema'
import type { Schema } from './idbSchema'
import { answer, write } from './idbTables'
import type { IdbTransaction } from './idbTables'

/** Hex digits of the network id in a database's name: 64 bits tell networks of one origin apart. */
const NETWORK_ID_DIGITS = 16

/** `quorumble/<first 16 hex digits of the network id>/<slot>`: also the name of the lock. */
export const databaseName = (networkId: string, slot: number): string => `quorumble/${networkId.slice(0, NETWORK_ID_DIGITS)}/${slot}`

/**
 * Opens the database of one identity, making it when it is not there.
 * @param beside what lies outside the database and does not share its fate
 * @throws StoreError 'denied' (no storage for this site), 'full', or 'unavailable' (written by a
 * newer page, or broken)
 */
export async function openIdbStore(networkId: string, slot: number, beside: Beside): Promise<NodeStore> {
  const medium = new IdbMedium(databaseName(networkId, slot))
  // Chromium makes a database that it cannot read anew and empty; outside it is known that there
  // was one.
  const agentId = (await medium.open()) ? await beside.maker.read() : null
  return new MediumStore(medium, beside, agentId === null ? [] : [{ code: 'database-lost', agentId }])
}

/** Without the types of its rows, which are checked when they are read. */
type Database = IDBPDatabase

interface AskedStep {
  step: (tx: Transaction) => Step<unknown>
  resolve: (result: unknown) => void
  reject: (error: unknown) => void
}

class IdbMedium implements Medium {
  readonly freshWriter = freshWriter
  private db: Database | null = null
  /**
   * WebKit ends the connections of a page that slept, while the page lives on: the next step opens
   * the database again.
   */
  private ended = false
  private reopening: Promise<void> | null = null
  /** Of this moment; they are written at its end. */
  private readonly asked: AskedStep[] = []

  constructor(private readonly name: string) {}

  /** @returns whether the database was made by this */
  async open(): Promise<boolean> {
    const { db, isFresh } = await this.connect()
    this.db = db
    return isFresh
  }

  private async connect(): Promise<{ db: Database; isFresh: boolean }> {
    let isFresh = false
    const db = await openDatabase<Schema>(this.name, SCHEMA_VERSION, {
      upgrade: (upgrading, from, tx) => {
        isFresh = from === 0
        return upgrade(upgrading, from, tx)
      },
      // Another tab wants to erase or upgrade: let go at once, or it would wait for ever.
      blocking: () => this.letGo(),
      terminated: () => this.connectionLost(db as unknown as Database)
    })
    return { db: db as unknown as Database, isFresh }
  }

  /** Makes the next step reconnect, unless this connection was closed or replaced already. */
  private connectionLost(db: Database): void {
    if (this.db !== db) return
    this.letGo()
    this.ended = true
  }

  /**
   * An empty database knows nothing of what this node has promised. Only a start may go on with
   * one: it has to find that there is none, and tell of it.
   */
  private async reopen(): Promise<void> {
    const db = (await databaseExists(this.name)) ? (await this.connect()).db : null
    // The store may have been closed in the meantime.
    if (this.ended) this.db = db
    else db?.close()
    this.ended = false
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
      for (const name of tx.objectStoreNames) if (name !== 'meta' && name !== 'votes') await tx.objectStore(name).clear()
      await tx.objectStore('meta').delete('final')
    })
  }

  /**
   * Empties every object store in one step. A database too broken for that is deleted and made
   * anew.
   */
  async erase(): Promise<void> {
    try {
      await this.transact('readwrite', async tx => {
        for (const name of tx.objectStoreNames) await tx.objectStore(name).clear()
      })
    } catch {
      this.letGo()
      await deleteDB(this.name).catch((error: unknown) => Promise.reject(toStoreError(error)))
      await this.open()
    }
  }

  async close(): Promise<void> {
    this.letGo()
  }

  private letGo(): void {
    this.db?.close()
    this.db = null
    this.ended = false
  }

  private async connected(): Promise<Database> {
    if (this.ended) await (this.reopening ??= this.reopen().finally(() => (this.reopening = null)))
    if (this.db === null) throw new StoreError('closed', 'The browser or another tab closed the database. Reload the page.')
    return this.db
  }

  read<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return this.transact('readonly', tx => answered(step(new Transaction()), question => answer(tx, question)))
  }

  /**
   * Steps that are asked for at the same moment, such as a node's block and its vote for it, share a transaction and with it one wait for the disk. Each sees what those before it have
   * changed.
   */
  write<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.asked.push({ step, resolve: resolve as (result: unknown) => void, reject })
      if (this.asked.length === 1) queueMicrotask(() => void this.writeAsked())
    })
  }

  private async writeAsked(): Promise<void> {
    const asked = this.asked.splice(0)
    try {
      const results = await this.writeTogether(asked.map(({ step }) => step))
      asked.forEach(({ resolve }, i) => resolve(results[i]))
    } catch (error) {
      if (asked.length === 1) return asked[0]!.reject(error)
      // All of it was undone: whichever could not be written takes no other along.
      for (const { step, resolve, reject } of asked) await this.writeTogether([step]).then(([result]) => resolve(result), reject)
    }
  }

  private writeTogether(steps: readonly AskedStep['step'][]): Promise<unknown[]> {
    return this.transact('readwrite', async tx => {
      const results: unknown[] = []
      for (const step of steps) {
        const changes = new Transaction()
        results.push(await answered(step(changes), question => answer(tx, question)))
        await write(tx, changes)
      }
      return results
    })
  }

  /**
   * All of `work` or nothing: whatever it throws aborts the transaction, and the result counts only
   * once the transaction is complete.
   */
  private async transact<T>(mode: 'readonly' | 'readwrite', work: (tx: IdbTransaction) => Promise<T>): Promise<T> {
    const db = await this.connected()
    let tx: IdbTransaction
    try {
      tx = db.transaction([...db.objectStoreNames], mode as 'readwrite', { durability: 'strict' })
    } catch (error) {
      if (isConnectionLost(error)) this.connectionLost(db)
      throw toStoreError(error)
    }
    // `done` says why the browser broke off (quota, for one) where the request itself only says
    // AbortError.
    const end = tx.done.then(
      () => null,
      (error: unknown) => {
        if (isConnectionLost(error)) this.connectionLost(db)
        return toStoreError(error ?? new DOMException('aborted', 'AbortError'))
      }
    )
    try {
      const result = await work(tx)
      const failure = await end
      if (failure !== null) throw failure
      return result
    } catch (error) {
      abort(tx)
      if (isConnectionLost(error)) this.connectionLost(db)
      const failure = await end
      throw toStoreError(errorName(error) === 'AbortError' && failure !== null ? failure : error)
    }
  }
}

/** WebKit can lose a connection without a `close` event; every later use then fails like this. */
const isConnectionLost = (error: unknown): boolean => ['InvalidStateError', 'UnknownError'].includes(errorName(error))

/** What the whole origin uses: browsers do not tell it by database. */
async function originUsage(): Promise<{ usedBytes: number | null; quotaBytes: number | null; persisted: boolean | null }> {
  // Each call can be missing or refused by itself: Safari 16 has `persisted` but no `estimate`.
  const [estimate, persisted] = await Promise.all([orNull(() => navigator.storage.estimate()), orNull(() => navigator.storage.persisted())])
  return { usedBytes: estimate?.usage ?? null, quotaBytes: estimate?.quota ?? null, persisted }
}

async function orNull<T>(query: () => Promise<T>): Promise<T | null> {
  try {
    return await query()
  } catch {
    return null
  }
}
