/** The state of the longest-chain workspace: the script, its runs, playback and the undo history. */
import type { SimApi } from '#shared/api'
import type { Connection } from '#shared/workers/client'
import { messageOf } from '#shared/text/errorMessage'
import { DEFAULT_PACE_MS } from '#shared/lab/lab'
import type { Cast, LabAction } from '#shared/lab/lab'
import { scriptWithCastNames } from '#shared/lab/labLink'
import { MAX_CHAIN_INTERVALS, chainHorizonMs } from '#shared/lab/longestChain'
import type { ChainTrace } from '#shared/lab/longestChain'
import type { SharedScript } from '#shared/lab/longestChainLink'
import type { StepBy } from '../playback.svelte.ts'
import { Playhead } from '../playhead.svelte.ts'
import { TimeScale } from '../timeScale.ts'
import { bothHorizonMs, simulateBoth, type BothRuns } from './bothRuns.ts'
import { simulateChain } from './chainRuns.ts'
import { chainMomentAt, stepTimes } from './chainStats.ts'

/**
 * The playback speed, in units of the compressed time scale per real second. Playback slows down
 * while blocks travel, and takes a little over a second per block.
 */
const PLAYBACK_UNITS_PER_SECOND = 150
/** The number of changes that can be undone. */
const MAX_UNDO_STEPS = 100

interface Runs {
  chain: ChainTrace
  both: BothRuns | null
  fingerprint: string
}

export class ChainLab extends Playhead {
  readonly connection: Connection<SimApi>
  readonly cast: Cast | null
  readonly withBft: boolean
  /** The newest script. While it is being simulated, `trace` still shows the previous one. */
  script = $state.raw<SharedScript>(null!)
  runs = $state.raw<Runs | null>(null)
  failure = $state<string | null>(null)
  isSimulating = $state(false)
  chosen = $state.raw<{ node: number } | { block: number } | null>(null)
  #undoStack = $state.raw<readonly SharedScript[]>([])
  #redoStack = $state.raw<readonly SharedScript[]>([])
  #shownScript: SharedScript | null = null
  /** Increases whenever a run starts, so that results from a superseded run are ignored. */
  #generation = 0

  readonly trace = $derived(this.runs?.chain ?? null)
  readonly moment = $derived(this.trace === null ? null : chainMomentAt(this.trace, this.at))
  readonly #scale = $derived.by(() => {
    const scale = new TimeScale(this.trace?.script.pace ?? DEFAULT_PACE_MS)
    for (const { sentAt, arriveAt } of this.trace?.messages ?? []) scale.addBusyPeriod(sentAt, arriveAt)
    return scale
  })

  /** @param withBft whether each script also runs under BFT */
  constructor(connection: Connection<SimApi>, cast: Cast | null, withBft: boolean) {
    super()
    this.connection = connection
    this.cast = cast
    this.withBft = withBft
    connection.onFailure(message => (this.failure = message))
  }

  get canUndo(): boolean {
    return this.#undoStack.length > 0
  }

  get canRedo(): boolean {
    return this.#redoStack.length > 0
  }

  /**
   * Simulates a script and shows it. If that fails, the previous run stays and `failure` says why.
   * @param at the time to show. If omitted, the playback position stays.
   * @returns false if the script could not be simulated
   */
  async open(script: SharedScript, at?: number): Promise<boolean> {
    const generation = ++this.#generation
    this.script = script
    this.isSimulating = true
    const runs = await this.#simulate(script, at ?? this.at).catch(messageOf)
    if (generation !== this.#generation) return true
    this.isSimulating = false
    if (typeof runs === 'string') {
      this.failure = runs
      this.script = this.#shownScript ?? script
      return false
    }
    this.#keepChoice(runs.chain)
    this.failure = null
    this.#shownScript = script
    this.runs = runs
    this.goTo(at ?? this.at)
    return true
  }

  /** Simulates to the script's own horizon, or beyond it if the time `at` lies later. */
  async #simulate(unnamed: SharedScript, at: number): Promise<Runs | string> {
    const { api } = this.connection
    const script = scriptWithCastNames({ script: unnamed, cast: this.cast })
    const horizon = this.withBft ? bothHorizonMs(script) : chainHorizonMs(script)
    const until = Math.min(Math.max(horizon, at), MAX_CHAIN_INTERVALS * (script.pace ?? DEFAULT_PACE_MS))
    const standard = await simulateChain(api, script)
    if (typeof standard === 'string') return standard
    const result = await (this.withBft ? simulateBoth(api, script, until) : simulateChain(api, script, until))
    if (typeof result === 'string') return result
    const trace = 'chain' in result ? result.chain : result
    const chain = { ...trace, names: trace.names.map((name, node) => this.cast?.names[node] || name) }
    return { chain, both: 'chain' in result ? { ...result, chain } : null, fingerprint: standard.digest }
  }

  /** A block's id can change with the script, so the chosen block is found again by its origin. */
  #keepChoice({ blocks, names }: ChainTrace): void {
    const { chosen, trace } = this
    if (chosen === null || trace === null) return
    if ('node' in chosen) {
      if (chosen.node >= names.length) this.chosen = null
      return
    }
    const { miner, minedAt } = trace.blocks[chosen.block]!
    const same = blocks.find(block => block.miner === miner && block.minedAt === minedAt)
    this.chosen = same === undefined ? null : { block: same.id }
  }

  /** Opens a script as a change that can be undone. */
  async change(script: SharedScript, at?: number): Promise<void> {
    const undoStack = this.#undoStack
    const redoStack = this.#redoStack
    this.#undoStack = [...undoStack, this.script].slice(-MAX_UNDO_STEPS)
    this.#redoStack = []
    if (!(await this.open(script, at))) [this.#undoStack, this.#redoStack] = [undoStack, redoStack]
  }

  async setFaults(acts: readonly LabAction[]): Promise<void> {
    await this.change({ ...this.script, acts })
  }

  async undo(): Promise<void> {
    const script = this.#undoStack.at(-1)
    if (script === undefined) return
    this.#undoStack = this.#undoStack.slice(0, -1)
    this.#redoStack = [...this.#redoStack, this.script]
    await this.open(script)
  }

  async redo(): Promise<void> {
    const script = this.#redoStack.at(-1)
    if (script === undefined) return
    this.#redoStack = this.#redoStack.slice(0, -1)
    this.#undoStack = [...this.#undoStack, this.script]
    await this.open(script)
  }

  protected get end(): number | null {
    return this.trace?.until ?? null
  }

  /** Plays on, and pauses at the end. Playing from the end starts again from the beginning. */
  advance(ms: number): void {
    if (this.trace === null) return
    const from = this.at === this.trace.until ? 0 : this.at
    const position = this.#scale.position(from) + (ms * PLAYBACK_UNITS_PER_SECOND) / 1000
    this.goTo(Math.max(from + 1, this.#scale.time(position)))
    if (this.at === this.trace.until) this.isPlaying = false
  }

  step(by: StepBy, forward: boolean): void {
    if (this.runs === null) return
    this.isPlaying = false
    const { chain, both } = this.runs
    const times = [...stepTimes(chain, by), ...(both?.bft.finalBlocks.map(({ finalAt }) => finalAt) ?? [])].sort(
      (a, b) => a - b
    )
    this.goTo(forward ? (times.find(at => at > this.at) ?? chain.until) : (times.findLast(at => at < this.at) ?? 0))
  }

  close(): void {
    this.#generation++
    this.isPlaying = false
    this.connection.close()
  }
}
