/**
 * Manages a running node's writes to its store.
 *
 * It writes batches in order, retries failed writes, prunes when the store is full or over budget,
 * and reports errors with their cause and remedy. It makes no consensus decisions.
 */
import { plural } from '#core/text/quantities'
import type { Limitation, StorageView } from '#shared/views/diagnostics'
import type { StorageStatus } from '#shared/views/status'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import type { Clock } from '../clock.ts'
import { EMPTY_BATCH, StoreError } from '../ports.ts'
import type { CommitBatch, NodeStore, StoredBlock, StoredChunk, StoreUsage } from '../ports.ts'
import { LowSpaceWatch } from './lowSpace.ts'
import { SnapshotList } from './snapshotList.ts'
import { findingText, lowSpaceText, storageStatus, writeErrorText, writeFailureText } from './storageWarnings.ts'

/** The delay before a failed write is retried. */
const RETRY_MS = 2000
/**
 * The maximum number of vote records that may wait for a failing store. Each round adds only a few.
 */
const MAX_WAITING_VOTES = 64
/** The number of state chunks that are read back and verified in one batch. */
const CHUNK_BATCH_SIZE = 32
/** How often the store's usage is polled. */
const USAGE_POLL_MS = 5000
/**
 * How often the store's usage is polled while the UI is hidden. Rare polls are enough, because only
 * a new snapshot allows more pruning and every new snapshot triggers a poll.
 */
const HIDDEN_USAGE_POLL_MS = 30_000
/**
 * The disk space that a node may use without asking the user. It holds several weeks of a busy
 * room.
 */
const BUDGET_BYTES = 300_000_000
/**
 * The fraction of the site's browser quota that a node may use. The remainder is left for vote
 * records and for nodes in other tabs.
 */
const BUDGET_SHARE = 0.5
/**
 * A `pruneBelow` value that prunes everything below the newest snapshot, because the store caps it
 * at that height.
 */
const ALL_BELOW_SNAPSHOT = Number.MAX_SAFE_INTEGER

/**
 * The most heights that one write prunes from a disk. An archive that becomes a full node has millions,
 * whose keys would not fit in memory, and votes wait for the write.
 */
const MAX_PRUNED_AT_ONCE = 5000

export interface StoreReporter {
  notify(kind: 'warning' | 'error' | 'sync', text: string): void
  log(text: string): void
}

const isCertificatesOnly = (batch: CommitBatch): boolean =>
  Object.entries(EMPTY_BATCH).every(
    ([field, emptyValue]) => field === 'certificates' || batch[field as keyof CommitBatch] === emptyValue
  )

export class StoreWriter {
  private readonly store: NodeStore
  private readonly clock: Clock
  private readonly isArchive: boolean
  private readonly reporter: StoreReporter
  #queue: CommitBatch[] = []
  #writing: Promise<void> = Promise.resolve()
  #isWriting = false
  /** True while a failed write waits for its retry. New batches queue behind it. */
  #isRetryDue = false
  /** Whether the last attempt to write a batch failed. */
  #lastWriteFailed = false
  #error: StoreError | null = null
  #stopped = false
  #waitingVotes = 0
  #usageAt = 0
  /**
   * Only disk-backed stores are slow to report their usage, so 'disk' is assumed until the first
   * report.
   */
  #usage: StoreUsage = { kind: 'disk', usedBytes: null, quotaBytes: null, persisted: null, blocks: 0, lowestBlock: 0 }
  readonly #snapshots: SnapshotList
  #prunedTo = 0
  readonly #lowSpace = new LowSpaceWatch()
  /** The storage problems that have already been reported to the user. */
  readonly #findings: Limitation[] = []

  /**
   * @param clock a clock whose timers are cancelled when the node stops
   * @param isArchive true if no budget limits the number of stored blocks
   */
  constructor(store: NodeStore, clock: Clock, isArchive: boolean, reporter: StoreReporter) {
    this.store = store
    this.clock = clock
    this.isArchive = isArchive
    this.reporter = reporter
    this.#snapshots = new SnapshotList(store)
  }

  /** Whether the last write succeeded. While it is false, vote records cannot be stored. */
  get isHealthy(): boolean {
    return this.#error === null
  }

  get failure(): string | null {
    return this.#error?.message ?? null
  }

  /**
   * Queues a batch and starts writing immediately, so that it is stored before any later vote
   * record. A batch with only certificates waits one microtask, so that the commit vote that
   * depends on them can store them in the same transaction.
   */
  commit(batch: CommitBatch): void {
    this.#queue.push(batch)
    if (isCertificatesOnly(batch)) void Promise.resolve().then(() => this.#startWriting())
    else this.#startWriting()
  }

  #startWriting(): void {
    if (!this.#isWriting && !this.#isRetryDue) this.#writing = this.#write()
  }

  /**
   * Stores a vote record, which must be durable before the signature is sent (R6). A failed write
   * is retried with the same record, which is safe. Giving up would stall a room with a single
   * validator permanently.
   * @returns null if the record could not be stored, in which case the node must abstain
   */
  async castVote(row: VoteRow, blocks: StoredBlock[]): Promise<VoteOutcome | null> {
    const includesCertificates =
      row.kind === 'finalise' &&
      !this.#isWriting &&
      !this.#lastWriteFailed &&
      this.#queue.length === 1 &&
      isCertificatesOnly(this.#queue[0]!)
    const batch = includesCertificates ? this.#queue.pop()! : null
    const outcome = await this.#storeVote(row, blocks, batch?.certificates ?? [])
    // The certificates are valid even if the vote was not stored.
    if (batch !== null && outcome?.ok !== true) this.commit(batch)
    return outcome
  }

  async #storeVote(
    row: VoteRow,
    blocks: StoredBlock[],
    proofs: CommitBatch['certificates']
  ): Promise<VoteOutcome | null> {
    let wasClosed = false
    for (;;) {
      if (this.#dependsOnQueue(row) && !(await this.#flush())) {
        if (this.#waitingVotes >= MAX_WAITING_VOTES || !(await this.#waitBeforeRetry())) return null
        continue
      }
      try {
        const outcome = await this.#withPruneRetry(() => this.store.castVote(row, blocks, proofs))
        this.#onSuccess()
        return outcome
      } catch (error) {
        const { code } = this.#onFailure(error)
        // A connection that the browser dropped is reopened on the next attempt. If it is closed
        // twice in a row, it was closed deliberately.
        const isPermanent = code === 'damaged' || (code === 'closed' && wasClosed)
        wasClosed = code === 'closed'
        if (this.#waitingVotes >= MAX_WAITING_VOTES || isPermanent || !(await this.#waitBeforeRetry())) return null
      }
    }
  }

  /**
   * Whether the queued batches must be written before this record. A commit vote and a step of the
   * fallback depend on a certificate. A notarisation may depend on a new final block, without which
   * the node would have waited for the fallback (R18). The record of an abstention may confirm a
   * checkpoint to the authority, or end the abstention because of one (R14).
   */
  #dependsOnQueue({ kind }: VoteRow): boolean {
    if (kind === 'notarise' || kind === 'rest') return this.#queue.some(({ final }) => final !== null)
    return kind === 'finalise' || kind === 'fallback'
  }

  /** @returns false if the node has stopped */
  async #waitBeforeRetry(): Promise<boolean> {
    if (this.#stopped) return false
    this.#waitingVotes++
    await new Promise<void>(resolve => void this.clock.after(RETRY_MS, resolve))
    this.#waitingVotes--
    return true
  }

  /**
   * Stores chunks of a state that is being downloaded.
   * @returns false if they were not stored and must be downloaded again after a reload
   */
  async keepChunks(chunks: readonly StoredChunk[]): Promise<boolean> {
    try {
      await this.#withPruneRetry(() => this.store.keepChunks([...chunks]))
      this.#snapshots.noteChunks(chunks)
      this.#onSuccess()
      return true
    } catch (error) {
      this.#onFailure(error)
      return false
    }
  }

  /**
   * Yields those of the given chunks that an interrupted sync has already stored. They come in
   * batches, so that verifying them does not block the node.
   */
  async *findChunks(roots: readonly string[]): AsyncGenerator<StoredChunk[]> {
    const storedRoots = new Set(await this.store.chunkRoots().catch(() => []))
    const wanted = roots.filter(root => storedRoots.has(root))
    for (let at = 0; at < wanted.length; at += CHUNK_BATCH_SIZE) {
      const portion = wanted
        .slice(at, at + CHUNK_BATCH_SIZE)
        .map(async root => ({ root, bytes: await this.store.chunk(root).catch(() => null) }))
      yield (await Promise.all(portion)).flatMap(({ root, bytes }) => (bytes === null ? [] : [{ root, bytes }]))
    }
  }

  /**
   * Deletes all blocks below the newest snapshot.
   * @returns the number of blocks deleted
   */
  async prune(): Promise<number> {
    const before = (await this.store.usage()).blocks
    await this.store.commit({ ...EMPTY_BATCH, pruneBelow: ALL_BELOW_SNAPSHOT })
    this.#usageAt = 0
    await this.measure()
    return before - this.#usage.blocks
  }

  /** Makes a last attempt to write the queued batches and disables retries. */
  async end(): Promise<void> {
    this.#stopped = true
    await this.#flush()
  }

  /**
   * Writes the queued batches in order, one transaction each, and schedules a retry if one fails.
   */
  async #write(): Promise<void> {
    this.#isWriting = true
    this.#lastWriteFailed = false
    for (let batch = this.#queue[0]; batch !== undefined; batch = this.#queue[0]) {
      const ready = this.#withPruning(batch)
      try {
        await this.#withPruneRetry(() => this.store.commit(ready))
        this.#queue.shift()
        if (ready.snapshot !== null) {
          this.#snapshots.noteWritten(ready.snapshot)
          this.#usageAt = 0
        }
        this.#onSuccess()
      } catch (error) {
        this.#onFailure(error)
        this.#lastWriteFailed = true
        if (!this.#stopped && !this.#isRetryDue) this.#retryLater()
        break
      }
    }
    this.#isWriting = false
  }

  /** Prunes more than the batch asks for if the store is over budget, and less if that would be too much at once. */
  #withPruning(batch: CommitBatch): CommitBatch {
    const { kind, lowestBlock } = this.#usage
    const wanted = this.#overBudget() ? ALL_BELOW_SNAPSHOT : batch.pruneBelow
    const pruneBelow = kind === 'disk' ? Math.min(wanted, lowestBlock + MAX_PRUNED_AT_ONCE) : wanted
    return pruneBelow === batch.pruneBelow ? batch : { ...batch, pruneBelow }
  }

  #retryLater(): void {
    this.#isRetryDue = true
    this.clock.after(RETRY_MS, () => {
      this.#isRetryDue = false
      if (!this.#isWriting) this.#writing = this.#write()
    })
  }

  /**
   * Writes the queue now, without waiting for the retry timer.
   * @returns whether all queued batches are stored
   */
  async #flush(): Promise<boolean> {
    if (this.#queue.length > 0 && !this.#isWriting) this.#writing = this.#write()
    await this.#waitUntilIdle()
    return !this.#lastWriteFailed
  }

  async #waitUntilIdle(): Promise<void> {
    while (this.#isWriting) await this.#writing
  }

  /**
   * Runs a write. If a browser's quota is used up, prunes the store and tries once more. A server
   * never does: its history may be the only copy, and LevelDB needs free space even to delete.
   */
  async #withPruneRetry<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work()
    } catch (error) {
      if (!(error instanceof StoreError) || error.code !== 'full') throw error
      this.#usage = await this.store.usage()
      if (this.#usage.kind === 'disk') throw error
      const prunedCount = await this.prune()
      if (prunedCount > 0)
        this.reporter.notify(
          'warning',
          `The disk is full: this node has deleted ${plural(prunedCount, 'block')} from before its newest snapshot.`
        )
      return await work()
    }
  }

  #overBudget(): boolean {
    const budget = this.#budget()
    return budget !== null && this.#usage.usedBytes !== null && this.#usage.usedBytes > budget
  }

  #budget(): number | null {
    const { kind, quotaBytes } = this.#usage
    if (this.isArchive) return null
    // An in-memory store shares its quota with no other node, so it may use all of it.
    return kind === 'memory' ? quotaBytes : Math.min(BUDGET_BYTES, (quotaBytes ?? Infinity) * BUDGET_SHARE)
  }

  #onFailure(error: unknown): StoreError {
    const storeError = error instanceof StoreError ? error : new StoreError('unavailable', String(error))
    if (this.#error?.code !== storeError.code)
      this.reporter.notify('error', `Storage: ${writeFailureText(storeError, this.#usage.kind)}`)
    this.#error = storeError
    this.reporter.log(`${storeError.code}: ${storeError.message}`)
    return storeError
  }

  #onSuccess(): void {
    if (this.#error === null) return
    this.#error = null
    // The free space that was measured during the failure is out of date.
    this.#usage = { ...this.#usage, ...(this.#usage.kind === 'disk' && { quotaBytes: null }) }
    this.#usageAt = 0
    this.reporter.notify('sync', 'Storage is accepting writes again, so this node has resumed voting.')
  }

  /** The free space of a server's disk. A browser has a quota instead, which the page watches. */
  get #freeBytes(): number | null {
    const { kind, quotaBytes, usedBytes } = this.#usage
    return kind !== 'disk' || quotaBytes === null || usedBytes === null ? null : quotaBytes - usedBytes
  }

  status(): StorageStatus {
    return storageStatus(this.#error, this.#usage.kind, this.#freeBytes)
  }

  /**
   * Polls the store's usage if a poll is due, and reports new storage problems. Call it
   * periodically.
   */
  async measure(isVisible = true): Promise<void> {
    const now = this.clock.now()
    if (this.#usageAt > 0 && now < this.#usageAt + (isVisible ? 0 : HIDDEN_USAGE_POLL_MS - USAGE_POLL_MS))
      return this.#reportFindings()
    this.#usageAt = now + USAGE_POLL_MS
    try {
      this.#usage = await this.store.usage()
      await this.#snapshots.refresh()
    } catch {
      // Ignore the error, because the next write reports any problem with the store.
    }
    this.#reportFindings()
    const free = this.#freeBytes
    if (free !== null && this.isHealthy && this.#lowSpace.shouldWarn(free))
      this.reporter.notify('warning', lowSpaceText(free))
    if (this.#overBudget() && this.#usage.lowestBlock > this.#prunedTo) {
      this.#prunedTo = this.#usage.lowestBlock
      this.reporter.log(
        `over the storage budget: pruning blocks below the newest snapshot (the lowest stored block is ${this.#usage.lowestBlock})`
      )
    }
  }

  #reportFindings(): void {
    for (const finding of this.store.findings().slice(this.#findings.length)) {
      const text = findingText(finding)
      this.#findings.push(text)
      // The user cannot fix a platform that has no place for the signing watermark, so this is only
      // logged and listed on the Node screen.
      if (finding.code === 'no-mark') this.reporter.log(text.effect)
      else this.reporter.notify('warning', `${text.effect} ${text.remedy}`)
    }
  }

  view(cache: StorageView['cache']): StorageView {
    const problems = [...(this.#error === null ? [] : [writeErrorText(this.#error)]), ...this.#findings]
    return {
      ...this.#usage,
      budgetBytes: this.#budget(),
      snapshots: this.#snapshots.view,
      cache,
      problems
    }
  }
}
