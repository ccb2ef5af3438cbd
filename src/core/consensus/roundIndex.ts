/** Holds a node's round records, indexed by height. */
import { RETAINED_FINAL_BLOCKS } from '../limits.ts'
import { RoundRecord } from './roundRecord.ts'

export class RoundIndex {
  /**
   * The records of heights that were not final at the last evaluation of the rules. The rules
   * iterate only over these.
   */
  readonly #open = new Map<number, RoundRecord>()
  /**
   * The records of recent final heights, retained for display and for peers that are catching up.
   */
  readonly #past = new Map<number, RoundRecord>()

  /** Returns the records of unfinalised heights in order of creation. */
  open(): IterableIterator<RoundRecord> {
    return this.#open.values()
  }

  /** Returns the record of a height, creating it if necessary. */
  at(height: number): RoundRecord {
    let record = this.peek(height)
    if (record === undefined) this.#open.set(height, (record = new RoundRecord(height)))
    return record
  }

  peek(height: number): RoundRecord | undefined {
    return this.#open.get(height) ?? this.#past.get(height)
  }

  /**
   * Marks the records of all heights up to `final` as past, and discards the oldest past records.
   * The database prunes its own vote records separately.
   */
  close(final: number): void {
    for (const [height, record] of this.#open) {
      if (height > final) continue
      this.#open.delete(height)
      this.#past.set(height, record)
    }
    for (const height of this.#past.keys()) if (height < final - RETAINED_FINAL_BLOCKS) this.#past.delete(height)
  }

  /**
   * Discards all records up to this height, after the chain has been restarted from a snapshot
   * there.
   */
  dropUpTo(final: number): void {
    for (const height of this.#open.keys()) if (height <= final) this.#open.delete(height)
    this.#past.clear()
  }
}
