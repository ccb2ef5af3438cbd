/**
 * What a live node does about its disk: writes in order, tries again what was refused, makes room when it is full or over its budget, and says what is wrong with
 * cause and action. It decides nothing about the chain.
 */
import type { Missing, StorageView } from '../../bridge/views'
import type { VoteOutcome, VoteRow } from '../../core/consensus/voteGuard'
import type { Clock } from '../clock'
import { EMPTY_BATCH, StoreError } from '../ports'
import type { CommitBatch, NodeStore, StoredBlock, StoredChunk, StoredSnapshot, StoreUsage } from '../ports'
import { findingText, troubleText } from './troubles'

/** Retry of a write that the store refused. */
const RETRY_MS = 2000
/** Promises that wait for a disk that takes none: while it does, a round has a handful. */
const MAX_WAITING_VOTES = 64
/** Chunks of a state read back from the disk and checked in one go. */
const CHUNKS_AT_ONCE = 32
/** How often the store is asked how full it is. */
const USAGE_EVERY_MS = 5000
/** The same while nobody looks. Blocks can only go with a new snapshot, and each of those has the store asked at once. */
const UNSEEN_USAGE_MS = 30_000
/** What a node may take on a person's disk without being asked: some weeks of a busy room. */
const BUDGET_BYTES = 300_000_000
/** Part of what the browser gives the site that it may take: promises and the nodes of other tabs need room on a small disk, too. */
const BUDGET_SHARE = 0.5
/** Prunes up to the newest snapshot: the store knows where that is. */
const ALL_BELOW_SNAPSHOT = Number.MAX_SAFE_INTEGER

export interface StoreTeller {
  say(kind: 'warning' | 'error' | 'sync', text: string): void
  log(text: string): void
}

const isBareProof = (batch: CommitBatch): boolean =>
  Object.entries(EMPTY_BATCH).every(([field, nothing]) => field === 'certificates' || batch[field as keyof CommitBatch] === nothing)

export class StoreKeeper {
  #unwritten: CommitBatch[] = []
  #writing: Promise<void> = Promise.resolve()
  #isWriting = false
  /** A refused write waits for its next try; what comes meanwhile waits behind it. */
  #isRetryDue = false
  /** The last try to write was refused. */
  #isRefused = false
  #trouble: StoreError | null = null
  #stopped = false
  #waiting = 0
  #usageAt = 0
  /** Only a disk can be slow to report its usage, so that is assumed until the first answer. */
  #usage: StoreUsage = { kind: 'disk', usedBytes: null, quotaBytes: null, persisted: null, blocks: 0, lowestBlock: 0 }
  #snapshots: StorageView['snapshots'] = []
  #prunedTo = 0
  /** What the store has found amiss, as far as it was told. */
  readonly #findings: Missing[] = []

  /**
   * @param clock its timers end with the node
   * @param keepsAll an archive: pruned only when the disk is full
   */
  constructor(
    private readonly store: NodeStore,
    private readonly clock: Clock,
    private readonly keepsAll: boolean,
    private readonly teller: StoreTeller
  ) {}

  /** Has the last write been taken? While it has not, promises cannot be kept. */
  get sound(): boolean {
    return this.#trouble === null
  }

  /** Begun at once, so that the disk takes it before a promise that comes after it. Bare certificates wait an instant: the finalisation that rests on them takes them along. */
  commit(batch: CommitBatch): void {
    this.#unwritten.push(batch)
    if (isBareProof(batch)) void Promise.resolve().then(() => this.#begin())
    else this.#begin()
  }

  #begin(): void {
    if (!this.#isWriting && !this.#isRetryDue) this.#writing = this.#write()
  }

  /**
   * R6: the promise is durable before the signature leaves. One that the disk did not take is offered again, the very same one, which promises nothing else: a lone
   * validator would stand still for ever if it gave up.
   * @returns null: the store cannot say yes, so abstain
   */
  async castVote(row: VoteRow, blocks: StoredBlock[]): Promise<VoteOutcome | null> {
    const takesProof = row.kind === 'finalise' && !this.#isWriting && !this.#isRefused && this.#unwritten.length === 1 && isBareProof(this.#unwritten[0]!)
    const proofs = takesProof ? this.#unwritten.pop()!.certificates : []
    let wasClosed = false
    for (;;) {
      // A finalisation rests on the certificate that was handed over before it.
      if (row.kind === 'finalise' && !(await this.#flushed())) {
        if (this.#waiting >= MAX_WAITING_VOTES || !(await this.#pause())) return null
        continue
      }
      try {
        const outcome = await this.#withRoom(() => this.store.castVote(row, blocks, proofs))
        this.#recovered()
        return outcome
      } catch (error) {
        const { code } = this.#failed(error)
        // A connection that the browser ended is there again at the next try; one that somebody else wants closed is not.
        const isOver = code === 'damaged' || (code === 'closed' && wasClosed)
        wasClosed = code === 'closed'
        if (this.#waiting >= MAX_WAITING_VOTES || isOver || !(await this.#pause())) return null
      }
    }
  }

  /** @returns false when the node has ended */
  async #pause(): Promise<boolean> {
    if (this.#stopped) return false
    this.#waiting++
    await new Promise<void>(resolve => void this.clock.after(RETRY_MS, resolve))
    this.#waiting--
    return true
  }

  /** Parts of a state that is being fetched. @returns false: they were not kept, and have to be fetched again after a reload */
  async keepChunks(chunks: readonly StoredChunk[]): Promise<boolean> {
    try {
      await this.#withRoom(() => this.store.keepChunks([...chunks]))
      this.#recovered()
      return true
    } catch (error) {
      this.#failed(error)
      return false
    }
  }

  /**
   * What an interrupted sync has left of these parts, in portions, so that checking them never holds
   * up the rest.
   */
  async *findChunks(roots: readonly string[]): AsyncGenerator<StoredChunk[]> {
    const here = new Set(await this.store.chunkRoots().catch(() => []))
    const wanted = roots.filter(root => here.has(root))
    for (let at = 0; at < wanted.length; at += CHUNKS_AT_ONCE) {
      const portion = wanted.slice(at, at + CHUNKS_AT_ONCE).map(async root => ({ root, bytes: await this.store.chunk(root).catch(() => null) }))
      yield (await Promise.all(portion)).flatMap(({ root, bytes }) => (bytes === null ? [] : [{ root, bytes }]))
    }
  }

  /** Everything below the newest snapshot goes. @returns how many blocks went */
  async prune(): Promise<number> {
    const before = (await this.store.usage()).blocks
    await this.store.commit({ ...EMPTY_BATCH, pruneBelow: ALL_BELOW_SNAPSHOT })
    this.#usageAt = 0
    await this.measure()
    return before - this.#usage.blocks
  }

  /** What was handed over is written, as far as the store takes it; nothing is tried again. */
  async end(): Promise<void> {
    this.#stopped = true
    await this.#flushed()
  }

  /** One transaction per batch, in order; what cannot be written now is tried again. */
  async #write(): Promise<void> {
    this.#isWriting = true
    this.#isRefused = false
    for (let batch = this.#unwritten[0]; batch !== undefined; batch = this.#unwritten[0]) {
      const { pruneBelow } = batch
      const ready = this.#overBudget() ? { ...batch, pruneBelow: Math.max(pruneBelow, ALL_BELOW_SNAPSHOT) } : batch
      try {
        await this.#withRoom(() => this.store.commit(ready))
        this.#unwritten.shift()
        if (ready.snapshot !== null) this.#usageAt = 0
        this.#recovered()
      } catch (error) {
        this.#failed(error)
        this.#isRefused = true
        if (!this.#stopped && !this.#isRetryDue) this.#retryLater()
        break
      }
    }
    this.#isWriting = false
  }

  #retryLater(): void {
    this.#isRetryDue = true
    this.clock.after(RETRY_MS, () => {
      this.#isRetryDue = false
      if (!this.#isWriting) this.#writing = this.#write()
    })
  }

  /** Tries at once what was refused. @returns whether everything is written that has been handed over */
  async #flushed(): Promise<boolean> {
    if (this.#unwritten.length > 0 && !this.#isWriting) this.#writing = this.#write()
    await this.#written()
    return !this.#isRefused
  }

  async #written(): Promise<void> {
    while (this.#isWriting) await this.#writing
  }

  /** A full disk is pruned, and asked once more. */
  async #withRoom<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work()
    } catch (error) {
      if (!(error instanceof StoreError) || error.code !== 'full') throw error
      const went = await this.prune()
      if (went > 0) this.teller.say('warning', `The disk is full: ${went} blocks older than the newest snapshot were let go.`)
      return await work()
    }
  }

  #overBudget(): boolean {
    const budget = this.#budget()
    return budget !== null && this.#usage.usedBytes !== null && this.#usage.usedBytes > budget
  }

  #budget(): number | null {
    const { kind, quotaBytes } = this.#usage
    if (this.keepsAll) return null
    // Memory has no room for anybody else to need.
    return kind === 'memory' ? quotaBytes : Math.min(BUDGET_BYTES, (quotaBytes ?? Infinity) * BUDGET_SHARE)
  }

  #failed(error: unknown): StoreError {
    const trouble = error instanceof StoreError ? error : new StoreError('unavailable', String(error))
    if (this.#trouble?.code !== trouble.code) this.teller.say('error', `Storage: ${trouble.message} This node abstains from voting until a write succeeds.`)
    this.#trouble = trouble
    this.teller.log(`${trouble.code}: ${trouble.message}`)
    return trouble
  }

  #recovered(): void {
    if (this.#trouble !== null) this.teller.say('sync', 'Storage takes writes again; this node votes.')
    this.#trouble = null
  }

  /** To be called now and then; asks the store when it is time to. */
  async measure(isSeen = true): Promise<void> {
    const now = this.clock.now()
    if (this.#usageAt > 0 && now < this.#usageAt + (isSeen ? 0 : UNSEEN_USAGE_MS - USAGE_EVERY_MS)) return this.#tellFindings()
    this.#usageAt = now + USAGE_EVERY_MS
    try {
      this.#usage = await this.store.usage()
      this.#snapshots = await this.#listed(await this.store.snapshots())
    } catch {
      // Whatever is wrong shows with the next write.
    }
    this.#tellFindings()
    if (this.#overBudget() && this.#usage.lowestBlock > this.#prunedTo) {
      this.#prunedTo = this.#usage.lowestBlock
      this.teller.log(`over the budget: blocks below the newest snapshot go, the lowest is ${this.#usage.lowestBlock}`)
    }
  }

  /** Sizes are counted once for each snapshot. */
  async #listed(stored: readonly StoredSnapshot[]): Promise<StorageView['snapshots']> {
    return Promise.all(
      stored.map(async ({ height, hash, stateRoot, at, manifest, chunkRoots }) => {
        const known = this.#snapshots.find(listed => listed.hash === hash)
        if (known !== undefined) return known
        let bytes = manifest.length
        for (const root of chunkRoots) bytes += (await this.store.chunk(root))?.length ?? 0
        const certified = (await this.store.certificate('finalise', height))?.hash === hash
        return { height, hash, stateRoot, at, bytes, chunks: chunkRoots.length, certified }
      })
    )
  }

  #tellFindings(): void {
    for (const finding of this.store.findings().slice(this.#findings.length)) {
      const text = findingText(finding)
      this.#findings.push(text)
      // A missing feature that asks nothing of the user is listed on the Node screen, not announced.
      if (finding.code === 'no-mark') this.teller.log(text.effect)
      else this.teller.say('warning', `${text.effect} ${text.remedy}`)
    }
  }

  view(cache: StorageView['cache']): StorageView {
    const troubles = [...(this.#trouble === null ? [] : [troubleText(this.#trouble)]), ...this.#findings]
    return { ...this.#usage, budgetBytes: this.#budget(), snapshots: this.#snapshots, cache, troubles }
  }
}
