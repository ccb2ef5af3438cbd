/**
 * Runs extra nodes in this tab to form a local testnet. Each has its own worker, identity, database
 * and agent, so a crash of one does not affect the others.
 */
import type { AgentProgram } from '#agent/config/config'
import type { NodeApi, StartOptions } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { Backend, Connection } from '#shared/workers/client'
import { messageOf } from '#shared/text/errorMessage'
import { castMemberOf } from '#shared/social/bots'
import { NodeState } from '../nodeState.svelte.ts'

/**
 * Maximum number of extra nodes per tab. Each worker needs about 40 MB and verifies signatures
 * separately.
 */
export const MAX_EXTRA_NODES = 7

export class ExtraNode {
  readonly id: number
  readonly connection: Connection<NodeApi>
  phase = $state<'starting' | 'live' | 'failed'>('starting')
  failure = $state('')
  /** The name of the program that the node runs, or '' for the default. */
  label = $state('')
  /** The stored identity that the node holds or has asked for, as in `StartOptions.place`. */
  place: string | null = null
  /** Whether the node was added as a bot or has a bot's name. A stored identity keeps its own name. */
  isBot = false
  readonly view = new NodeState()

  constructor(id: number, connection: Connection<NodeApi>) {
    this.id = id
    this.connection = connection
  }
}

export class ExtraNodes {
  list = $state.raw<readonly ExtraNode[]>([])
  readonly #backend: Backend
  #lastId = 0

  constructor(backend: Backend) {
    this.#backend = backend
  }

  /**
   * Starts a node and lists it immediately. Resolves once the node is running or has failed.
   * @returns null if the limit has been reached
   */
  async add(options: StartOptions): Promise<ExtraNode | null> {
    if (this.list.length >= MAX_EXTRA_NODES) return null
    const node = new ExtraNode(++this.#lastId, this.#backend.openNode(null))
    node.place = options.place ?? null
    this.list = [...this.list, node]
    node.connection.onFailure(message => this.#fail(node, message))
    try {
      await node.connection.api.subscribe(update => node.view.apply(update))
      const started = await node.connection.api.start(options)
      if (!started.ok) this.#fail(node, started.message)
      else {
        node.view.status ??= started.value
        node.place = started.place ?? null
        node.isBot = [options.name ?? '', started.value.name].some(name => castMemberOf(name) !== null)
        node.phase = 'live'
      }
    } catch (error) {
      this.#fail(node, messageOf(error))
    }
    return node
  }

  /** @param label the program's display name */
  async run(node: ExtraNode, program: AgentProgram, label: string): Promise<ApiResult<{ fromHeight: number }>> {
    const result = await node.connection.api.runAgent(program)
    if (result.ok) node.label = label
    return result
  }

  #fail(node: ExtraNode, message: string): void {
    node.phase = 'failed'
    node.failure = message
    node.connection.close()
  }

  /**
   * Makes the node leave the network, as a closing tab does, and terminates its worker. Its key and
   * chain stay in storage, and a node that is added later can reuse them.
   */
  async remove(node: ExtraNode): Promise<void> {
    this.list = this.list.filter(other => other !== node)
    if (node.phase === 'live') {
      await node.connection.api.leave(true).catch(() => undefined)
      await node.connection.api.stop().catch(() => undefined)
    }
    node.connection.close()
  }

  async removeAll(): Promise<void> {
    await Promise.all(this.list.map(node => this.remove(node)))
  }

  setVisible(visible: boolean): void {
    for (const { phase, connection } of this.list) if (phase === 'live') void connection.api.setVisible(visible)
  }

  stepAside(isAside: boolean): void {
    for (const { phase, connection } of this.list) if (phase === 'live') void connection.api.stepAside(isAside)
  }

  leaveAll(): void {
    for (const { phase, connection } of this.list) if (phase === 'live') void connection.api.leave()
  }

  terminateAll(): void {
    for (const { connection } of this.list) connection.close()
    this.list = []
  }
}
