/** The agents and miners that join a testnet through its relay, and stop with it. */
import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { LARGEST_PLOT_BYTES, PLOT_BYTES } from '#core/limits'
import type { Clock } from '#node/clock'
import { nodeHandle } from '../peer/nodeHandle.ts'
import type { RunningNode } from '#library/runningNode'
import { openPeer } from '../peer/peer.ts'
import { removeWithRetry } from '#platform/server/lockedFiles'
import type { AppCopies } from './appCopies.ts'
import { readInteger } from './settings.ts'
import { stoppedError, TestnetError } from './testnetError.ts'
import type { AttachOptions } from './types.ts'

/** The most attached nodes. Each has its own libp2p stack and up to three threads. */
const MAX_ATTACHED_NODES = 16

export class AttachedNodes {
  readonly url: string
  readonly clock: Clock
  readonly apps: AppCopies
  /** The nodes that are starting or running. */
  readonly #nodes = new Set<Promise<RunningNode>>()
  #isStopped = false

  /**
   * @param clock the validators' clock. It falls behind on a busy machine, and a node on the system's
   *   clock would then think that it had missed all its turns.
   */
  constructor(url: string, clock: Clock, apps: AppCopies) {
    this.url = url
    this.clock = clock
    this.apps = apps
  }

  async attach(options: AttachOptions): Promise<RunningNode> {
    if (this.#isStopped) throw stoppedError()
    if (this.#nodes.size >= MAX_ATTACHED_NODES)
      throw new TestnetError('busy', `${MAX_ATTACHED_NODES} nodes are already attached. Stop one first.`)
    if (options.plotBytes !== undefined) readInteger(options.plotBytes, 'plotBytes', PLOT_BYTES.min, LARGEST_PLOT_BYTES)
    const opening: Promise<RunningNode> = this.#open(options, () => this.#nodes.delete(opening))
    this.#nodes.add(opening)
    return opening
  }

  async #open({ name, agent, plotBytes }: AttachOptions, onClosed: () => void): Promise<RunningNode> {
    let plots: string | null = null
    let stopPeer: (() => Promise<void>) | null = null
    let closing: Promise<void> | null = null
    const close = async (): Promise<void> => {
      await stopPeer?.()
      if (plots !== null) await removeWithRetry(plots)
      onClosed()
    }
    try {
      plots = await (plotBytes === undefined ? null : mkdtemp(join(tmpdir(), 'quorumble-plots-')))
      const { node, stop } = await openPeer({
        join: this.url,
        name: name ?? null,
        dataDirectory: null,
        clock: this.clock,
        program: agent === undefined ? null : { toml: agent.toml ?? '', script: agent.script ?? null },
        ...(plots !== null && { plots })
      })
      stopPeer = stop
      const plotting = plotBytes === undefined ? null : await node.space({ kind: 'make', bytes: plotBytes })
      if (plotting?.ok === false) throw new Error(plotting.message)
      const watcher = this.apps.watcherFor({ name: node.status().name, isRunning: () => closing === null })
      return nodeHandle({ node, stop: () => (closing ??= close()) }, watcher)
    } catch (error) {
      await close()
      throw new TestnetError('cannot-attach', `The node could not be attached. ${(error as Error).message}`)
    }
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await Promise.allSettled([...this.#nodes].map(async node => (await node).stop()))
  }
}
