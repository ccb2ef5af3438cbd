/** Starts the proof-of-space miner and its thread when they are first needed, and stops them. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { SpaceCommand, SpaceView } from '#shared/space'
import { Miner, emptySpaceView, plotFailure } from './miner.ts'
import type { MinerHost } from './miner.ts'
import type { PlotThread } from './plotService.ts'

const NO_PLOTS: ApiFailure = {
  ok: false,
  code: 'no-plots',
  message: 'This node has no storage for plots. It only holds one small plot in memory.'
}

/**
 * A running thread that generates and scans proof-of-space plots. `end` terminates the thread.
 * `cores` is the number of processor cores on this machine.
 */
export interface OpenedPlots {
  cores: number
  /** The size of the largest plot that this platform's storage supports. */
  maxPlotBytes: number
  thread: PlotThread
  end(): void
}

/** @param onlyIfStored if true, returns null unless this agent already has stored plots */
export type OpenPlots = (onlyIfStored: boolean) => Promise<OpenedPlots | null>

export class MinerLauncher {
  readonly #host: MinerHost
  readonly #openPlots: OpenPlots | undefined
  #opening: Promise<Miner | null> | null = null
  #miner: Miner | null = null
  #stopThread: (() => void) | null = null

  constructor(host: MinerHost, openPlots: OpenPlots | undefined) {
    this.#host = host
    this.#openPlots = openPlots
  }

  /** Starts the miner if this agent has stored plots, unless a start has been attempted before. */
  resume(): void {
    if (this.#opening === null) void this.#open(true).catch(() => undefined)
  }

  /** Must be called after every input to the core. */
  tick(): void {
    this.#miner?.tick()
  }

  stop(): void {
    this.#stopThread?.()
  }

  /** @param command null to only read the state of the plots */
  async runCommand(command: SpaceCommand | null): Promise<ApiResult<SpaceView>> {
    let miner: Miner | null
    try {
      // A read must not create the plot folder.
      miner = await this.#open(command === null)
    } catch (error) {
      return plotFailure(error)
    }
    if (miner !== null) return miner.runCommand(command)
    return command === null ? { ok: true, value: emptySpaceView(this.#host.core) } : NO_PLOTS
  }

  async #open(onlyIfStored: boolean): Promise<Miner | null> {
    // Wait for the previous attempt, because a plot folder must not be opened twice.
    const before = this.#opening
    this.#opening = (async () => (await before?.catch(() => null)) ?? this.#start(onlyIfStored))()
    return (this.#miner = await this.#opening)
  }

  async #start(onlyIfStored: boolean): Promise<Miner | null> {
    const opened = (await this.#openPlots?.(onlyIfStored)) ?? null
    if (opened === null) return null
    const miner = new Miner(this.#host, opened.thread, opened.cores, opened.maxPlotBytes)
    this.#stopThread = () => opened.end()
    await miner.open().catch((error: unknown) => {
      // The next command starts another thread.
      opened.end()
      throw error
    })
    return miner
  }
}
