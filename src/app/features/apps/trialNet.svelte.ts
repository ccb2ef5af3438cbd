/** A browser testnet in memory, with one validator for each player of a trial. The tab's own node stays in its room. */
import type { NodeApi } from '#bridge/api'
import type { Backend, Connection } from '#bridge/workers/client'
import { messageOf } from '#bridge/text/errorMessage'
import type { TrialNode } from '#bridge/testnet'
import { WorkerSource } from '#library/host/workerSource'
import { testnetStartOptions } from '../testnet/startOptions'

interface Player {
  name: string
  api: NodeApi
  source: WorkerSource
}

export class TrialNet {
  /** Empty until all nodes have started. */
  players = $state.raw<Player[]>([])
  /** The number of pending actions, by player. */
  readonly pending = $state<Record<string, number>>({})
  isSplit = $state(false)
  /** Why a node has stopped, or ''. */
  failure = $state('')
  readonly #connections: Connection<NodeApi>[] = []
  readonly #sources: WorkerSource[] = []

  constructor(
    private readonly backend: Backend,
    readonly names: string[]
  ) {}

  /** @param seed decides the players' keys */
  async start(seed: Uint8Array): Promise<void> {
    const { names } = this
    const network = { seed, time: Date.now(), names }
    try {
      this.players = await Promise.all(names.map(ownName => this.#startPlayer({ ...network, ownName })))
    } catch (error) {
      this.failure = messageOf(error)
    }
  }

  setSplit(isSplit: boolean): void {
    this.isSplit = isSplit
    // The halves are the two columns of the screen.
    for (const [index, player] of this.players.entries()) {
      const others = this.players.filter((_, other) => other % 2 !== index % 2)
      void player.api.cut(isSplit ? others.map(({ source }) => source.facts.status.peerId) : [])
    }
  }

  close(): void {
    for (const source of this.#sources) source.close()
    for (const connection of this.#connections) connection.close()
  }

  async #startPlayer(trial: TrialNode): Promise<Player> {
    const connection = this.backend.openNode(null)
    this.#connections.push(connection)
    connection.onFailure(message => (this.failure = `${message}.`))
    const { api } = connection
    const started = await api.start({ ...testnetStartOptions(null), trial, temporary: true })
    if (!started.ok) throw new Error(started.message)

    const source = new WorkerSource(api, started.value)
    this.#sources.push(source)
    source.outbox.subscribe(() => (this.pending[trial.ownName] = source.outbox.open.length))
    await api.subscribe(({ slices }) => source.take(slices))
    return { name: trial.ownName, api, source }
  }
}
