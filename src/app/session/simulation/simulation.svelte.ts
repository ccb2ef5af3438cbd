/**
 * Controls the simulation that a tab shows while it is not a node: opens and closes it, and takes
 * its nodes offline.
 */
import type { SimApi, SimFault } from '#shared/api'
import type { ApiFailure } from '#shared/apiResult'
import type { Connection } from '#shared/workers/client'
import type { FamilyRules } from '#shared/views/room'
import { messageOf } from '#shared/text/errorMessage'
import type { SessionEnvironment } from '../environment.ts'
import { DEFAULT_RULES, DEFAULT_SIMULATION, SimState } from './simState.svelte.ts'

export class Simulation {
  view = $state.raw<SimState>(null!)
  /** The reason why the simulation is not running, or null. */
  failure = $state<string | null>(null)

  readonly #environment: Pick<SessionEnvironment, 'backend' | 'settings'>
  #rules: FamilyRules
  #connection: Connection<SimApi> | null = null
  /**
   * Incremented on every start and close, so that updates from a superseded simulation are ignored.
   */
  #generation = 0

  constructor({ backend, settings, seed, rules }: Pick<SessionEnvironment, 'backend' | 'settings' | 'seed' | 'rules'>) {
    this.#environment = { backend, settings }
    this.view = new SimState(seed)
    this.#rules = rules ?? settings.simulated ?? DEFAULT_RULES
  }

  /** The simulator's API, or null while the simulation is closed. */
  get api(): SimApi | null {
    return this.#connection?.api ?? null
  }

  /** Opens and starts the simulation, unless it is already open. */
  async open(): Promise<void> {
    if (this.#connection) return
    const connection = this.#environment.backend.openSim()
    this.#connection = connection
    connection.onFailure(message => (this.failure = message))
    await this.#start(connection.api)
  }

  close(): void {
    this.#generation++
    this.#connection?.close()
    this.#connection = null
    this.view = new SimState(this.view.seed)
  }

  async #start(api: SimApi): Promise<void> {
    const generation = ++this.#generation
    const view = new SimState(this.view.seed)
    const { family, mode } = this.#rules
    this.failure = null
    try {
      const result = await api.start({
        ...DEFAULT_SIMULATION,
        seed: view.seed,
        family,
        ...(mode === '' ? {} : { mode })
      })
      if (generation !== this.#generation) return
      if (!result.ok) return await this.#handleStartFailure(api, result)
      await api.subscribe(update => {
        if (generation !== this.#generation) return
        view.applySim(update)
        this.view = view
      })
    } catch (error) {
      if (generation === this.#generation) this.failure = messageOf(error)
    }
  }

  /**
   * Falls back to the default rules if the family is unknown, which can happen with an old link or
   * a choice stored by another build.
   */
  async #handleStartFailure(api: SimApi, failure: ApiFailure): Promise<void> {
    if (failure.code !== 'unknown-family' || this.#rules === DEFAULT_RULES) {
      this.failure = failure.message
      return
    }
    this.#rules = DEFAULT_RULES
    this.#environment.settings.change({ simulated: null })
    await this.#start(api)
  }

  async fault(fault: SimFault): Promise<void> {
    await this.api?.fault(fault)
  }

  /** @param node the index of the node whose view to show */
  async focus(node: number): Promise<void> {
    await this.api?.focus(node)
  }

  async play(playing: boolean): Promise<void> {
    this.view.playing = playing
    await this.#setRunning(playing)
  }

  /** Pauses the simulation while the tab is hidden. */
  async setVisible(visible: boolean): Promise<void> {
    if (this.view.playing) await this.#setRunning(visible)
  }

  async #setRunning(isRunning: boolean): Promise<void> {
    await (isRunning ? this.api?.play() : this.api?.pause())
  }
}
