/**
 * An in-memory `NodeStore`, used in tests and when the browser denies storage. It meets the whole
 * contract except durability: closing the tab erases everything, including the key.
 */
import { StoreError } from '#node/ports'
import type { StoreUsage } from '#node/ports'
import { BackendStore, NO_OWNER_RECORD } from '#node/storage/store/backendStore'
import { MemoryTables } from '#node/storage/store/memoryTables'
import type { OpenWatermark } from '#node/storage/store/watermarkStore'
import type { StorageBackend, Step, Transaction } from '#node/storage/store/transaction'
import { deepCopy } from './deepCopy.ts'
import { newWriterId } from './writerId.ts'

/**
 * Size limit of a tab's in-memory store. This is half of the 64 MiB that a node may use on top of
 * an empty page; the other half is left for the node itself.
 */
const MEMORY_STORE_BYTES = 32 * 1024 * 1024

/** The data behind one or more `MemoryStore` handles. Like a database on disk, it outlives them. */
export class MemoryDatabase {
  readonly limitBytes: number
  tables = new MemoryTables()

  /** @param limitBytes writes that would exceed this size fail with 'full' */
  constructor(limitBytes: number = MEMORY_STORE_BYTES) {
    this.limitBytes = limitBytes
  }

  /** @returns a function that restores the current contents, to simulate restoring a backup */
  backup(): () => void {
    const tables = new MemoryTables(this.tables)
    return () => {
      this.tables = new MemoryTables(tables)
    }
  }
}

export class MemoryStore extends BackendStore {
  /**
   * @param openWatermark opens the signing watermark, which must outlive this database. Omit it if
   *   the key is lost together with the database when the tab closes.
   */
  constructor(database = new MemoryDatabase(), openWatermark: OpenWatermark | null = null) {
    super(new MemoryBackend(database), { openWatermark, ownerRecord: NO_OWNER_RECORD })
  }
}

class MemoryBackend implements StorageBackend {
  private readonly database: MemoryDatabase
  #closed = false
  readonly newWriterId = newWriterId

  constructor(database: MemoryDatabase) {
    this.database = database
  }

  async read<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return structuredClone(this.#requireOpen().tables.run(step).result)
  }

  /** Checks the size before it changes anything, so a rejected write leaves no trace. */
  async write<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    const { tables, limitBytes } = this.#requireOpen()
    const { result, changes } = tables.run(step)
    // A write that does not increase the size is always accepted.
    if (tables.growthOf(changes) > Math.max(0, limitBytes - tables.usedBytes))
      throw new StoreError(
        'full',
        'The in-memory block store is full. Allow this site to store data, or close the tab and open it again.'
      )
    tables.apply({ removals: changes.removals, additions: deepCopy(changes.additions) })
    return structuredClone(result)
  }

  async usage(): Promise<StoreUsage> {
    const { tables, limitBytes } = this.#requireOpen()
    const [lowest] = tables.run(tx => tx.range('blocks', { limit: 1 })).result
    return {
      kind: 'memory',
      usedBytes: tables.usedBytes,
      quotaBytes: limitBytes,
      persisted: false,
      blocks: tables.blockCount,
      lowestBlock: lowest?.height ?? 0
    }
  }

  async forgetChain(): Promise<void> {
    const database = this.#requireOpen()
    database.tables = database.tables.withoutChain()
  }

  async erase(): Promise<void> {
    this.#requireOpen().tables = new MemoryTables()
  }

  async close(): Promise<void> {
    this.#closed = true
  }

  #requireOpen(): MemoryDatabase {
    if (this.#closed) throw new StoreError('closed', 'The store was closed.')
    return this.database
  }
}
