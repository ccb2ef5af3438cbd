/**
 * The public library (`import { startNode } from 'quorumble'`), with which a Node.js script can
 * join a room as a peer.
 */
import type { Result, TransactionIntent } from '../../src/bridge/api'
import type { SpaceView, SpaceCommand } from '../../src/bridge/space'
import type { BlockDetail, Status, Update } from '../../src/bridge/views'
import type { Newcomer, Unsigned } from './signTransaction'

export type {
  BlockDetail,
  Newcomer,
  Result,
  SpaceView,
  SpaceCommand,
  SpaceCommand as SpaceWish,
  Status,
  TransactionIntent,
  Unsigned,
  Update
}

export interface NodeOptions {
  /**
   * The address of the server whose room to join, such as `http://127.0.0.1:8080`, or an invitation
   * link.
   */
  join: string
  /** The name of a new agent. If omitted, a name is generated. */
  name?: string
  /**
   * The folder for the key and the chain, so that the next start uses the same agent. If omitted,
   * both are held in memory and each start creates a new agent.
   */
  data?: string
  /**
   * The contents of the agent's TOML file and script, which decide how it builds its blocks. If
   * omitted, the default program is used.
   */
  agent?: { toml?: string; script?: string }
}

/** A full node that verifies every block, votes, and proposes a block when it is the proposer. */
export interface RunningNode {
  /** Returns the same data as a server's `GET /api/status`. */
  status(): Status
  /**
   * Resolves as soon as the status meets the condition. Rejects if the node stops first or has
   * already stopped.
   */
  until(condition: (status: Status) => boolean): Promise<Status>
  block(heightOrHash: number | string): Promise<Result<BlockDetail>>
  /**
   * Signs and broadcasts a transaction. Success means that it is in the mempool, not that it is
   * final. Amounts are in thousandths.
   */
  submit(intent: TransactionIntent): Promise<Result<{ id: string }>>
  /**
   * Returns the node's proof-of-space plots, which are stored in the `data` folder, after running
   * the optional command. `{ kind: 'make', bytes }` creates a plot.
   */
  space(command?: SpaceCommand): Promise<Result<SpaceView>>
  /**
   * Calls `listener` with the full state first, and then with changes at most ten times per second.
   * @returns a function that unsubscribes
   */
  subscribe(listener: (update: Update) => void): () => void
  /**
   * Stops the node and closes its network and store. If the other validators need to know that this
   * node is leaving in order to continue, it tells them first.
   */
  stop(): Promise<void>
}

/**
 * Starts a node and joins the room. Rejects with a message that gives the cause and the remedy if
 * the server is unreachable or the data folder is unusable.
 */
export async function startNode({ join, name, data, agent }: NodeOptions): Promise<RunningNode> {
  const { openPeer } = await import('../node/peer')
  const program = agent === undefined ? null : { toml: agent.toml ?? '', script: agent.script ?? null }
  const { node, stop } = await openPeer({ join, name: name ?? null, dataDirectory: data ?? null, program })
  const stopped = new AbortController()
  const subscribe = (listener: (update: Update) => void): (() => void) => {
    const id = node.subscribe(listener)
    return () => node.unsubscribe(id)
  }
  return {
    status: () => node.status(),
    until: condition =>
      new Promise((resolve, reject) => {
        const onStop = (): void => reject(new Error('The node has stopped.'))
        if (stopped.signal.aborted) return onStop()
        // Add the stop listener before subscribing, because the first status update may already
        // meet the condition.
        stopped.signal.addEventListener('abort', onStop, { once: true })
        const unsubscribe = subscribe(() => {
          const status = node.status()
          if (!condition(status)) return
          stopped.signal.removeEventListener('abort', onStop)
          // Defer the call, because the first update may arrive before `subscribe` has returned.
          queueMicrotask(() => unsubscribe())
          resolve(status)
        })
      }),
    block: heightOrHash => node.block(heightOrHash),
    submit: intent => node.submit(intent),
    space: command => node.space(command ?? null),
    subscribe,
    stop: async () => {
      stopped.abort()
      await stop()
    }
  }
}

/**
 * Signs a transaction with a key file, without running a node.
 * @returns the hex-encoded body for a server's `POST /api/transactions`
 */
export async function signTransaction(unsigned: Unsigned): Promise<Result<string>> {
  return (await import('./signTransaction')).signTransaction(unsigned)
}

/**
 * Generates the key of a new agent and returns the text of its key file. Store it safely: anyone
 * who has it can act as this agent.
 */
export async function newKey(newcomer: Newcomer): Promise<Result<string>> {
  return (await import('./signTransaction')).newKey(newcomer)
}
