/** A browser testnet in memory, with one validator for each player of a trial. The tab's own node stays in its room. */
import type { NodeApi } from '#shared/api'
import type { Backend, Connection } from '#shared/workers/client'
import { messageOf } from '#shared/text/errorMessage'
import type { TrialNode } from '#shared/testnet'
import { WorkerSource } from '#library/host/workerSource'
import { testnetStartOptions } from '../testnet/startOptions.ts'

interface Player {
  name: string
  api: NodeApi
  source: WorkerSource
}

function firstFinalBlock(source: WorkerSource): Promise<void> {
  return new Promise(resolve => {
    const check = (): void => {
      if (source.facts.status.finalHeight === 0) return
      unsubscribe()
      resolve()
    }
    const unsubscribe = source.onFacts(check)
    check()
  })
}

/** The halves are the two columns of the screen. */
async function cut(players: readonly Player[], isSplit: boolean): Promise<void> {
  const otherHalf = (index: number): string[] =>
    players.filter((_, other) => other % 2 !== index % 2).map(({ source }) => source.facts.status.peerId)
  await Promise.all(players.map(({ api }, index) => api.cut(isSplit ? otherHalf(index) : [])))
}

export class TrialNet {
  private readonly backend: Backend
  readonly names: string[]
  /** Empty until all nodes have started. */
  players = $state.raw<Player[]>([])
  isSplit = $state(false)
  /** Why a node has stopped, or ''. */
  failure = $state('')
  readonly #connections: Connection<NodeApi>[] = []
  readonly #sources: WorkerSource[] = []

  constructor(backend: Backend, names: string[], isSplit: boolean) {
    this.backend = backend
    this.names = names
    this.isSplit = isSplit
  }

  /** @param seed decides the players' keys */
  async start(seed: Uint8Array): Promise<void> {
    const { names } = this
    const network = { seed, time: Date.now(), names }
    try {
      const players = await Promise.all(names.map(ownName => this.#startPlayer({ ...network, ownName })))
      if (this.isSplit) {
        // A player can open a channel only once a block is final.
        await Promise.all(players.map(({ source }) => firstFinalBlock(source)))
        await cut(players, true)
      }
      this.players = players
    } catch (error) {
      this.failure = messageOf(error)
    }
  }

  setSplit(isSplit: boolean): void {
    this.isSplit = isSplit
    void cut(this.players, isSplit)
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
    await api.subscribe(({ slices }) => source.take(slices))
    return { name: trial.ownName, api, source }
  }
}
