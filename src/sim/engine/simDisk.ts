/**
 * Simulates a disk, including its failure modes, with in-memory tables. Writes are applied in
 * order, as in a database. A write is visible immediately, completes a little later, and becomes
 * durable once it or a later write is acknowledged, or once the system flushes it. A crash
 * therefore leaves a prefix of the writes that includes every acknowledged write.
 */
import { MemoryTables } from '#node/storage/store/memoryTables'
import type { Changes, Step, Transaction } from '#node/storage/store/transaction'
import type { Writes } from '../faults/faultPlan.ts'

/**
 * An unacknowledged write becomes durable this long after it completes, which models the kernel's
 * background flush.
 */
const FLUSH_MS = 5000

/** Identifies a write for `acknowledge`, and gives the time at which it completes. */
export interface Written {
  number: number
  doneAt: number
}

export class SimDisk {
  /**
   * `#view` is what readers see, and `#durable` is what survives any crash. `#journal` holds the
   * writes that are visible but not yet durable.
   */
  #view = new MemoryTables()
  #durable = new MemoryTables()
  #backup = new MemoryTables()
  #journal: (Written & { changes: Changes })[] = []
  #lastWriteNumber = 0
  #busyUntil = 0

  /** Powers the disk on and runs the given steps. Their changes are durable immediately. */
  open(...steps: ((tx: Transaction) => Step<unknown>)[]): void {
    for (const step of steps) this.#durable.apply(this.#durable.run(step).changes)
    this.#view = new MemoryTables(this.#durable)
    this.#backup = new MemoryTables(this.#durable)
  }

  /**
   * Runs a transaction step without writing anything.
   * @returns the step's result and the changes that it would make
   */
  run<T>(step: (tx: Transaction) => Step<T>): { result: T; changes: Changes } {
    return this.#view.run(step)
  }

  write(changes: Changes, now: number, takesMs: number): Written {
    this.#flush(({ doneAt }) => doneAt + FLUSH_MS <= now)
    this.#busyUntil = Math.max(this.#busyUntil, now) + takesMs
    this.#view.apply(changes)
    const written = { number: ++this.#lastWriteNumber, doneAt: this.#busyUntil }
    this.#journal.push({ ...written, changes })
    return written
  }

  /** Makes the write with this number durable, along with all earlier writes. */
  acknowledge(number: number): void {
    this.#flush(pending => pending.number <= number)
  }

  #flush(isDurable: (pending: Written) => boolean): void {
    let count = 0
    while (count < this.#journal.length && isDurable(this.#journal[count]!))
      this.#durable.apply(this.#journal[count++]!.changes)
    this.#journal.splice(0, count)
  }

  /**
   * Cuts the power. `writes` decides which pending writes survive.
   */
  crash(now: number, writes: Writes): void {
    if (writes === 'kept') this.#flush(() => true)
    if (writes === 'torn') this.#flush(({ doneAt }) => doneAt <= now)
    this.#journal = []
    this.#view = new MemoryTables(this.#durable)
    this.#busyUntil = now
  }

  /** Erases the disk or, if `backup` is true, restores its contents from the last `open`. */
  wipe(backup: boolean): void {
    this.#journal = []
    this.#durable = new MemoryTables(backup ? this.#backup : null)
  }

  /** Deletes everything but the key's metadata and vote records. The disk must be powered off. */
  forgetChain(): void {
    this.#durable = this.#durable.withoutChain()
  }

  get usedBytes(): number {
    return this.#view.usedBytes
  }
}
