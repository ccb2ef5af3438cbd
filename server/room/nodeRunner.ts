/**
 * Runs a room's node with its simulated students, bots and supervision, and replaces them all for a new chain, a
 * forced restart or a takeover by another copy of the data.
 */
import type { HostControls } from '#classHost/runtime/classInit'
import type { NodeStore } from '#node/ports'
import type { ClassService } from '../classroom/classService.ts'
import { ServerBots } from '../classroom/simulated/bots.ts'
import { ServerSimulatedNodes } from '../classroom/simulated/simulatedNodes.ts'
import { setRoomAside, simulatedDirectory } from '../data/dataDirectory.ts'
import { openStore } from '../data/openStore.ts'
import type { AcceptWebSocket, RelayGate } from '../http/relayGate.ts'
import { explainNewerRules } from '../node/newerRulesError.ts'
import type { ServerNode } from '../node/serverNode.ts'
import type { RoomOptions } from '../serverOptions.ts'
import { startStudentThread } from '../threads/studentThread.ts'
import { classControls } from './forcedRestart.ts'
import { nextRoomOptions, resumedRoomOptions } from './newRoom.ts'
import type { OpenedNode, RoomHost } from './roomHost.ts'
import { supervise } from './supervisor.ts'

/** The parts of a room that outlast each of its nodes. */
interface LastingParts {
  classroom: ClassService
  gate: Pick<RelayGate, 'hasBrowser'>
}

export class NodeRunner {
  students: ServerSimulatedNodes | null = null
  bots: ServerBots | null = null
  /** Resolves when the latest replacement or loan of the store has finished. It never rejects. */
  settled: Promise<unknown> = Promise.resolve()
  readonly #firstOptions: RoomOptions
  readonly #host: RoomHost
  #options: RoomOptions
  #opened: OpenedNode | null = null
  #store!: NodeStore
  #parts!: LastingParts
  #supervision: Disposable | undefined
  #isFrozen = false

  /** @param options those with which the room was founded, and with which a new chain is */
  constructor(options: RoomOptions, host: RoomHost) {
    this.#firstOptions = this.#options = options
    this.#host = host
  }

  /** Null during a replacement, and once the runner has been closed. */
  get node(): ServerNode | null {
    return this.#opened?.node ?? null
  }

  get acceptWebSocket(): AcceptWebSocket | null {
    return this.#opened?.acceptWebSocket ?? null
  }

  get controls(): HostControls | null {
    return this.#opened && classControls(this.#opened, () => this.reopenByForce())
  }

  get isRestored(): boolean {
    return this.#opened?.isRestored === true
  }

  /** Suspends this node and those that replace it, so that they store no further block, or ends that. */
  setFrozen(on: boolean): void {
    this.#isFrozen = on
    this.#opened?.setFrozen?.(on)
  }

  /** @throws StartError if the store or the node cannot be opened */
  async open(options: RoomOptions): Promise<ServerNode> {
    const store = await openStore(options, this.#host.report)
    try {
      this.#opened = await this.#host.openNode(store, options, this.#host)
    } catch (error) {
      await store.close()
      throw explainNewerRules(error)
    }
    this.#options = options
    this.setFrozen(this.#isFrozen)
    this.#store = store
    return this.#opened.node
  }

  /** Lends the node's store for reading. It takes turns with the replacements, which close that store. */
  withStore<T>(work: (store: NodeStore) => Promise<T>): Promise<T> {
    const turn = this.settled.then(() => work(this.#store))
    this.settled = turn.catch(() => undefined)
    return turn
  }

  /** Starts what accompanies the open node. */
  serve(parts: LastingParts): void {
    this.#parts = parts
    const opened = this.#opened!
    const { report } = this.#host
    // The keys of the simulated students were restored too, and may be a quorum.
    if (opened.isRestored !== true) this.#startStudents(opened.node)
    const isStallDeliberate = () => this.#isFrozen || parts.classroom.explainsStall
    this.#supervision = supervise(opened, this.#options, { isStallDeliberate, report })
    // A room that is opened again finds the evidence, and signs nothing.
    opened.abandoned
      ?.then(() => (this.#opened === opened ? this.#replace(resumedRoomOptions(this.#options, null)) : null))
      .catch((error: unknown) => report.warn((error as Error).message))
  }

  /** Opens the node again as with `--re-anchor`. */
  reopenByForce(): Promise<string | null> {
    return this.#replace({ ...resumedRoomOptions(this.#options, null), forcesRestart: true })
  }

  /** Archives the current network's data, with its keys, and founds another. */
  startNextNetwork(): Promise<string | null> {
    const options = this.#firstOptions
    return this.#replace(nextRoomOptions(options), () => setRoomAside(options.dataDirectory, new Date()))
  }

  /** Wait for `settled` first, or a replacement may open another node. */
  async close(): Promise<void> {
    const opened = this.#opened
    const { students } = this
    this.bots?.close()
    this.#opened = this.students = this.bots = null
    this.#supervision?.[Symbol.dispose]()
    await students?.close()
    await opened?.node.stop()
    await opened?.afterStop?.()
  }

  #startStudents(node: ServerNode): void {
    const { classroom, gate } = this.#parts
    const { dataDirectory, hasBots } = this.#options
    this.students = new ServerSimulatedNodes({
      node,
      folder: simulatedDirectory(dataDirectory, node.networkId),
      relay: this.#host.localRelay,
      ask: (student, message) => classroom.answerSimulated(student, message, node),
      isSuspended: () => this.#isFrozen || classroom.isSuspended,
      allowance: this.#host.students,
      keepsBots: hasBots,
      startThread: startStudentThread,
      report: this.#host.report
    })
    if (!hasBots) return
    this.bots = new ServerBots({
      node,
      pool: this.students,
      isClassRunning: () => classroom.isRunning(node),
      hasBrowser: () => gate.hasBrowser,
      report: this.#host.report
    })
  }

  /**
   * Closes the node and opens another. If that fails, the current one is opened again.
   * @param archive moves the closed node's data, and returns its new folder name
   * @returns null, or a message that says why the room is unchanged. It rejects if no node can be opened.
   */
  #replace(options: RoomOptions, archive?: () => Promise<string | null>): Promise<string | null> {
    const reopen = async (next: RoomOptions): Promise<void> => {
      await this.open(next)
      this.serve(this.#parts)
    }
    const replacement = this.settled.then(async () => {
      await this.close()
      let archivedAs: string | null = null
      try {
        archivedAs = (await archive?.()) ?? null
        await reopen(options)
        return null
      } catch (error) {
        const cause = (error as Error).message
        this.#host.report.warn(`The new room could not be started. ${cause}`)
        await reopen(resumedRoomOptions(this.#options, archivedAs))
        return `The new room could not be started, so this one continues. ${cause}`
      }
    })
    this.settled = replacement.catch(() => undefined)
    return replacement
  }
}
