/**
 * Generates, checks and scans one agent's plots in a dedicated thread. Work is done in steps of
 * about 0.1 s, so that challenges are answered promptly.
 */
import type { PlotView } from '../../bridge/space'
import { compareBytes, equalBytes, hexOf, toHex } from '../../core/bytes'
import { HASH_BYTES, taggedHash } from '../../core/crypto/hash'
import { GenerationMap } from '../../core/crypto/generationMap'
import type { OutsideAnswer } from '../../core/families/spacetime/proofBook'
import type { Sampling } from '../../core/families/spacetime/sampling'
import { plotPages } from '../../core/pages/pages'
import { lookFast } from '../../core/pages/fastScan'
import type { Looked } from '../../core/pages/scan'
import { assert } from '../../core/result'
import { PlotError } from './plotDisk'
import type { PlotDisk, PlotFolder } from './plotDisk'
import { PlotFile, READ_LEAVES } from './plotFile'
import { byPromise, PlotRecord } from './plotRecord'
import type { Halt, Looker, PageMaker, PlotAnswer, PlotPlan } from './plotFile'
import { PAGE_PARTS } from '../../core/space'

/**
 * The plot thread's view of one file, which is `PlotView` without the fields that come from the
 * chain. `root` is in hex, and null until the plot is complete.
 */
export type KeptPlot = Omit<PlotView, 'registeredAt' | 'countsFrom' | 'wins' | 'record'> & { root: string | null }

/**
 * A challenge to answer. `difficulty` is the share difficulty, or 0 if no shares are needed.
 * `sampling` sets how much of each plot is read.
 */
export interface PlotQuestion {
  challenge: Uint8Array
  difficulty: number
  sampling: Sampling
}

/** The interface of the plot thread. All arguments and results are copied between threads. */
export interface PlotThread {
  /** Loads the plots in this agent's folder and resumes any interrupted plotting. */
  open(owner: Uint8Array): Promise<PlotFolder['place']>
  plots(): Promise<KeptPlot[]>
  /** Starts or resumes generating a plot. */
  make(seed: Uint8Array, leaves: number): Promise<void>
  pause(): Promise<void>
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
  look(...wanted: Parameters<typeof lookFast>): Promise<Looked>
  /**
   * Verifies a whole plot and regenerates any damaged parts.
   * @returns the number of damaged parts
   */
  check(name: string): Promise<number>
  /**
   * Benchmarks the GPU against this thread on the first call.
   * @returns the speed-up, as in `SpaceView.cardTimes`
   */
  tryCard(): Promise<number | null>
  /** Returns the result of the GPU benchmark without running it. */
  cardTimes(): Promise<number | null>
  remove(name: string): Promise<void>
  /**
   * Answers each challenge from all complete plots with the given roots, in hex. A new call cancels
   * the previous one, whose remaining answers are null.
   * @param timeoutMs the time limit for all challenges and plots together. When it expires, the
   *   best result so far is the answer.
   */
  answer(questions: readonly PlotQuestion[], roots: readonly string[], patienceMs?: number): Promise<(OutsideAnswer | null)[]>
}

/** The platform services that the plot thread needs. */
export interface PlotPlatform {
  /** Opens an agent's plot folder. */
  folderOf: (owner: Uint8Array) => Promise<PlotFolder>
  /** Lets the thread handle pending messages. */
  breathe: () => Promise<void>
  /** Reads a monotonic clock, in ms. */
  now: () => number
  /** Starts another plot thread. */
  another: () => Helper
  /** Returns a page generator that runs on the GPU, or null if there is no suitable GPU. */
  card: () => Promise<PageMaker | null>
  /** Returns a leaf scanner that runs on the GPU, or null if there is no suitable GPU. */
  cardLooker: () => Promise<Looker | null>
}

/** A thread that generates pages or scans leaves for the plot thread. */
export interface Helper {
  thread: Pick<PlotThread, 'pages' | 'look'>
  end(): void
}

interface Kept {
  name: string
  disk: PlotDisk | null
  file: PlotFile | null
  /** True if the GPU generates some of the plot's parts. */
  onCard: boolean
  partMs: number | null
  /** The duration of the last answer. `scanned` is the number of leaves it covered. */
  answerMs: number | null
  looked: number
  trouble: string | null
  record: PlotRecord
}

interface Known {
  answer: OutsideAnswer
  difficulty: number
}

/**
 * The number of pages generated to measure this machine's time per page, which takes a few
 * milliseconds.
 */
const SAMPLE_PAGES = 64
/**
 * Helper threads or the GPU do the scanning once the complete plots total this many bytes. One
 * thread needs about 0.2 s for that much.
 */
const MANY_BYTES = 1 << 28
/** The share difficulty of the GPU benchmark, low enough that some leaves qualify as shares. */
const TRIAL_DIFFICULTY = PAGE_PARTS * 1024
/**
 * The number of challenges whose answers are cached. A block's challenge is asked again when its
 * parent is replaced.
 */
const KEPT_ANSWERS = 64

const isSame = (a: Looked, b: Looked): boolean => a.best?.index === b.best?.index && a.shares.join() === b.shares.join()

const plotName = ({ owner, seed, leaves }: PlotPlan): string => `${toHex(taggedHash('plot-name', owner, seed)).slice(0, 16)}-${leaves}.plot`

const sentenceOf = (error: unknown): string => (error instanceof PlotError ? error.message : `Disk access failed: ${String(error)}`)

export class PlotService implements PlotThread {
  #owner = new Uint8Array(0)
  readonly #plots = new Map<string, Kept>()
  /** The names of the plot being generated and the plot being checked. */
  #making: string | null = null
  #checking: string | null = null
  #paused = false
  #threads = 1
  #round = 0
  readonly #answers = new GenerationMap<string, Known>(KEPT_ANSWERS)

  #folder: PlotFolder | null = null

  /** @param parallelScanBytes overridden only by tests */
  constructor(
    readonly platform: PlotPlatform,
    readonly manyBytes = MANY_BYTES
  ) {}

  get folder(): PlotFolder {
    assert(this.#folder !== null, 'PlotService.open must be called first')
    return this.#folder
  }

  async open(owner: Uint8Array): Promise<PlotFolder['place']> {
    this.#owner = new Uint8Array(owner)
    this.#folder = await this.platform.folderOf(this.#owner)
    for (const name of await this.folder.names()) if (name.endsWith('.plot')) await this.#take(name, disk => this.#openOwn(disk))
    void this.#work()
    return this.folder.place
  }

  /**
   * Opens a plot and checks its owner, because a user may have copied another agent's plot into the
   * folder.
   */
  async #openOwn(disk: PlotDisk): Promise<PlotFile> {
    const file = await PlotFile.open(disk)
    if (equalBytes(file.plan.owner, this.#owner)) return file
    throw new PlotError('no-plot', 'This plot belongs to a different key and can only be used with that key.')
  }

  async #take(name: string, read: (disk: PlotDisk) => Promise<PlotFile>): Promise<Kept> {
    const kept: Kept = { name, disk: null, file: null, onCard: false, partMs: null, answerMs: null, looked: 0, trouble: null, record: new PlotRecord() }
    this.#plots.set(name, kept)
    try {
      kept.disk = await this.folder.open(name)
      kept.file = await read(kept.disk)
    } catch (error) {
      kept.trouble = sentenceOf(error)
    }
    return kept
  }

  async plots(): Promise<KeptPlot[]> {
    const order = this.#inOrder()
    return [...this.#plots.values()].map(kept => this.#view(kept, order.indexOf(kept) + 1 || null))
  }

  /** Returns the complete plots in reading order. */
  #inOrder(): Kept[] {
    return byPromise([...this.#plots.values()].filter(({ file }) => file !== null && file.root !== null))
  }

  #view(kept: Kept, rank: number | null): KeptPlot {
    const { name, file, trouble, record } = kept
    const times = { onCard: false, leftMs: null, answerMs: null, computeMs: null, ...record.figures, rank }
    if (file === null) return { name, state: 'unreadable', seed: null, leaves: 0, bytes: 0, made: 0, parts: 0, root: null, mended: 0, trouble, ...times }
    const { plan, bytes, made, parts, mended, root } = file
    const state = this.#stateOf(kept)
    return {
      ...{ name, state, seed: toHex(plan.seed), leaves: plan.leaves, bytes, made, parts, mended, trouble },
      leftMs: state !== 'making' || kept.partMs === null ? null : kept.partMs * (parts - made),
      onCard: kept.onCard,
      answerMs: kept.answerMs,
      computeMs: kept.answerMs === null ? null : kept.looked * this.#pageMs(plan),
      ...record.figures,
      rank,
      root: root === null ? null : toHex(root)
    }
  }

  #stateOf({ name, file }: Kept): KeptPlot['state'] {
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
    const began = this.platform.now()
    plotPages(owner, seed, 0, SAMPLE_PAGES)
    return (this.#knownPageMs = (this.platform.now() - began) / SAMPLE_PAGES)
  }

  async make(seed: Uint8Array, leaves: number): Promise<void> {
    const plan = { owner: this.#owner, seed: new Uint8Array(seed), leaves }
    const name = plotName(plan)
    this.#paused = false
    const known = this.#plots.get(name)
    if (known === undefined || known.file === null) {
      const { trouble } = await this.#take(name, disk => PlotFile.begin(disk, plan))
      if (trouble !== null) {
        // The plot could not be started, so remove its file.
        await this.remove(name).catch(() => undefined)
        throw new PlotError('storage-denied', trouble)
      }
    } else known.trouble = null
    void this.#work()
  }

  async pause(): Promise<void> {
    this.#paused = true
  }

  async free(): Promise<number> {
    const needed = [...this.#plots.values()].reduce((sum, { file }) => sum + (file === null ? 0 : file.bytes * (1 - file.made / file.parts)), 0)
    return (await this.folder.free()) - needed
  }

  async useThreads(count: number): Promise<void> {
    this.#threads = count
    for (const helper of this.#lookers.splice(0)) helper.end()
  }

  async look(...wanted: Parameters<typeof lookFast>): Promise<Looked> {
    return lookFast(...wanted)
  }

  /** Helper threads for scanning. They stay alive because every block brings a new challenge. */
  readonly #lookers: Helper[] = []

  /**
   * Chooses where leaves are scanned. Small plots use this thread. Large plots use the GPU if it is
   * faster, and otherwise the configured number of threads.
   */
  async #whoLooks(): Promise<Looker[]> {
    const bytes = [...this.#plots.values()].reduce((sum, { file }) => sum + (file?.root == null ? 0 : file.bytes), 0)
    if (bytes < this.manyBytes) return [lookFast]
    // Two scanners let one chunk be read from disk while the GPU scans another.
    if (((await this.tryCard()) ?? 0) > 1) return [this.#onCard, this.#onCard]
    if (this.#threads < 2) return [lookFast]
    while (this.#lookers.length < this.#threads) this.#lookers.push(this.platform.another())
    return this.#lookers.map(
      ({ thread }): Looker =>
        async (...wanted) =>
          thread.look(...wanted).catch(() => lookFast(...wanted))
    )
  }

  #card: { look: Looker; times: number } | null = null
  #tried: Promise<void> | null = null

  async cardTimes(): Promise<number | null> {
    return this.#card?.times ?? null
  }

  async tryCard(): Promise<number | null> {
    await (this.#tried ??= this.#try())
    return this.cardTimes()
  }

  async #try(): Promise<void> {
    const look = await this.platform.cardLooker().catch(() => null)
    if (look === null) return
    // Benchmark with as many leaves as one read returns.
    const leaves = new Uint8Array(Uint32Array.from({ length: (READ_LEAVES * HASH_BYTES) / 4 }, (_, i) => i).buffer)
    const timed = async (by: Looker): Promise<{ found: Looked | null; ms: number }> => {
      // The first run is a warm-up.
      await by(this.#owner, leaves, null, TRIAL_DIFFICULTY)
      const began = this.platform.now()
      const found = await by(this.#owner, leaves, null, TRIAL_DIFFICULTY)
      return { found, ms: this.platform.now() - began }
    }
    const own = await timed(lookFast)
    const { found, ms } = await timed(look).catch(() => ({ found: null, ms: 0 }))
    this.#card = { look, times: found !== null && isSame(found, own.found!) ? own.ms / Math.max(ms, 1e-3) : 0 }
  }

  /**
   * Scans on the GPU, falling back to the CPU. A GPU that has failed or given different scores is
   * not used again.
   */
  readonly #onCard: Looker = async (...wanted) => {
    try {
      if (this.#card !== null && this.#card.times > 0) return await this.#card.look(...wanted)
    } catch {
      this.#card!.times = 0
    }
    return lookFast(...wanted)
  }

  async pages(owner: Uint8Array, seed: Uint8Array, first: number, count: number): Promise<Uint8Array> {
    return plotPages(owner, seed, first, count)
  }

  /**
   * Starts the helpers for generating a plot. With one thread configured there are none. Otherwise
   * they do the generating, which leaves this thread free to write and to answer challenges.
   */
  #helpers(): Helper[] {
    return this.#threads < 2 ? [] : Array.from({ length: this.#threads }, this.platform.another)
  }

  /**
   * Wraps a GPU generator so that it is abandoned after the first call that is slower than this
   * thread. Some machines only emulate a GPU.
   */
  #whileFast(card: PageMaker): PageMaker {
    let isSlow = false
    return async (...wanted) => {
      if (isSlow) return plotPages(...wanted)
      const [owner, seed, , count] = wanted
      const began = this.platform.now()
      const pages = await card(...wanted)
      isSlow = this.platform.now() - began > count * this.#pageMs({ owner, seed })
      return pages
    }
  }

  /**
   * Generates the unfinished plots one after another. A plot that fails, for example on a full
   * disk, waits until the user retries it.
   */
  async #work(): Promise<void> {
    if (this.#making !== null) return
    const next = [...this.#plots.values()].find(({ file, trouble }) => trouble === null && file?.root === null)
    if (next === undefined || this.#paused) return
    this.#making = next.name
    const card = await this.platform.card().catch(() => null)
    const helpers = this.#helpers()
    next.onCard = card !== null
    const began = this.platform.now()
    const before = next.file!.made
    try {
      const processors = helpers.length === 0 ? [plotPages] : helpers.map(({ thread }): PageMaker => thread.pages)
      const makers = [...(card === null ? [] : [this.#whileFast(card)]), ...processors].map((make): PageMaker => async (...wanted) => {
        try {
          return await make(...wanted)
        } catch {
          // The GPU was lost or a helper thread failed to start, so generate the pages here.
          if (!processors.includes(make)) next.onCard = false
          return plotPages(...wanted)
        }
      })
      await next.file!.make(async () => {
        const made = next.file!.made - before
        if (made > 0) next.partMs = (this.platform.now() - began) / made
        await this.platform.breathe()
        return this.#paused || !this.#plots.has(next.name)
      }, makers)
    } catch (error) {
      next.trouble = sentenceOf(error)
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
      return (await file.check(this.#unlessGone(name))) ?? 0
    } finally {
      this.#checking = null
    }
  }

  #unlessGone(name: string): Halt {
    return async () => {
      await this.platform.breathe()
      return !this.#plots.has(name)
    }
  }

  async remove(name: string): Promise<void> {
    const kept = this.#plots.get(name)
    if (kept === undefined) return
    this.#plots.delete(name)
    // Wait for any work on the plot to notice the removal at its next yield.
    while (this.#making === name || this.#checking === name) await this.platform.breathe()
    await kept.disk?.close()
    await this.folder.remove(name)
  }

  async answer(questions: readonly PlotQuestion[], roots: readonly string[], patienceMs = Infinity): Promise<(OutsideAnswer | null)[]> {
    const round = ++this.#round
    const until = this.platform.now() + patienceMs
    const answers: (OutsideAnswer | null)[] = []
    const asked = questions.map(question => ({ question, key: `${hexOf(question.challenge)}/${question.sampling.kind}/${roots.join()}` }))
    const knows = ({ question, key }: (typeof asked)[number]): Known | undefined => {
      const known = this.#answers.get(key)
      // A cached answer with shares also serves a challenge that needs no shares.
      return known !== undefined && (question.difficulty === 0 || question.difficulty === known.difficulty) ? known : undefined
    }
    let open = asked.filter(each => knows(each) === undefined).length
    for (const each of asked) {
      const known = knows(each)
      if (known !== undefined) {
        answers.push(known.answer)
        continue
      }
      // Split the remaining time evenly. If the first challenge could use it all, the second would
      // never be answered in advance.
      const now = this.platform.now()
      const answer = await this.#ask(each.question, roots, round, now + (until - now) / open--)
      if (round === this.#round && answer !== null) this.#answers.set(each.key, { answer, difficulty: each.question.difficulty })
      answers.push(answer)
    }
    return answers
  }

  async #ask({ challenge, difficulty, sampling }: PlotQuestion, roots: readonly string[], round: number, until: number): Promise<OutsideAnswer | null> {
    let best: { answer: PlotAnswer; from: Kept } | null = null
    const lookers = await this.#whoLooks()
    const isLate = (): boolean => this.platform.now() > until
    const shares: { root: Uint8Array; pages: number[] }[] = []
    for (const kept of this.#inOrder()) {
      const file = kept.file!
      if (!roots.includes(toHex(file.root!))) continue
      const halt: Halt = async () => {
        await this.platform.breathe()
        return round !== this.#round || !this.#plots.has(kept.name)
      }
      // A plot that cannot be read must not stop the others from answering.
      try {
        const began = this.platform.now()
        const answer = await file.answer(challenge, halt, difficulty, sampling, lookers, isLate)
        if (answer !== null) {
          kept.answerMs = this.platform.now() - began
          kept.looked = answer.looked
          kept.record.read(answer.looked, kept.answerMs)
          shares.push({ root: answer.root, pages: answer.pages })
          if (best === null || compareBytes(answer.score, best.answer.score) < 0) best = { answer, from: kept }
          kept.trouble = null
        } else if (isLate()) kept.record.miss()
      } catch (error) {
        kept.trouble = sentenceOf(error)
        kept.record.refuse()
      }
      if (round !== this.#round) return null
    }
    if (best !== null) best.from.record.proofs++
    // Return null only on a timeout. If the sampling skipped every plot, the answer is empty but on
    // time.
    return best === null && isLate() ? null : { proof: best?.answer ?? null, shares }
  }
}

/** Returns the number of leaves in a plot of this size, rounded down to a power of two. */
export const leavesFor = (bytes: number): number => 2 ** (31 - Math.clz32(bytes / HASH_BYTES))
