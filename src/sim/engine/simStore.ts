/**
 * The store of a simulated node. It runs the same operations as every real store
 * (src/node/storage/store) on a disk that can fail.
 *
 * A watermark outside the database holds the number of vote records ever stored with this key,
 * and their greatest height. A database with fewer records is outdated (wiped or restored from a
 * backup), so its node abstains up to that height.
 */
import { admitVote } from '#core/consensus/voteGuard'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import type {
  CommitBatch,
  HeaderSelection,
  SigningWatermark,
  Stored,
  StoredBlock,
  StoredCertificate,
  StoredChain,
  StoredChunk,
  StoredSnapshot
} from '#node/ports'
import { commit } from '#node/storage/store/commits'
import {
  castVote,
  closeAfterCheckpoint,
  readSigningWatermark,
  reconcileWithWatermark,
  reopenHeights
} from '#node/storage/store/voteRecords'
import { maxWatermark, EMPTY_WATERMARK } from '#node/storage/store/watermarkStore'
import {
  finalBlocks,
  forgetTransactions,
  storeGenesis,
  storeJournal,
  load,
  loadChain
} from '#node/storage/store/chainQueries'
import { storeChunks } from '#node/storage/store/snapshots'
import type { Step, Transaction } from '#node/storage/store/transaction'
import { SimDisk } from './simDisk.ts'
import type { Written } from './simDisk.ts'
import type { Writes } from '../faults/faultPlan.ts'

/** Deliberate bugs that a mutant can enable in `SimStore`. */
export interface StoreOptions {
  /** Accepts every vote record without checking it against earlier ones. */
  blind?: boolean
  /** Loses all vote records in a crash. */
  forgetful?: boolean
  /** Makes the watermark track the final height instead of the highest vote record. */
  laggingWatermark?: boolean
}

export class SimStore {
  readonly genesis: Uint8Array
  readonly options: StoreOptions
  readonly #disk = new SimDisk()
  /** The watermark that each unacknowledged write will establish, by write number. */
  readonly #pendingWatermarks = new Map<number, SigningWatermark>()
  #watermark = EMPTY_WATERMARK

  constructor(genesis: Uint8Array, options: StoreOptions = {}) {
    this.genesis = genesis
    this.options = options
  }

  /** Opens the store when the node starts. */
  load(headers: HeaderSelection = 'newest'): StoredChain {
    this.#disk.open(
      tx => storeGenesis(tx, this.genesis),
      tx => reconcileWithWatermark(tx, { ...this.#watermark, foreign: false })
    )
    // A crash may have come between a record and the raise of the watermark.
    const { height, promises } = this.#read(readSigningWatermark)
    if (promises > this.#watermark.promises && this.options.laggingWatermark !== true)
      this.#watermark = maxWatermark(this.#watermark, { height, promises })
    const chain = this.#read(tx => loadChain(tx, headers))
    return { ...chain, stored: this.#withPlantedBugs(chain.stored) }
  }

  /** Returns the blocks and votes that `load` would return now, without changing anything. */
  peek(): Stored | null {
    return this.#withPlantedBugs(this.#read(load))
  }

  #withPlantedBugs(stored: Stored | null): Stored | null {
    return stored !== null && this.options.forgetful === true ? { ...stored, votes: [] } : stored
  }

  /** Returns the height up to which the key may sign nothing. */
  closedUpTo(): number {
    return this.#read(readSigningWatermark).watermark
  }

  #read<T>(step: (tx: Transaction) => Step<T>): T {
    return this.#disk.run(step).result
  }

  /**
   * Checks the record of a vote or proposal for conflicts with earlier ones (R6), and starts
   * writing it.
   * @returns the outcome and, for an accepted record, the write number to acknowledge and the time
   *   at which the write completes
   */
  castVote(
    row: VoteRow,
    blocks: readonly StoredBlock[],
    now: number,
    latencyMs: number
  ): { outcome: VoteOutcome } & Written {
    const { blind = false, forgetful = false } = this.options
    const admit: typeof admitVote = blind || forgetful ? () => ({ ok: true }) : admitVote
    const { result, changes } = this.#disk.run(tx => castVote(tx, row, blocks, [], admit))
    const { outcome, known } = result
    if (!outcome.ok) return { outcome, number: 0, doneAt: now + latencyMs }
    const written = this.#disk.write(changes, now, latencyMs)
    this.#pendingWatermarks.set(written.number, known)
    return { outcome, ...written }
  }

  /**
   * Confirms that this write is durable, and updates the signing watermark that is kept outside the
   * database. The node may sign only after this call.
   */
  acknowledge(number: number): void {
    this.#disk.acknowledge(number)
    const { promises: recordCount, height } = this.#pendingWatermarks.get(number) ?? EMPTY_WATERMARK
    this.#pendingWatermarks.delete(number)
    this.#watermark = maxWatermark(this.#watermark, {
      promises: recordCount,
      height: this.options.laggingWatermark === true ? (this.#read(tx => tx.meta('final')).final?.height ?? 0) : height
    })
  }

  /** @returns the time at which the write completes */
  commit(batch: CommitBatch, now: number, latencyMs: number): number {
    return this.#disk.write(this.#disk.run(tx => commit(tx, batch)).changes, now, latencyMs).doneAt
  }

  /**
   * Stores chunks of a snapshot that is still being fetched.
   * @returns the time at which the write completes
   */
  keepChunks(chunks: readonly StoredChunk[], now: number, latencyMs: number): number {
    return this.#disk.write(this.#disk.run(tx => storeChunks(tx, chunks)).changes, now, latencyMs).doneAt
  }

  /** The write takes no time of its own, and a crash can lose it like any unacknowledged write. */
  keepJournal(text: string, now: number): void {
    this.#disk.write(this.#disk.run(tx => storeJournal(tx, text)).changes, now, 0)
  }

  /** Simulates a power failure. `load` returns the data that survived. */
  crash(now: number, writes: Writes): void {
    this.#disk.crash(now, writes)
    this.#pendingWatermarks.clear()
  }

  /**
   * Deletes the database or, with `backup`, restores it to its contents at the last start. The
   * watermark is stored separately and survives.
   */
  wipe(backup: boolean): void {
    this.#disk.wipe(backup)
  }

  /** Lets the key sign above the final block again, as `--re-anchor` does. The node must be offline. */
  reopenHeights(): void {
    this.#disk.open(reopenHeights)
  }

  /** Discards the chain, as a node does if a record is unreadable. The node must be offline. */
  forgetChain(): void {
    this.#disk.open(tx => closeAfterCheckpoint(tx), forgetTransactions)
    this.#disk.forgetChain()
  }

  /** Returns final blocks in ascending order of height. */
  range(from: number, count: number): StoredBlock[] {
    return this.#read(tx => finalBlocks(tx, count, { from }))
  }

  /** Returns the final blocks below a height that affect a subject, newest first. */
  blocksOf(subject: string, below: number, count: number): StoredBlock[] {
    return this.#read(tx => finalBlocks(tx, count, { of: subject, to: below - 1, newestFirst: true }))
  }

  /** The finalisation certificate of a height. */
  certificate(height: number): StoredCertificate | null {
    return (
      this.#read(tx => tx.range('certificates', { from: height, to: height })).find(
        ({ kind }) => kind === 'finalise'
      ) ?? null
    )
  }

  block(hash: string): StoredBlock | null {
    return this.#read(tx => tx.get('blocks', [hash]))[0] ?? null
  }

  /** Returns the stored snapshots, newest first. */
  snapshots(): readonly StoredSnapshot[] {
    return this.#read(tx => tx.range('snapshots', { newestFirst: true }))
  }

  chunk(root: string): Uint8Array | null {
    return this.#read(tx => tx.get('chunks', [root]))[0]?.bytes ?? null
  }

  /** The total size of all stored byte strings, excluding keys and indexes. */
  get usedBytes(): number {
    return this.#disk.usedBytes
  }
}
