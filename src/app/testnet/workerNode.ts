/** Runs one testnet node in a worker of this tab, and keeps it in the state that the plan asks for. */
import type { PresetName } from '#agent/config/presets'
import type { NodeApi } from '#shared/api'
import type { Backend, Connection } from '#shared/workers/client'
import { messageOf } from '#shared/text/errorMessage'
import { botName } from '#shared/social/bots'
import type { Hex } from '#shared/hex'
import type { Status } from '#shared/views/status'
import { testnetText } from '../i18n/node/testnet.ts'
import type { NodeReport } from './nodeReports.ts'
import { fetchPresetProgram } from '../room/agent/presetProgram.ts'
import { testnetStartOptions } from './startOptions.ts'
import type { WorkerPlan } from './testnetPlan.ts'

/** How long a node may take to close its store before its worker is terminated. */
const STOP_TIMEOUT_MS = 3000

export class WorkerNode {
  private readonly backend: Backend
  private readonly networkId: Hex
  private readonly index: number
  private readonly onChange: () => void
  #phase: NodeReport['phase'] = 'stopped'
  #problem: string | null = null
  /** The last status that the node reported. It is kept while the node is stopped. */
  #status: Status | null = null
  #connection: Connection<NodeApi> | null = null
  /** The plan's restart count at the last start, or null after a stop. */
  #restarts: number | null = null
  #preset: PresetName | null = null
  #cut: string[] = []
  #isPolling = false

  /** @param onChange called when the node has started, stopped or failed */
  constructor(backend: Backend, networkId: Hex, index: number, onChange: () => void) {
    this.backend = backend
    this.networkId = networkId
    this.index = index
    this.onChange = onChange
  }

  get report(): NodeReport {
    return { worker: this.index, phase: this.#phase, problem: this.#problem, status: this.#status }
  }

  /** A node that has failed stays down until the plan restarts it. */
  follow({ isStopped, restarts, preset }: WorkerPlan, cut: string[], isBot: boolean): void {
    if (isStopped) return void this.stop()
    // A node cannot return to its default agent while it runs.
    if (restarts !== this.#restarts || (preset === null && this.#preset !== null))
      return void this.#start(restarts, cut, isBot)
    if (this.#phase !== 'running' || this.#connection === null) return
    if (cut.join() !== this.#cut.join()) void this.#connection.api.cut((this.#cut = cut))
    if (preset !== null && preset !== this.#preset) void this.#runPreset(this.#connection, preset)
  }

  /** Refreshes the status in `report`. */
  async poll(): Promise<void> {
    const connection = this.#connection
    if (this.#phase !== 'running' || connection === null || this.#isPolling) return
    this.#isPolling = true
    const status = await connection.api.status().catch(() => null)
    if (connection !== this.#connection) return
    this.#isPolling = false
    this.#status = status ?? this.#status
  }

  /** Stops the node as a crash would: it does not tell the other validators that it is leaving. */
  async stop(): Promise<void> {
    this.#restarts = null
    this.#problem = null
    await this.#close('stopped')
  }

  /** Ends the worker at once, without letting the node close its store. */
  terminate(): void {
    this.#connection?.close()
    void this.stop()
  }

  async #start(restarts: number, cut: string[], isBot: boolean): Promise<void> {
    this.#restarts = restarts
    this.#problem = null
    this.#cut = cut
    // The new worker waits for the old one to release the node's database.
    void this.#close('starting')
    let connection: Connection<NodeApi> | null = null
    try {
      connection = this.#connection = this.backend.openNode(null)
      connection.onFailure(message => this.#fail(connection, testnetText.crashed(message)))
      const started = await connection.api.start({
        ...testnetStartOptions(this.networkId),
        testnetWorker: this.index,
        cut,
        ...(isBot && { isUnattended: true, name: botName(this.index + 1) })
      })
      if (!started.ok) return this.#fail(connection, started.message)
      if (connection !== this.#connection) return
      this.#status = started.value
      this.#phase = 'running'
      this.onChange()
    } catch (error) {
      this.#fail(connection, messageOf(error))
    }
  }

  async #runPreset(connection: Connection<NodeApi>, preset: PresetName): Promise<void> {
    this.#preset = preset
    const problem = await fetchPresetProgram(preset)
      .then(program => (preset === this.#preset ? connection.api.runAgent(program) : null))
      .then(result => (result === null || result.ok ? null : result.message), messageOf)
    if (connection !== this.#connection || preset !== this.#preset) return
    this.#problem = problem === null ? null : testnetText.agentFailed(problem)
    this.onChange()
  }

  #fail(connection: Connection<NodeApi> | null, message: string): void {
    if (connection !== this.#connection) return
    this.#problem = message
    void this.#close('failed')
    this.onChange()
  }

  async #close(phase: NodeReport['phase']): Promise<void> {
    const connection = this.#connection
    const wasRunning = this.#phase === 'running'
    this.#phase = phase
    this.#connection = this.#preset = null
    this.#isPolling = false
    if (connection !== null && wasRunning) {
      const timeout = new Promise(resolve => setTimeout(resolve, STOP_TIMEOUT_MS))
      await Promise.race([connection.api.stop().catch(() => undefined), timeout])
    }
    connection?.close()
  }
}
