/**
 * The store of a simulated node: the steps of every real one (src/node/store), on a disk that
 * fails.
 *
 * Beside the database lies a mark: how many promises were ever made with this key, and the height
 * of the highest. A database that knows of fewer is an old one (wiped, or restored from a backup),
 * and its owner abstains up to that height.
 */
import { admitVote } from '../core/consensus/voteGuard'
import type { VoteOutcome, VoteRow } from '../core/consensus/voteGuard'
import type { CommitBatch, PromiseMark, Stored, StoredBlock, StoredCertificate, StoredChunk, StoredSnapshot } from '../node/ports'
import { commit } from '../node/store/commits'
import { castVote, compareWithMark } from '../node/store/promises'
import { higher, NO_PROMISES } from '../node/store/promiseMark'
import { finalBlocks, keepGenesis, load } from '../node/store/reading'
import { keepChunks } from '../node/store/snapshots'
import type { Step, Transaction } from '../node/store/transaction'
import { SimDisk } from './disk'
import type { Written } from './disk'
import type { Writes } from './faultPlan'

/** What `SimStore` does otherwise for a mutant. */
export interface StoreOptions {
  /** Keep every promise without looking at earlier ones. */
  blind?: boolean
  /** Know of no promise after a crash. */
  forgetful?: boolean
  /** The mark follows final blocks only. */
  lowMark?: boolean
}

export class SimStore {
  readonly #disk = new SimDisk()
  /** What was ever promised by each write that has not been acknowledged. */
  readonly #promised = new Map<number, PromiseMark>()
  #mark = NO_PROMISES

  constructor(
    readonly genesis: Uint8Array,
    readonly options: StoreOptions = {}
  ) {}

  /** Opens the store after a start. */
  load(): Stored | null {
    this.#disk.open(
      tx => keepGenesis(tx, this.genesis),
      tx => compareWithMark(tx, { ...this.#mark, foreign: false })
    )
    return this.peek()
  }

  /** What a start would find now, as `load` gives it; changes nothing. */
  peek(): Stored | null {
    const stored = this.#read(load)
    return stored !== null && this.options.forgetful === true ? { ...stored, votes: [] } : stored
  }

  #read<T>(step: (tx: Transaction) => Step<T>): T {
    return this.#disk.run(step).result
  }

  /**
   * R6: decides, and begins to write.
   * @returns the outcome, and for a promise the number to acknowledge it by, and when it is on the
   * disk
   */
  castVote(row: VoteRow, blocks: readonly StoredBlock[], now: number, takesMs: number): { outcome: VoteOutcome } & Written {
    const { blind = false, forgetful = false } = this.options
    const admit: typeof admitVote = blind || forgetful ? () => ({ ok: true }) : admitVote
    const { result, changes } = this.#disk.run(tx => castVote(tx, row, blocks, [], admit))
    const { outcome, known } = result
    if (!outcome.ok) return { outcome, number: 0, doneAt: now + takesMs }
    const written = this.#disk.write(changes, now, takesMs)
    this.#promised.set(written.number, known)
    return { outcome, ...written }
  }

  /**
   * The promise with this number is known to be on the disk, and the mark says so. Only then may it
   * be signed.
   */
  acknowledge(number: number): void {
    this.#disk.acknowledge(number)
    const { promises, height } = this.#promised.get(number) ?? NO_PROMISES
    this.#promised.delete(number)
    this.#mark = higher(this.#mark, { promises, height: this.options.lowMark === true ? (this.#read(tx => tx.meta('final')).final?.height ?? 0) : height })
  }

  /** @returns when it is on the disk */
  commit(batch: CommitBatch, now: number, takesMs: number): number {
    return this.#disk.write(this.#disk.run(tx => commit(tx, batch)).changes, now, takesMs).doneAt
  }

  /** Chunks of a snapshot that is still being fetched. @returns when they are on the disk */
  keepChunks(chunks: readonly StoredChunk[], now: number, takesMs: number): number {
    return this.#disk.write(this.#disk.run(tx => keepChunks(tx, chunks)).changes, now, takesMs).doneAt
  }

  /** Power off. `load` shows what is left. */
  crash(now: number, writes: Writes): void {
    this.#disk.crash(now, writes)
    this.#promised.clear()
  }

  /**
   * The database is gone, or is replaced by what it was at the last start. The mark lies elsewhere
   * and stays.
   */
  wipe(backup: boolean): void {
    this.#disk.wipe(backup)
  }

  /** Final blocks by ascending height. */
  range(from: number, count: number): StoredBlock[] {
    return this.#read(tx => finalBlocks(tx, count, { from }))
  }

  /** The finalisation certificate of a height. */
  certificate(height: number): StoredCertificate | null {
    return this.#read(tx => tx.range('certificates', { from: height, to: height })).find(({ kind }) => kind === 'finalise') ?? null
  }

  block(hash: string): StoredBlock | null {
    return this.#read(tx => tx.get('blocks', [hash]))[0] ?? null
  }

  /** Newest first. */
  snapshots(): readonly StoredSnapshot[] {
    return this.#read(tx => tx.range('snapshots', { newestFirst: true }))
  }

  chunk(root: string): Uint8Array | null {
    return this.#read(tx => tx.get('chunks', [root]))[0]?.bytes ?? null
  }

  /** What the disk holds: every byte string, without the room that keys and indexes take. */
  get usedBytes(): number {
    return this.#disk.usedBytes
  }
}
