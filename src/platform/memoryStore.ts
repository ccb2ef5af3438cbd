/**
 * An in-memory `NodeStore`, used in tests and when the browser denies storage. It meets the whole
 * contract except durability: closing the tab erases everything, including the key.
 */
import { StoreError } from '../node/ports'
import type { StoreUsage } from '../node/ports'
import { MediumStore, NO_NOTE } from '../node/store/mediumStore'
import { MemoryTables } from '../node/store/memoryTables'
import type { OpenMark } from '../node/store/promiseMark'
import type { Medium, Step, Transaction } from '../node/store/transaction'
import { copied } from './copied'
import { freshWriter } from './freshWriter'

/**
 * Size limit of a tab's in-memory store. This is half of the 64 MiB that a node may use on top of
 * an empty page; the other half is left for the node itself.
 */
const MEMORY_STORE_BYTES = 32 * 1024 * 1024

/** The data behind one or more `MemoryStore` handles. Like a database on disk, it outlives them. */
export class MemoryMedium {
  tables = new MemoryTables()

  /** @param limitBytes writes that would exceed this size fail with 'full' */
  constructor(readonly limitBytes: number = MEMORY_STORE_BYTES) {}

  /** @returns a function that restores the current contents, to simulate restoring a backup */
  backup(): () => void {
    const { tables } = this
    return () => {
      this.tables = tables
    }
  }
}

export class MemoryStore extends MediumStore {
  /**
   * @param openWatermark opens the signing watermark, which must outlive this database. Omit it if
   *   the key is lost together with the database when the tab closes.
   */
  constructor(medium = new MemoryMedium(), openMark: OpenMark | null = null) {
    super(new MemoryHandle(medium), { openMark, maker: NO_NOTE })
  }
}

class MemoryHandle implements Medium {
  #closed = false
  readonly freshWriter = freshWriter

  constructor(private readonly medium: MemoryMedium) {}

  async read<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return structuredClone(this.#open().tables.run(step).result)
  }

  /** Applies the changes to a copy and then swaps it in, so a rejected write leaves no trace. */
  async write<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    const medium = this.#open()
    const { result, changes } = medium.tables.run(step)
    const after = new MemoryTables(medium.tables)
    after.apply({ removals: changes.removals, additions: copied(changes.additions) })
    // A write that does not increase the size is always accepted.
    if (after.usedBytes > Math.max(medium.limitBytes, medium.tables.usedBytes))
      throw new StoreError('full', 'The in-memory block store is full. Allow this site to store data, or close the tab and open it again.')
    medium.tables = after
    return structuredClone(result)
  }

  async usage(): Promise<StoreUsage> {
    const { tables, limitBytes } = this.#open()
    const blocks = tables.run(tx => tx.range('blocks')).result
    return { kind: 'memory', usedBytes: tables.usedBytes, quotaBytes: limitBytes, persisted: false, blocks: blocks.length, lowestBlock: blocks[0]?.height ?? 0 }
  }

  async forgetChain(): Promise<void> {
    const medium = this.#open()
    medium.tables = medium.tables.withoutChain()
  }

  async erase(): Promise<void> {
    this.#open().tables = new MemoryTables()
  }

  async close(): Promise<void> {
    this.#closed = true
  }

  #open(): MemoryMedium {
    if (this.#closed) throw new StoreError('closed', 'The store was closed.')
    return this.medium
  }
}
