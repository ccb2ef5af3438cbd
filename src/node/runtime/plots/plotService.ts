/**
 * Generates, checks and scans one agent's proof-of-space plots in a dedicated thread. Work is done
 * in steps of about 0.1 s, so that a search for a proof can start promptly.
 */
import type { PlotView } from '#shared/space'
import { compareBytes, equalBytes, cachedHex, toHex } from '#core/encoding/bytes'
import { HASH_BYTES, taggedHash } from '#core/crypto/hash'
import { GenerationMap } from '#core/generationMap'
import type { ExternalAnswer } from '#core/families/spacetime/proofCache'
import type { Sampling } from '#core/families/spacetime/sampling'
import { plotPages } from '#core/plots/pages'
import { scanLeavesFast } from '#core/plots/fastScan'
import type { ScanResult } from '#core/plots/scan'
import { assert } from '#core/result'
import { PlotError } from '../../plots/plotStorage.ts'
import type { PlotFileHandle, PlotFolder } from '../../plots/plotStorage.ts'
import { PlotFile, READ_LEAVES } from './plotFile.ts'
import { sortByPriority, PlotRecord } from '../../plots/plotRecord.ts'
import type { ShouldStop, LeafScanner, PageGenerator, PlotAnswer, PlotPlan } from './plotFile.ts'
import { PAGE_PARTS } from '#core/plots/leafFunctions'

/**
 * The plot thread's view of one file, which is `PlotView` without the fields that come from the
 * chain. `root` is in hex, and null until the plot is complete.
 */
export type PlotFileView = Omit<PlotView, 'registeredAt' | 'countsFrom' | 'wins' | 'record'> & {
  root: string | null
}

/**
 * A proof-of-space challenge to search the plots for. `difficulty` is the threshold for shares
 * (entries that prove disk space), or 0 if none are needed. `sampling` sets how much of each plot
 * is read.
 */
export interface PlotQuestion {
  challenge: Uint8Array
  difficulty: number
  sampling: Sampling
  /**
   * The roots (hex) of the plots that may win the block. They are read first, and their best proof
   * is preferred to any from a plot that is too new or exceeds the owner's limit.
   */
  countedRoots?: readonly string[]
}

/** The interface of the plot thread. All arguments and results are copied between threads. */
export interface PlotThread {
  /** Loads the plots in this agent's folder and resumes any interrupted plotting. */
  open(owner: Uint8Array): Promise<PlotFolder['place']>
  plots(): Promise<PlotFileView[]>
  /** Starts or resumes generating a plot. Other stopped plots stay stopped. */
  make(seed: Uint8Array, leaves: number): Promise<void>
  /** Stops generating the plots that exist now, each until `make` resumes it. */
  pause(): Promise<void>
  /** Continues the plots that a full disk has stopped, if the disk now has space for all that they lack. */
  resumeIfSpace(): Promise<void>
  /**
   * Returns the bytes available for new plots: the free space minus what unfinished plots still
   * need.
   */
  free(): Promise<number>
  /** Sets the number of threads used for plotting. */
  useThreads(count: number): Promise<void>
  /** Generates consecutive pages. Called on helper threads. */
  pages(owner: Uint8Array, seed: Uint8Array, first: number, count: number): Promise<Uint8Array>
  /** Scans leaves. Called on helper threads when the plots are large. */
  scan(...wanted: Parameters<typeof scanLeavesFast>): Promise<ScanResult>
  /**
   * Verifies a whole plot and regenerates any damaged parts.
   * @returns the number of damaged parts
   */
  check(name: string): Promise<number>
  /**
   * Benchmarks the GPU against this thread on the first call.
   * @returns the GPU's scan speed as a multiple of this thread's, 0 if its results are wrong, or
   *   null if there is no GPU
   */
  measureGpu(): Promise<number | null>
  /** Returns the result of the GPU benchmark without running it. */
  gpuSpeedup(): Promise<number | null>
  remove(name: string): Promise<void>
  /**
   * Finds the best proof for each challenge in the complete plots with the given roots (hex). A new
   * call cancels the previous one, whose remaining results are null.
   * @param timeoutMs the time limit for all challenges and plots together. When it expires, the
   *   best proof so far is returned.
   */
  answer(
    questions: readonly PlotQuestion[],
    roots: readonly string[],
    timeoutMs?: number
  ): Promise<(ExternalAnswer | null)[]>
}

/** The platform services that the plot thread needs. */
export interface PlotPlatform {
  /** Opens an agent's plot folder. */
  folderOf: (owner: Uint8Array) => Promise<PlotFolder>
  /** Lets the thread handle pending messages. */
  yieldToEventLoop: () => Promise<void>
  /** Reads a monotonic clock, in ms. */
  now: () => number
  /** Starts another plot thread. */
  spawnHelper: () => HelperThread
  /** Returns a page generator that runs on the GPU, or null if there is no suitable GPU. */
  gpuGenerator: () => Promise<PageGenerator | null>
  /** Returns a leaf scanner that runs on the GPU, or null if there is no suitable GPU. */
  gpuScanner: () => Promise<LeafScanner | null>
}

/** A thread that generates pages or scans leaves for the plot thread. */
export interface HelperThread {
  thread: Pick<PlotThread, 'pages' | 'scan'>
  end(): void
}

interface PlotEntry {
  name: string
  handle: PlotFileHandle | null
  file: PlotFile | null
  /** True if the GPU generates some of the plot's parts. */
  onCard: boolean
  partMs: number | null
  /**
   * How long the last scan of this plot took. `scanned` is the number of leaves that it covered.
   */
  answerMs: number | null
  scanned: number
  errorMessage: string | null
  /** True if the last attempt to generate the plot ended on a full disk. */
  isOutOfSpace: boolean
  isStopped: boolean
  record: PlotRecord
}

interface CachedAnswer {
  answer: ExternalAnswer
  difficulty: number
}

/**
 * The number of plot pages that are generated to measure this machine's speed. The measurement
 * takes a few milliseconds.
 */
const SAMPLE_PAGES = 64
/**
 * Helper threads or the GPU do the scanning once the complete plots total this many bytes. One
 * thread needs about 0.2 s for that much.
 */
const PARALLEL_SCAN_BYTES = 1 << 28
/**
 * The proof-of-space difficulty used in the GPU benchmark. It is low enough for some leaves to meet
 * it, so the benchmark also tests that the GPU finds such leaves.
 */
const TRIAL_DIFFICULTY = PAGE_PARTS * 1024
/**
 * The number of challenges whose results are cached. The same challenge is requested again when a
 * block's parent is replaced.
 */
const MAX_CACHED_ANSWERS = 64

const isSame = (a: ScanResult, b: ScanResult): boolean =>
  a.best?.index === b.best?.index && a.shares.join() === b.shares.join()

const plotName = ({ owner, seed, leaves }: PlotPlan): string =>
  `${toHex(taggedHash('plot-name', owner, seed)).slice(0, 16)}-${leaves}.plot`

const describeError = (error: unknown): string =>
  error instanceof PlotError ? error.message : `Disk access failed: ${String(error)}`

export class PlotService implements PlotThread {
  readonly platform: PlotPlatform
  readonly parallelScanBytes: number
  #owner = new Uint8Array(0)
  readonly #plots = new Map<string, PlotEntry>()
  /** The names of the plot being generated and the plot being checked. */
  #making: string | null = null
  #checking: string | null = null
  #threads = 1
  #requestId = 0
  readonly #answers = new GenerationMap<string, CachedAnswer>(MAX_CACHED_ANSWERS)

  #folder: PlotFolder | null = null

  /** @param parallelScanBytes overridden only by tests */
  constructor(platform: PlotPlatform, parallelScanBytes = PARALLEL_SCAN_BYTES) {
    this.platform = platform
    this.parallelScanBytes = parallelScanBytes
  }

  get folder(): PlotFolder {
    assert(this.#folder !== null, 'PlotService.open must be called first')
    return this.#folder
  }

  async open(owner: Uint8Array): Promise<PlotFolder['place']> {
    this.#owner = new Uint8Array(owner)
    this.#folder = await this.platform.folderOf(this.#owner)
    for (const name of await this.folder.names())
      if (name.endsWith('.plot')) await this.#loadEntry(name, handle => this.#openOwn(handle))
    void this.#work()
    return this.folder.place
  }

  /**
   * Opens a plot and checks its owner, because a user may have copied another agent's plot into the
   * folder.
   */
  async #openOwn(handle: PlotFileHandle): Promise<PlotFile> {
    const file = await PlotFile.open(handle)
    if (equalBytes(file.plan.owner, this.#owner)) return file
    throw new PlotError('no-plot', 'This plot belongs to a different key and can only be used with that key.')
  }

  /** Adds a file to the list of plots. Returns the error if the file cannot be opened. */
  async #loadEntry(name: string, read: (handle: PlotFileHandle) => Promise<PlotFile>): Promise<PlotError | null> {
    const entry: PlotEntry = {
      name,
      handle: null,
      file: null,
      onCard: false,
      partMs: null,
      answerMs: null,
      scanned: 0,
      errorMessage: null,
      isOutOfSpace: false,
      isStopped: false,
      record: new PlotRecord()
    }
    this.#plots.set(name, entry)
    try {
      entry.handle = await this.folder.open(name)
      entry.file = await read(entry.handle)
      return null
    } catch (error) {
      entry.errorMessage = describeError(error)
      return error instanceof PlotError ? error : new PlotError('storage-denied', entry.errorMessage)
    }
  }

  async plots(): Promise<PlotFileView[]> {
    const order = this.#inOrder()
    return [...this.#plots.values()].map(entry => this.#view(entry, order.indexOf(entry) + 1 || null))
  }

  /** Returns the complete plots in reading order. */
  #inOrder(): PlotEntry[] {
    return sortByPriority([...this.#plots.values()].filter(({ file }) => file !== null && file.root !== null))
  }

  #view(entry: PlotEntry, rank: number | null): PlotFileView {
    const { name, file, errorMessage, record } = entry
    const times = { onCard: false, leftMs: null, answerMs: null, computeMs: null, ...record.stats, rank }
    if (file === null)
      return {
        name,
        state: 'unreadable',
        seed: null,
        leaves: 0,
        bytes: 0,
        made: 0,
        parts: 0,
        root: null,
        repairedParts: 0,
        problem: errorMessage,
        ...times
      }
    const { plan, bytes, made, parts, repairedParts, root } = file
    const state = this.#stateOf(entry)
    return {
      ...{
        name,
        state,
        seed: toHex(plan.seed),
        leaves: plan.leaves,
        bytes,
        made,
        parts,
        repairedParts,
        problem: errorMessage
      },
      leftMs: state !== 'making' || entry.partMs === null ? null : entry.partMs * (parts - made),
      onCard: entry.onCard,
      answerMs: entry.answerMs,
      computeMs: entry.answerMs === null ? null : entry.scanned * this.#pageMs(plan),
      ...record.stats,
      rank,
      root: root === null ? null : toHex(root)
    }
  }

  #stateOf({ name, file }: PlotEntry): PlotFileView['state'] {
    if (name === this.#checking) return 'checking'
    if (file!.root !== null) return 'whole'
    return name === this.#making ? 'making' : 'waiting'
  }

  #knownPageMs: number | null = null

  /**
   * Returns the time to generate one page as part of a batch on this machine, which is measured
   * once.
   */
  #pageMs({ owner, seed }: Pick<PlotPlan, 'owner' | 'seed'>): number {
    if (this.#knownPageMs !== null) return this.#knownPageMs
    plotPages(owner, seed, 0, SAMPLE_PAGES)
    const startedAt = this.platform.now()
    plotPages(owner, seed, 0, SAMPLE_PAGES)
    return (this.#knownPageMs = (this.platform.now() - startedAt) / SAMPLE_PAGES)
  }

  async make(seed: Uint8Array, leaves: number): Promise<void> {
    const plan = { owner: this.#owner, seed: new Uint8Array(seed), leaves }
    const name = plotName(plan)
    const known = this.#plots.get(name)
    if (known === undefined || known.file === null) {
      // Some folders allow only one open handle per file.
      await known?.handle?.close()
      const existed = (await this.folder.names()).includes(name)
      const error = await this.#loadEntry(name, handle => PlotFile.begin(handle, plan))
      if (error !== null) {
        // Remove the file only if this call created it. An existing file may be a valid plot, such
        // as one written by a newer version.
        if (!existed) await this.remove(name).catch(() => undefined)
        throw error
      }
    } else {
      known.errorMessage = null
      known.isStopped = false
    }
    void this.#work()
  }

  async pause(): Promise<void> {
    for (const entry of this.#plots.values()) entry.isStopped = true
  }

  async resumeIfSpace(): Promise<void> {
    const stopped = [...this.#plots.values()].filter(({ isOutOfSpace }) => isOutOfSpace)
    if (stopped.length === 0 || (await this.free()) < 0) return
    for (const entry of stopped) entry.errorMessage = null
    void this.#work()
  }

  async free(): Promise<number> {
    const needed = [...this.#plots.values()].reduce(
      (sum, { file }) => sum + (file === null ? 0 : file.bytes * (1 - file.made / file.parts)),
      0
    )
    return (await this.folder.free()) - needed
  }

  async useThreads(count: number): Promise<void> {
    this.#threads = count
    for (const helper of this.#scanHelpers.splice(0)) helper.end()
  }

  async scan(...wanted: Parameters<typeof scanLeavesFast>): Promise<ScanResult> {
    return scanLeavesFast(...wanted)
  }

  /** Helper threads for scanning. They stay alive because every block brings a new challenge. */
  readonly #scanHelpers: HelperThread[] = []

  /**
   * Chooses where leaves are scanned. Small plots use this thread. Large plots use the GPU if it is
   * faster, and otherwise the configured number of threads.
   */
  async #chooseScanners(): Promise<LeafScanner[]> {
    const bytes = [...this.#plots.values()].reduce((sum, { file }) => sum + (file?.root == null ? 0 : file.bytes), 0)
    if (bytes < this.parallelScanBytes) return [scanLeavesFast]
    // Two scanners let one chunk be read from disk while the GPU scans another.
    if (((await this.measureGpu()) ?? 0) > 1) return [this.#scanOnGpu, this.#scanOnGpu]
    if (this.#threads < 2) return [scanLeavesFast]
    while (this.#scanHelpers.length < this.#threads) this.#scanHelpers.push(this.platform.spawnHelper())
    return this.#scanHelpers.map(
      ({ thread }): LeafScanner =>
        async (...wanted) =>
          thread.scan(...wanted).catch(() => scanLeavesFast(...wanted))
    )
  }

  #gpu: { scan: LeafScanner; times: number } | null = null
  #gpuBenchmark: Promise<void> | null = null

  async gpuSpeedup(): Promise<number | null> {
    return this.#gpu?.times ?? null
  }

  async measureGpu(): Promise<number | null> {
    await (this.#gpuBenchmark ??= this.#benchmarkGpu())
    return this.gpuSpeedup()
  }

  async #benchmarkGpu(): Promise<void> {
    const scan = await this.platform.gpuScanner().catch(() => null)
    if (scan === null) return
    // Benchmark with as many leaves as one read returns.
    const leaves = new Uint8Array(Uint32Array.from({ length: (READ_LEAVES * HASH_BYTES) / 4 }, (_, i) => i).buffer)
    const timed = async (scanner: LeafScanner): Promise<{ found: ScanResult | null; ms: number }> => {
      // The first run is a warm-up.
      await scanner(this.#owner, leaves, null, TRIAL_DIFFICULTY)
      const startedAt = this.platform.now()
      const found = await scanner(this.#owner, leaves, null, TRIAL_DIFFICULTY)
      return { found, ms: this.platform.now() - startedAt }
    }
    const own = await timed(scanLeavesFast)
    const { found, ms } = await timed(scan).catch(() => ({ found: null, ms: 0 }))
    this.#gpu = { scan, times: found !== null && isSame(found, own.found!) ? own.ms / Math.max(ms, 1e-3) : 0 }
  }

  /**
   * Scans on the GPU, falling back to the CPU. A GPU that has failed or given different scores is
   * not used again.
   */
  readonly #scanOnGpu: LeafScanner = async (...wanted) => {
    try {
      if (this.#gpu !== null && this.#gpu.times > 0) return await this.#gpu.scan(...wanted)
    } catch {
      this.#gpu!.times = 0
    }
    return scanLeavesFast(...wanted)
  }

  async pages(owner: Uint8Array, seed: Uint8Array, first: number, count: number): Promise<Uint8Array> {
    return plotPages(owner, seed, first, count)
  }

  /**
   * Starts the helper threads that generate a plot, unless only one thread is configured. The
   * helpers leave this thread free to write the file and to search for proofs.
   */
  #spawnHelpers(): HelperThread[] {
    return this.#threads < 2 ? [] : Array.from({ length: this.#threads }, this.platform.spawnHelper)
  }

  /**
   * Wraps a GPU generator so that it is abandoned after the first call that is slower than this
   * thread. Some machines only emulate a GPU.
   */
  #whileFast(gpuGenerator: PageGenerator): PageGenerator {
    let isSlow = false
    return async (...wanted) => {
      if (isSlow) return plotPages(...wanted)
      const [owner, seed, , count] = wanted
      const startedAt = this.platform.now()
      const pages = await gpuGenerator(...wanted)
      isSlow = this.platform.now() - startedAt > count * this.#pageMs({ owner, seed })
      return pages
    }
  }

  /**
   * Generates the unfinished plots one after another. A plot that fails, for example on a full
   * disk, waits for `make` or `resumeIfSpace`.
   */
  async #work(): Promise<void> {
    if (this.#making !== null) return
    const next = [...this.#plots.values()].find(
      ({ file, errorMessage, isStopped }) => !isStopped && errorMessage === null && file?.root === null
    )
    if (next === undefined) return
    this.#making = next.name
    next.isOutOfSpace = false
    const gpuGenerator = await this.platform.gpuGenerator().catch(() => null)
    const helpers = this.#spawnHelpers()
    next.onCard = gpuGenerator !== null
    const startedAt = this.platform.now()
    const before = next.file!.made
    try {
      const processors = helpers.length === 0 ? [plotPages] : helpers.map(({ thread }): PageGenerator => thread.pages)
      const generators = [...(gpuGenerator === null ? [] : [this.#whileFast(gpuGenerator)]), ...processors].map(
        (make): PageGenerator =>
          async (...wanted) => {
            try {
              return await make(...wanted)
            } catch {
              // The GPU was lost or a helper thread failed to start, so generate the pages here.
              if (!processors.includes(make)) next.onCard = false
              return plotPages(...wanted)
            }
          }
      )
      await next.file!.make(async () => {
        const made = next.file!.made - before
        if (made > 0) next.partMs = (this.platform.now() - startedAt) / made
        await this.platform.yieldToEventLoop()
        return next.isStopped || !this.#plots.has(next.name)
      }, generators)
    } catch (error) {
      next.errorMessage = describeError(error)
      next.isOutOfSpace = error instanceof PlotError && error.code === 'storage-full'
    }
    for (const helper of helpers) helper.end()
    this.#making = null
    void this.#work()
  }

  async check(name: string): Promise<number> {
    const file = this.#plots.get(name)?.file
    if (file == null || this.#checking !== null) return 0
    this.#checking = name
    try {
      return (await file.check(this.#stopIfRemoved(name))) ?? 0
    } finally {
      this.#checking = null
    }
  }

  #stopIfRemoved(name: string): ShouldStop {
    return async () => {
      await this.platform.yieldToEventLoop()
      return !this.#plots.has(name)
    }
  }

  async remove(name: string): Promise<void> {
    const entry = this.#plots.get(name)
    if (entry === undefined) return
    this.#plots.delete(name)
    // Wait for any work on the plot to notice the removal at its next yield.
    while (this.#making === name || this.#checking === name) await this.platform.yieldToEventLoop()
    await entry.handle?.close()
    await this.folder.remove(name)
  }

  async answer(
    questions: readonly PlotQuestion[],
    roots: readonly string[],
    timeoutMs = Infinity
  ): Promise<(ExternalAnswer | null)[]> {
    const requestId = ++this.#requestId
    const until = this.platform.now() + timeoutMs
    const answers: (ExternalAnswer | null)[] = []
    const asked = questions.map(question => ({
      question,
      key: `${cachedHex(question.challenge)}/${question.sampling.kind}/${roots.join()}/${question.countedRoots?.join()}`
    }))
    const cachedAnswer = ({ question, key }: (typeof asked)[number]): CachedAnswer | undefined => {
      const known = this.#answers.get(key)
      // A cached result that includes proofs of disk space (shares) also satisfies a request that
      // needs none.
      return known !== undefined && (question.difficulty === 0 || question.difficulty === known.difficulty)
        ? known
        : undefined
    }
    let unanswered = asked.filter(each => cachedAnswer(each) === undefined).length
    for (const each of asked) {
      const known = cachedAnswer(each)
      if (known !== undefined) {
        answers.push(known.answer)
        continue
      }
      // Split the remaining time evenly between the challenges. Otherwise the first could use it
      // all, and the second would never be ready in advance.
      const now = this.platform.now()
      const answer = await this.#ask(each.question, roots, requestId, now + (until - now) / unanswered--)
      if (requestId === this.#requestId && answer !== null)
        this.#answers.set(each.key, { answer, difficulty: each.question.difficulty })
      answers.push(answer)
    }
    return answers
  }

  async #ask(
    { challenge, difficulty, sampling, countedRoots = [] }: PlotQuestion,
    roots: readonly string[],
    requestId: number,
    until: number
  ): Promise<ExternalAnswer | null> {
    let best: { answer: PlotAnswer; from: PlotEntry } | null = null
    const scanners = await this.#chooseScanners()
    const isLate = (): boolean => this.platform.now() > until
    const shares: { root: Uint8Array; pages: number[] }[] = []
    const counts = ({ file }: PlotEntry): boolean => countedRoots.includes(toHex(file!.root!))
    for (const entry of this.#inOrder().sort((a, b) => Number(counts(b)) - Number(counts(a)))) {
      const file = entry.file!
      if (!roots.includes(toHex(file.root!))) continue
      const shouldStop: ShouldStop = async () => {
        await this.platform.yieldToEventLoop()
        return requestId !== this.#requestId || !this.#plots.has(entry.name)
      }
      // A plot that cannot be read must not stop the others from being scanned.
      try {
        const startedAt = this.platform.now()
        const answer = await file.answer(challenge, shouldStop, difficulty, sampling, scanners, isLate)
        if (answer !== null) {
          entry.answerMs = this.platform.now() - startedAt
          entry.scanned = answer.scanned
          entry.record.read(answer.scanned, entry.answerMs)
          shares.push({ root: answer.root, pages: answer.pages })
          if (
            best === null ||
            (counts(entry) === counts(best.from) && compareBytes(answer.score, best.answer.score) < 0)
          )
            best = { answer, from: entry }
          entry.errorMessage = null
        } else if (isLate()) entry.record.miss()
      } catch (error) {
        entry.errorMessage = describeError(error)
        entry.record.noteReadError()
      }
      if (requestId !== this.#requestId) return null
    }
    if (best !== null) best.from.record.proofs++
    // Return null only on a timeout. If the sampling skipped every plot, return an empty result
    // instead.
    return best === null && isLate() ? null : { proof: best?.answer ?? null, shares }
  }
}

/** Returns the number of leaves in a plot of this size, rounded down to a power of two. */
export const leavesFor = (bytes: number): number => 2 ** (31 - Math.clz32(bytes / HASH_BYTES))
