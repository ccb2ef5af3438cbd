/**
 * Runs bots for a visitor whose room is too small for its members to vote (R9).
 *
 * They run here and not in the visitor's tab. A tab with three of four votes could close without a
 * goodbye, and the server could then not recover the room (R14). This way the visitor holds one of
 * four votes, and blocks become final with or without it.
 */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { Hex } from '#shared/hex'
import { AgentLookup } from '#shared/views/agentLookup'
import type { AgentView } from '#shared/views/agents'
import { botName } from '#shared/social/bots'
import type { PracticeNodesView } from '#shared/social/bots'
import { AwakeClock } from '#node/awakeClock'
import { startWatching } from '../../node/watchTimer.ts'
import type { Reporter } from '../../reporter.ts'
import type { ServerSimulatedNodes } from './simulatedNodes.ts'
import type { ServerNode } from '../../node/serverNode.ts'

/**
 * The most bots that a server runs. With the server and one visitor they make the
 * smallest validator set.
 */
const MAX_SERVER_BOTS = 2
/** How long bots stay after the last browser has gone, which covers a reload. */
export const BOT_LINGER_MS = 60_000
/** How often the server checks whether the room still needs its bots. */
const WATCH_MS = 1000

const refusal = (code: string, message: string): ApiFailure => ({ ok: false, code, message })

export const BOTS_DISABLED = refusal(
  'practice-disabled',
  'This server does not run bots. Invite someone, or open more tabs.'
)
const CLASS_RUNNING = refusal('class-running', 'A class is using this room, so the server adds no bots.')
const UNSUITABLE_ROOM = refusal(
  'unsuitable-room',
  'Bots need an open room that this server can recover. Invite someone instead.'
)
const ROOM_PAUSED = refusal('room-paused', 'The room is paused, so no node can join. Try again when it has resumed.')
const SERVER_BUSY = refusal(
  'busy',
  'The server runs as many bots and simulated students as it can. Invite someone, or try again in a few minutes.'
)

interface ServerBotsInit {
  node: Pick<ServerNode, 'slices' | 'status'>
  pool: Pick<ServerSimulatedNodes, 'obstacle' | 'bots' | 'addBot' | 'removeBot'>
  isClassRunning: () => boolean
  /** Only a page keeps the nodes running. Other servers, agents and miners may never disconnect. */
  hasBrowser: () => boolean
  report: Reporter
}

export class ServerBots {
  private readonly init: ServerBotsInit
  readonly #agents = new AgentLookup<AgentView>()
  /** The node that was removed last. It may still be in the validator set. */
  #lastRemoved: Hex | null = null
  readonly #awake = new AwakeClock(2 * WATCH_MS)
  /** When a browser was last connected or no node ran, as a reading of `#awake`. */
  #visitedAt = 0
  readonly #timer: NodeJS.Timeout

  constructor(init: ServerBotsInit) {
    this.init = init
    this.#timer = startWatching(() => this.#watch(), WATCH_MS, init.report)
  }

  /** Whether the room's rules and this server's recovery mode allow bots. */
  get isAvailable(): boolean {
    return this.init.pool.obstacle === null
  }

  /**
   * Starts the nodes, unless no other node is connected or the room is large enough. A request also
   * counts as a visit, so a script keeps the nodes by repeating it.
   */
  request(): ApiResult<PracticeNodesView> {
    const { node, pool, isClassRunning } = this.init
    if (!this.isAvailable) return UNSUITABLE_ROOM
    if (isClassRunning()) return CLASS_RUNNING
    if (node.status().paused !== null) return ROOM_PAUSED
    if (this.#hasVisitor() && !this.#hasEnoughValidators()) {
      this.#visitedAt = this.#awake.read(Date.now())
      for (let number = 1; number <= MAX_SERVER_BOTS; number++) pool.addBot(botName(number))
      if (pool.bots.length === 0) return SERVER_BUSY
    }
    return { ok: true, value: { running: pool.bots.length } }
  }

  /** Stops watching. The pool stops the nodes when it closes. */
  close(): void {
    clearInterval(this.#timer)
  }

  #watch(): void {
    const { bots } = this.init.pool
    const now = this.#awake.read(Date.now())
    // The pool also starts the nodes by itself after a crash, and the visitor then needs time to reconnect.
    if (bots.length === 0 || this.init.hasBrowser()) this.#visitedAt = now
    if (bots.length === 0) return
    // A room that finalises nothing cannot replace them, and may need their votes to resume.
    const { paused, stalledSince } = this.init.node.status()
    if (paused !== null || stalledSince !== null) return
    if (now - this.#visitedAt >= BOT_LINGER_MS || this.init.isClassRunning()) this.#remove(bots.length)
    // One at a time, so that the others always have a quorum and the room needs no checkpoint.
    else if (this.#hasEnoughValidators() && !this.#isLastRemovalPending()) this.#remove(1)
  }

  #remove(count: number): void {
    for (const publicKey of this.init.pool.bots.slice(-count)) {
      this.init.pool.removeBot(publicKey)
      this.#lastRemoved = publicKey
    }
  }

  #isOwn(publicKey: Hex | null): boolean {
    return this.init.pool.bots.some(key => key === publicKey)
  }

  /** A page offers bots once it knows the server's key, which may be before the server knows the page's. */
  #hasVisitor(): boolean {
    if (this.init.hasBrowser()) return true
    return this.init.node.slices().peers.some(({ publicKey }) => publicKey !== null && !this.#isOwn(publicKey))
  }

  /** Whether the other validators that are online would form a set without the bots. */
  #hasEnoughValidators(): boolean {
    const { agents, status } = this.init.node.slices()
    this.#agents.update(agents)
    const others = this.#agents.online.filter(
      agent => agent.validator && agent.status === 'active' && !this.#isOwn(agent.publicKey)
    )
    return others.length >= status.room.terms.minCommittee
  }

  #isLastRemovalPending(): boolean {
    this.#agents.update(this.init.node.slices().agents)
    return this.#lastRemoved !== null && this.#agents.get(this.#lastRemoved)?.validator === true
  }
}
