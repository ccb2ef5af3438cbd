/** Holds what the screens show: the simulation or, once it is running, this tab's own node. */
import type { ApiResult } from '#shared/apiResult'
import type { BlockAudit } from '#shared/chain/audit'
import type { Backend } from '#shared/workers/client'
import type { BlockDetail } from '#shared/views/chain'
import { NOT_A_NODE } from './node/nodeClient.ts'
import { TabNode } from './node/tabNode.svelte.ts'
import type { NodeState } from './nodeState.svelte.ts'
import type { Settings } from './settings.svelte.ts'
import type { SimState } from './simulation/simState.svelte.ts'
import { Simulation } from './simulation/simulation.svelte.ts'
import type { SessionEnvironment } from './environment.ts'

export class Session {
  readonly environment: SessionEnvironment
  readonly settings: Settings
  /** Lets a screen open a worker of its own. */
  readonly backend: Backend
  readonly simulation: Simulation
  readonly tab: TabNode
  readonly live = $derived.by(() => this.tab.live)
  readonly view = $derived.by<NodeState>(() => (this.live ? this.node : this.sim))
  /**
   * Whether a full node is running. Only a full node has the chain state, which includes memes and
   * alliances. This is derived here because the status changes several times a second, and effects
   * that read it directly would re-run each time.
   */
  readonly full = $derived.by(() => this.live && this.view.status?.role !== 'light')

  constructor(environment: SessionEnvironment) {
    this.environment = environment
    this.settings = environment.settings
    this.backend = environment.backend
    this.simulation = new Simulation(environment)
    this.tab = new TabNode(environment, this.simulation)
  }

  /** The state of this tab's node. */
  get node(): NodeState {
    return this.tab.view
  }

  /** The state of the simulation. */
  get sim(): SimState {
    return this.simulation.view
  }

  /** Returns a block of the chain that this tab shows. */
  async block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>> {
    return this.#source?.block(heightOrHash) ?? NOT_A_NODE
  }

  /** Returns the state changes that a block made. */
  async audit(heightOrHash: number | string): Promise<ApiResult<BlockAudit>> {
    return this.#source?.audit(heightOrHash) ?? NOT_A_NODE
  }

  get #source() {
    return this.tab.api ?? this.simulation.api
  }

  async setVisible(visible: boolean): Promise<void> {
    await Promise.all([this.tab.visibility.set(visible), this.simulation.setVisible(visible)])
  }
}
