/**
 * Finds proofs of disk space in a node's plots. Each random challenge is known two blocks ahead and
 * is sent to the plot thread immediately. The miner passes the resulting proofs to the node and
 * registers completed plots on the chain. The node never waits for the miner.
 */
import { equalBytes, fromHex, cachedHex, toHex } from '#core/encoding/bytes'
import { decodeTrusted } from '#core/encoding/codec'
import type { BlockEntry } from '#core/chain/blockTree'
import { decodeSpaceClaim } from '#core/families/spacetime/claim'
import type { ExternalAnswer } from '#core/families/spacetime/proofCache'
import { countedPlotsOf, SpaceParameters, windowSlots } from '#core/families/spacetime/rules'
import { MAX_PLOTS_PER_OWNER, PLOT_BYTES } from '#core/limits'
import type { Result } from '#core/result'
import type { Plot } from '#core/schema'
import { TX_PLOT } from '#core/transactions/dispatcher'
import { ledgerOf } from '#core/state/provedSpace'
import type { WorldState } from '#core/state/worldState'
import { AUTO_PLOT_LEAVES, plotSeedAt } from '#agent/plotting'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { PlotView, ScanName, SpaceView, SpaceCommand } from '#shared/space'
import type { Intent } from '../../base/messages.ts'
import type { NodeCore } from '../../full/nodeCore.ts'
import { usesProofOfSpace } from '../../production/maintainMembership.ts'
import { leavesFor } from './plotService.ts'
import { samplingOf, SCAN_MODES } from '../../plots/sampling.ts'
import type { PlotFileView, PlotQuestion, PlotThread } from './plotService.ts'
import { describePlotStats } from '../../plots/plotRecord.ts'
import { spaceStandingOf } from '../../plots/spaceStanding.ts'
import { PAGE_FUNCTION } from '#core/plots/leafFunctions'
import { challengeOf } from '#core/plots/challenge'

/**
 * The number of heights between attempts to register a plot. The wait gives the previous attempt
 * time to become final.
 */
const REGISTER_RETRY_HEIGHTS = 8

const sizesUpTo = (maxBytes: number): number[] =>
  Array.from({ length: 32 - Math.clz32(maxBytes / PLOT_BYTES.min) }, (_, power) => PLOT_BYTES.min * 2 ** power)
const inMiB = (bytes: number): number => Math.floor(bytes / PLOT_BYTES.min)
/**
 * The number of recent heights for which the UI shows this agent's best proof. This many fit on one
 * line on a phone.
 */
const MAX_BEST_HEIGHTS = 32
/**
 * The fraction of a block interval that may be spent searching plots for a proof. The search must
 * end before the next proof-of-space challenge.
 */
const READ_TIME_FRACTION = 0.8
/** The miner's initial counts of challenges received, challenges answered and late answers. */
const ZERO_COUNTS = { challenges: 0, answers: 0, late: 0 }

export interface MinerHost {
  readonly core: NodeCore
  /** Returns the room's time in ms. */
  now(): number
  submit(intent: Intent): Promise<Result<{ id: string }>>
  found(challenge: Uint8Array, answer: ExternalAnswer): void
  /** Increments one of the node's metrics. */
  count(what: keyof typeof ZERO_COUNTS): void
  log(text: string): void
}

/** The errors of the storage and the plot thread already carry a message for the user. */
export const plotFailure = (error: unknown): ApiFailure => ({
  ok: false,
  code: 'plot-refused',
  message: (error as Error).message
})

export class Miner {
  readonly host: MinerHost
  readonly thread: PlotThread
  readonly cores: number
  /** The largest plot size that the storage supports, in bytes. */
  readonly maxPlotBytes: number
  #lastChallengeKey = ''
  #lastFailure: string | null = null
  #plots: readonly PlotFileView[] = []
  readonly #registerAttempts = new Map<string, number>()
  readonly #counts = { ...ZERO_COUNTS }

  #location: SpaceView['place'] = 'memory'
  #threads: number
  /**
   * The user's time limit for searching the plots for a proof. The limit derived from the block
   * interval is usually shorter.
   */
  #answerTimeoutMs = 60_000
  #scan: ScanName = 'whole'
  #gpuSpeedup: number | null = null
  /**
   * The rarity of this agent's best proof at each recent height. A value of N means that one plot
   * entry in N scores that well.
   */
  readonly #best = new Map<number, number>()
  /**
   * The number of final blocks produced with each plot, by plot root. `#countedTo` is the last
   * height counted.
   */
  readonly #wins = new Map<string, number>()
  #countedTo: number | null = null

  constructor(host: MinerHost, thread: PlotThread, cores: number, maxPlotBytes: number = PLOT_BYTES.max) {
    this.host = host
    this.thread = thread
    this.cores = cores
    this.maxPlotBytes = maxPlotBytes
    // Leave half of the cores for the node and the user.
    this.#threads = Math.max(1, Math.floor(cores / 2))
  }

  async open(): Promise<void> {
    await this.thread.useThreads(this.#threads)
    this.#location = await this.thread.open(this.host.core.publicKey)
    await this.#refresh()
  }

  async #refresh(): Promise<void> {
    this.#plots = await this.thread.plots()
    this.#gpuSpeedup = await this.thread.gpuSpeedup()
    this.#register()
  }

  get #state(): WorldState | null {
    return this.host.core.head().state
  }

  /** Returns this agent's registered plots that have a local file, by root. */
  #registered(state: WorldState): Map<string, Plot> {
    const files = new Set(this.#plots.map(({ root }) => root))
    const own = state
      .plots()
      .filter(({ owner, root }) => equalBytes(owner, this.host.core.publicKey) && files.has(toHex(root)))
    return new Map(own.map(plot => [toHex(plot.root), plot]))
  }

  /**
   * Returns the leaf count of each registered plot that has no local file. The small plot that a
   * node registers automatically is excluded, because it lives in memory.
   */
  #missing(state: WorldState | null): number[] {
    const files = new Set(this.#plots.map(({ root }) => root))
    const own = (state?.plots() ?? []).filter(({ owner }) => equalBytes(owner, this.host.core.publicKey))
    return own
      .filter(({ leaves, root }) => leaves > AUTO_PLOT_LEAVES && !files.has(toHex(root)))
      .map(({ leaves }) => leaves)
  }

  /**
   * Sends any new challenge to the plot thread. Call this after every input, since each new block
   * brings a new challenge.
   */
  tick(): void {
    const state = this.#state
    if (state === null || this.#plots.length === 0) return
    const { config, chain, height } = state
    const family = this.host.core.rules.familyOf(state)
    // If no block arrives, a height gets a new challenge after each window of about one block
    // interval. Look one slot ahead, so that the plot thread gets each challenge before it takes
    // effect.
    const waited = this.host.now() + config.slotMs - family.dueAt(state)
    const window = Math.max(0, Math.floor(waited / (windowSlots(config) * config.slotMs)))
    const key = `${cachedHex(chain.seed)}/${window}`
    if (key === this.#lastChallengeKey) return
    this.#lastChallengeKey = key
    this.#countWins()
    if (this.#plots.some(({ state }) => state !== 'whole')) this.#inBackground(this.#refresh())
    else this.#register()
    if (!usesProofOfSpace(this.host.core)) return
    // Two challenges are known: one for the next block and one for the block after it. Both are
    // used to compete for proposing, in the family where the best proof wins. The second also
    // yields the shares that prove how much disk space this agent has.
    const { genesis, publicKey } = this.host.core
    const sampling = samplingOf(this.#scan, state.plots(), publicKey)
    const counted = family.name === 'spacetime' ? countedPlotsOf(state, genesis.heartbeatTtl, publicKey) : []
    const countedRoots = counted.map(({ root }) => toHex(root))
    const next = {
      challenge: challengeOf(chain.previousSeed, height + 1, window),
      difficulty: 0,
      sampling,
      countedRoots
    }
    const after = {
      challenge: challengeOf(chain.seed, height + 2, 0),
      difficulty: state.features.shares ? ledgerOf(state).difficulty : 0,
      sampling,
      countedRoots
    }
    const answering = this.#answerChallenges(
      family.name === 'spacetime' ? [next, after] : [after],
      height + 1,
      [...this.#registered(state).keys()],
      Math.min(this.#answerTimeoutMs, READ_TIME_FRACTION * config.blockIntervalMs)
    )
    this.#inBackground(answering)
  }

  /** Logs a failure of work that nobody awaits. A failure that repeats at every block is logged once. */
  #inBackground(work: Promise<void>): void {
    work.catch((error: unknown) => {
      const { message } = error as Error
      if (message !== this.#lastFailure) this.host.log(`The plots cannot be used. ${message}`)
      this.#lastFailure = message
    })
  }

  #countWins(): void {
    const { tree, publicKey } = this.host.core
    const { height } = tree.final
    let block: BlockEntry | undefined = tree.final
    for (; block !== undefined && block.height > (this.#countedTo ?? height); block = tree.get(block.parent)) {
      const claim = equalBytes(block.header.proposer, publicKey) ? decodeSpaceClaim(block.header.claim) : null
      if (claim === null) continue
      const root = toHex(tree.final.state!.plotAt(claim.plot).root)
      this.#wins.set(root, (this.#wins.get(root) ?? 0) + 1)
    }
    this.#countedTo = height
  }

  /** @param height the height of the block to be proposed */
  async #answerChallenges(
    questions: readonly PlotQuestion[],
    height: number,
    roots: readonly string[],
    timeoutMs: number
  ): Promise<void> {
    if (roots.length === 0) return
    this.#count('challenges')
    const answers = await this.thread.answer(questions, roots, timeoutMs)
    for (const [i, answer] of answers.entries()) if (answer !== null) this.host.found(questions[i]!.challenge, answer)
    if (answers[0] === null) this.#count('late')
    else this.#count('answers')
    const score = answers[0]?.proof?.score
    if (score !== undefined) this.#noteBest(height, score)
  }

  #noteBest(height: number, score: Uint8Array): void {
    const first = new DataView(score.buffer, score.byteOffset).getUint32(0)
    this.#best.set(height, Math.max(this.#best.get(height) ?? 0, Math.round(2 ** 32 / (first + 1))))
    for (const oldest of this.#best.keys()) if (this.#best.size > MAX_BEST_HEIGHTS) this.#best.delete(oldest)
  }

  #count(what: keyof typeof ZERO_COUNTS): void {
    this.#counts[what]++
    this.host.count(what)
  }

  /**
   * Registers the next completed plot that is not registered on the chain. This includes a plot
   * whose registration has expired.
   */
  #register(): void {
    const state = this.#state
    const { core } = this.host
    if (
      state === null ||
      !state.features.pagedPlots ||
      core.agent(core.publicKey) === null ||
      core.mempool.of(core.publicKey).some(({ kind }) => kind === TX_PLOT)
    )
      return
    const known = this.#registered(state)
    const next = this.#plots.find(
      ({ root }) =>
        root !== null &&
        !known.has(root) &&
        (this.#registerAttempts.get(root) ?? -REGISTER_RETRY_HEIGHTS) + REGISTER_RETRY_HEIGHTS <= state.height
    )
    if (next === undefined) return
    this.#registerAttempts.set(next.root!, state.height)
    const registering = this.host
      .submit({
        kind: 'plot',
        seed: fromHex(next.seed!)!,
        leaves: next.leaves,
        leafFunction: PAGE_FUNCTION,
        root: fromHex(next.root!)!
      })
      .then(result =>
        this.host.log(
          result.ok ? `Registering a plot with ${next.leaves} leaves.` : `Could not register the plot: ${result.detail}`
        )
      )
    this.#inBackground(registering)
  }

  // ----------------------------------------------------------------------------------- public API

  async runCommand(command: SpaceCommand | null): Promise<ApiResult<SpaceView>> {
    try {
      const failure = command === null ? null : await this.#execute(command)
      if (failure !== null) return failure
      await this.#refresh()
    } catch (error) {
      return plotFailure(error)
    }
    return { ok: true, value: this.#view() }
  }

  async #execute(command: SpaceCommand): Promise<ApiFailure | null> {
    switch (command.kind) {
      case 'make':
        return this.#make(command.bytes)
      case 'threads':
        if (!Number.isInteger(command.count) || command.count < 1 || command.count > this.cores)
          return {
            ok: false,
            code: 'bad-threads',
            message: `The number of processors for plotting must be a whole number from 1 to ${this.cores}.`
          }
        this.#threads = command.count
        await this.thread.useThreads(command.count)
        return null
      case 'patience':
        this.#answerTimeoutMs = command.answerMs
        return null
      case 'scan':
        if (!SCAN_MODES.includes(command.how))
          return { ok: false, code: 'bad-scan', message: `The scan mode must be one of: ${SCAN_MODES.join(', ')}.` }
        this.#scan = command.how
        return null
      case 'card':
        await this.thread.measureGpu()
        return null
      case 'pause':
        await this.thread.pause()
        return null
      case 'resume': {
        const plot = this.#plots.find(({ name }) => name === command.plot)
        if (plot?.seed != null) await this.thread.make(fromHex(plot.seed)!, plot.leaves)
        return null
      }
      case 'check':
        await this.thread.check(command.plot)
        return null
      case 'remove':
        await this.thread.remove(command.plot)
        return null
    }
  }

  /** The largest allowed plot size, which also depends on the room's rules. */
  get #maxBytes(): number {
    return this.#state?.features.largePlots === true ? this.maxPlotBytes : Math.min(this.maxPlotBytes, PLOT_BYTES.max)
  }

  /**
   * Creates plots for `bytes` of space. A request above the size limit is split into several plots
   * of the maximum size.
   */
  async #make(bytes: number): Promise<ApiFailure | null> {
    const maxBytes = this.#maxBytes
    if (!(bytes >= PLOT_BYTES.min && bytes < Infinity))
      return { ok: false, code: 'bad-plot', message: 'A plot must be at least 1 MiB.' }
    const size = Math.min(bytes, maxBytes)
    const count = Math.floor(bytes / size)
    const freeSlots = MAX_PLOTS_PER_OWNER - 1 - this.#plots.length
    if (count > freeSlots)
      return {
        ok: false,
        code: 'too-many-plots',
        message: `An agent can register ${MAX_PLOTS_PER_OWNER} plots of up to ${inMiB(maxBytes)} MiB each, and you can add ${freeSlots} more. Choose a smaller size, or remove a plot first.`
      }
    const free = await this.thread.free()
    if (free < count * size)
      return {
        ok: false,
        code: 'storage-full',
        message: `This needs ${inMiB(count * size)} MiB, but the disk has only ${Math.max(0, inMiB(free))} MiB free. Choose a smaller size, or free some space first.`
      }
    const leaves = leavesFor(size)
    for (let i = 0; i < count; i++) {
      await this.thread.make(this.#seedFor(leaves), leaves)
      this.#plots = await this.thread.plots()
    }
    return null
  }

  /**
   * Chooses the seed for a new plot. If a registered plot of this size has lost its file, its seed
   * is reused so that the registration counts again. Otherwise a new seed is chosen, because a room
   * accepts each of an agent's seeds only once.
   */
  #seedFor(leaves: number): Uint8Array {
    const files = new Set(this.#plots.map(({ seed }) => seed))
    const own = (this.#state?.plots() ?? []).filter(({ owner }) => equalBytes(owner, this.host.core.publicKey))
    const missing = own.find(plot => plot.leaves === leaves && !files.has(toHex(plot.seed)))
    if (missing !== undefined) return missing.seed
    const taken = new Set([...files, ...own.map(({ seed }) => toHex(seed))])
    // Seed 0 belongs to the small plot that a node registers automatically.
    let number = 1
    while (taken.has(toHex(plotSeedAt(number)))) number++
    return plotSeedAt(number)
  }

  #view(): SpaceView {
    const state = this.#state
    const known = state === null ? new Map<string, Plot>() : this.#registered(state)
    const standing = spaceStandingOf(this.host.core)
    const { maturity } = standing.counts ? decodeTrusted(SpaceParameters, state!.config.parameters) : { maturity: null }
    const plots = this.#plots.map(({ root, ...plot }): PlotView => {
      const registeredAt = known.get(root ?? '')?.registeredAt ?? null
      const stats = { ...plot, wins: this.#wins.get(root ?? '') ?? 0 }
      return {
        ...stats,
        record: describePlotStats(stats, this.#plots.length > 1),
        registeredAt,
        countsFrom: registeredAt === null || maturity === null ? null : registeredAt + maturity
      }
    })
    return {
      place: this.#location,
      plots,
      missing: this.#missing(state),
      sizes: sizesUpTo(this.#maxBytes),
      scan: this.#scan,
      cardTimes: this.#gpuSpeedup,
      threads: this.#threads,
      cores: this.cores,
      ...standing,
      ...this.#counts,
      best: [...this.#best].map(([at, oneIn]) => ({ height: at, oneIn }))
    }
  }
}

/** Returns the view for an agent that has no plot files. */
export const emptySpaceView = (core: NodeCore): SpaceView => ({
  place: 'disk',
  plots: [],
  missing: [],
  sizes: sizesUpTo(PLOT_BYTES.max),
  scan: 'whole',
  cardTimes: null,
  threads: 1,
  cores: 1,
  ...spaceStandingOf(core),
  ...ZERO_COUNTS,
  best: []
})
