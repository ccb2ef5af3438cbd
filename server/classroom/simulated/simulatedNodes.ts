/**
 * Decides which simulated students run in the server's room, and connects them to the class. It
 * also runs the bots, which are the same nodes without a class.
 */
import { getRandomValues } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ClassMessage } from '#shared/classroom/classCall'
import type { ClassReply, ClassUpdate } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import type { SimulationView } from '#shared/classroom/simulatedStudents'
import type { Status } from '#shared/views/status'
import { publicKeyOf } from '#core/crypto/ed25519'
import { toHex } from '#core/encoding/bytes'
import { MAX_SIMULATED_STUDENTS } from '#classHost/runtime/simulatedClass'
import type { SimulatedNodes } from '#classHost/runtime/simulatedClass'
import type { ServerNode } from '../../node/serverNode.ts'
import { startWatching } from '../../node/watchTimer.ts'
import type { StudentThread, StudentThreadEvents, FromThread, StudentRoom, ToThread } from './threadMessages.ts'
import { DepartedStudents } from './departedStudents.ts'
import { StoredBots } from './storedBots.ts'
import type { Reporter } from '../../reporter.ts'

/** How often the pool checks whether the room needs its departed students. */
const WATCH_MS = 1000
/** The maximum number of running nodes. Dismissed students may still be leaving as others join. */
const MAX_NODES = 2 * MAX_SIMULATED_STUDENTS
/** One slow core keeps up with this many nodes in a room of thirty with two-second blocks. */
const MAX_NODES_PER_THREAD = 15
/** The minimum time between two recalls, so that a node that cannot start is not retried at once. */
const RECALL_INTERVAL_MS = 30_000
/**
 * How long a closing room waits for the goodbyes and for the checkpoint that follows them, and how
 * often it checks. The whole server must stop within eight seconds.
 */
const CLOSE_TIMEOUT_MS = 5000
const CLOSE_POLL_MS = 100

/** A part of something that the server shares among its rooms. */
interface Share {
  readonly spare: number
  add(count: number): void
}

export interface StudentAllowance {
  /** The room's own limit of simulated students. */
  max: number
  /** The running nodes, including bots and those that are leaving. */
  nodes: Share
  threads: Share
}

const UNLIMITED: Share = { spare: Infinity, add: () => undefined }
const WHOLE_SERVER: StudentAllowance = { max: MAX_SIMULATED_STUDENTS, nodes: UNLIMITED, threads: UNLIMITED }

export interface PoolInit {
  node: Pick<ServerNode, 'genesisBytes' | 'networkId' | 'slices' | 'status'>
  /** The folder for the databases of this room's simulated students. */
  folder: string
  /** The multiaddr of the server's relay. */
  relay: string
  /** Passes a message of the student protocol to the class. */
  ask: (student: { publicKey: Hex; name: string }, message: ClassMessage) => Promise<ClassReply>
  /** Whether an experiment has suspended the server's node, whose view is then out of date. */
  isSuspended: () => boolean
  /** Whether the server runs bots. If not, a stored bot votes only until the room can do without it. */
  keepsBots: boolean
  allowance?: StudentAllowance | undefined
  startThread: (room: StudentRoom, events: StudentThreadEvents) => StudentThread
  report: Reporter
}

export class ServerSimulatedNodes implements SimulatedNodes {
  readonly init: PoolInit
  /** The name of each student who attends the class, in order of joining. */
  readonly #attending = new Map<Hex, string>()
  /** The thread of each student whose node runs, including those who are leaving. */
  readonly #running = new Map<Hex, StudentThread>()
  readonly #threads = new Set<StudentThread>()
  /** The bots that run or are about to, in order of starting. Those that are leaving are not included. */
  readonly #bots = new Set<Hex>()
  readonly #allowance: StudentAllowance
  /** What has been counted in the allowance. */
  #counted = { nodes: 0, threads: 0 }
  readonly #storedBots: StoredBots
  readonly #departed: DepartedStudents
  readonly #timer: NodeJS.Timeout
  #obstacle: SimulationView['obstacle'] | undefined
  #failure: string | null = null
  #recalledAt = -Infinity
  #isSociable = false
  #isClosed = false

  constructor(init: PoolInit) {
    this.init = init
    this.#allowance = init.allowance ?? WHOLE_SERVER
    const { height, quorum } = init.node.status()
    this.#storedBots = new StoredBots(init.folder, init.report)
    this.#departed = new DepartedStudents(init.folder, height)
    this.#timer = startWatching(() => this.#watch(), WATCH_MS, init.report)
    // After a crash, do not wait for a pause that is certain to come.
    if (this.#departedVoters().length > quorum.validators - quorum.needed) this.#recall()
  }

  get keys(): Hex[] {
    return [...this.#attending.keys()]
  }

  get bots(): Hex[] {
    return [...this.#bots]
  }

  get capacity(): NonNullable<SimulatedNodes['capacity']> {
    const { max } = this.#allowance
    // Those who are leaving give their places back in a moment.
    const affordable = this.#running.size - this.#bots.size + this.#spare
    return { max: Math.min(max, affordable), isServerBusy: affordable < max }
  }

  /** How many more nodes can start now. */
  get #spare(): number {
    const { nodes, threads } = this.#allowance
    const places = MAX_NODES_PER_THREAD * (this.#threads.size + threads.spare)
    return Math.max(0, Math.min(nodes.spare, Math.min(MAX_NODES, places) - this.#running.size))
  }

  get failure(): string | null {
    return this.#failure
  }

  /**
   * A class reads this for each answer, and a node's status is slow to build. New rules can remove
   * an obstacle but never add one, so a room without one is not asked again.
   */
  get obstacle(): SimulationView['obstacle'] {
    if (this.#obstacle !== null) this.#obstacle = obstacleOf(this.init.node.status())
    return this.#obstacle
  }

  get isSociable(): boolean {
    return this.#isSociable
  }

  set isSociable(on: boolean) {
    this.#isSociable = on
    for (const thread of this.#threads) thread.post({ kind: 'sociable', on })
  }

  add(): boolean {
    if (this.#isClosed || this.#spare === 0) return false
    const taken = new Set(this.#attending.values())
    let number = 1
    while (taken.has(nameOf(number))) number++
    this.#failure = null
    this.#attending.set(this.#startFresh('add', nameOf(number)), nameOf(number))
    return true
  }

  /** Starts the bot of this name, with its stored key if it has one, unless the pool is full or closed. */
  addBot(name: string): void {
    if (this.#isClosed || this.#spare === 0) return
    const stored = this.#storedBots.keyOf(name)
    if (stored !== undefined) return this.#resumeBot(stored)
    const publicKey = this.#startFresh('practise', name)
    this.#bots.add(publicKey)
    this.#storedBots.add(name, publicKey)
  }

  removeBot(publicKey: Hex): void {
    if (this.#bots.delete(publicKey)) this.#running.get(publicKey)?.post({ kind: 'leave', publicKey })
  }

  dismiss(publicKey: Hex): void {
    if (this.#attending.delete(publicKey)) this.#running.get(publicKey)?.post({ kind: 'leave', publicKey })
  }

  volunteer(publicKey: Hex): void {
    this.#running.get(publicKey)?.post({ kind: 'volunteer', publicKey })
  }

  /**
   * Stops all students. Call it while the server's node still runs, so that the node can replace
   * them and the remaining validators can continue without the server.
   */
  async close(): Promise<void> {
    this.#isClosed = true
    clearInterval(this.#timer)
    this.#attending.clear()
    this.#bots.clear()
    await this.#storedBots.saved
    if (this.#threads.size === 0) return
    for (const thread of this.#threads) thread.post({ kind: 'close' })
    const deadline = Date.now() + CLOSE_TIMEOUT_MS
    while (Date.now() < deadline && (this.#running.size > 0 || this.#departedVoters().length > 0))
      await sleep(CLOSE_POLL_MS)
    await Promise.all([...this.#threads].map(thread => this.#endThread(thread)))
    this.#running.clear()
    this.#count()
  }

  #startFresh(kind: 'add' | 'practise', name: string): Hex {
    const secretKey = getRandomValues(new Uint8Array(32))
    const publicKey = toHex(publicKeyOf(secretKey))
    this.#start({ kind, publicKey, identity: { secretKey, name } })
    return publicKey
  }

  /** A bot that is still leaving starts again once it has stopped, because its database is open until then. */
  #resumeBot(publicKey: Hex): void {
    this.#bots.add(publicKey)
    if (this.#running.has(publicKey)) return
    this.#departed.take(publicKey)
    this.#start({ kind: 'practise', publicKey, identity: null })
  }

  #start(message: Extract<ToThread, { publicKey: Hex }>): void {
    const thread =
      [...this.#threads].find(open => this.#keysOn(open).length < MAX_NODES_PER_THREAD) ?? this.#openThread()
    this.#running.set(message.publicKey, thread)
    this.#count()
    thread.post(message)
  }

  #count(): void {
    const now = { nodes: this.#running.size, threads: this.#threads.size }
    for (const kind of ['nodes', 'threads'] as const) this.#allowance[kind].add(now[kind] - this.#counted[kind])
    this.#counted = now
  }

  #keysOn(thread: StudentThread): Hex[] {
    return [...this.#running].flatMap(([publicKey, used]) => (used === thread ? [publicKey] : []))
  }

  #openThread(): StudentThread {
    const { folder, node, relay, startThread } = this.init
    const { genesisBytes: genesis, networkId } = node
    const thread: StudentThread = startThread(
      { networkId, genesis, relays: [relay], host: node.status().publicKey, folder },
      { onMessage: message => this.#receive(message), onCrash: reason => this.#onCrash(thread, reason) }
    )
    this.#threads.add(thread)
    if (this.#isSociable) thread.post({ kind: 'sociable', on: true })
    return thread
  }

  #endThread(thread: StudentThread): Promise<unknown> {
    this.#threads.delete(thread)
    this.#count()
    return thread.end()
  }

  #receive(message: FromThread): void {
    if (message.kind === 'ask') return void this.#answer(message.publicKey, message.message)
    const { publicKey, failure, isKeyLost } = message
    const isWantedAgain = failure === null && this.#bots.has(publicKey)
    if (isKeyLost) this.#storedBots.forget(publicKey)
    this.#onStopped(publicKey)
    if (isWantedAgain) this.#resumeBot(publicKey)
    if (failure !== null) this.#fail(failure)
  }

  async #answer(publicKey: Hex, message: ClassMessage): Promise<void> {
    const name = this.#attending.get(publicKey)
    const reply = name === undefined ? null : await this.init.ask({ publicKey, name }, message)
    const { token, signedCommand } = (reply?.body ?? {}) as ClassUpdate
    this.#running
      .get(publicKey)
      ?.post({ kind: 'reply', publicKey, update: reply?.status === 200 ? { token, signedCommand } : null })
  }

  #onStopped(publicKey: Hex): void {
    this.#attending.delete(publicKey)
    this.#bots.delete(publicKey)
    this.#running.delete(publicKey)
    this.#count()
    this.#departed.add(publicKey, this.init.node.status().height)
  }

  #onCrash(thread: StudentThread, reason: string): void {
    this.#threads.delete(thread)
    for (const publicKey of this.#keysOn(thread)) this.#onStopped(publicKey)
    this.#count()
    this.#fail(reason)
  }

  #fail(reason: string): void {
    if (this.#failure === null) this.init.report.warn(`A simulated student stopped: ${reason}`)
    this.#failure = reason
  }

  #watch(): void {
    for (const thread of this.#threads) if (this.#keysOn(thread).length === 0) void this.#endThread(thread)
    if (this.#departed.keys.length === 0 || this.init.isSuspended()) return
    const { finalHeight, paused } = this.init.node.status()
    void this.#departed.prune(finalHeight, key => this.#storedBots.has(key))
    if (paused !== null && Date.now() >= this.#recalledAt + RECALL_INTERVAL_MS) this.#recall()
  }

  #departedVoters(): Hex[] {
    const { keys } = this.#departed
    if (keys.length === 0) return []
    const validators = this.init.node.slices().agents.filter(({ validator }) => validator)
    return keys.filter(key => validators.some(({ publicKey }) => publicKey === key))
  }

  /** Restarts the departed students that the room still counts as validators. It needs them even on a busy server. */
  #recall(): void {
    for (const publicKey of this.#departedVoters().slice(0, MAX_NODES - this.#running.size)) {
      this.#recalledAt = Date.now()
      this.#departed.take(publicKey)
      if (this.init.keepsBots && this.#storedBots.has(publicKey)) this.#resumeBot(publicKey)
      else this.#start({ kind: 'recall', publicKey })
    }
  }
}

const nameOf = (number: number): string => `Sim ${number}`

/**
 * A new key has a vote only in an open room. Simulated students may also be most of the validators,
 * so they can leave without pausing the room only if this server recovers it (R14).
 */
function obstacleOf({ room }: Status): SimulationView['obstacle'] {
  if (room.membership !== 'open') return room.membership
  return room.authority?.mine === true && room.carriesOn && room.recovery !== 'none' ? null : 'no-recovery'
}
