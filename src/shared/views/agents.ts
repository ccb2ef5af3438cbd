/** The agents of a room, and the program that runs this node's own agent. */

import type { SocialStatus } from '#agent/social/status'
import type { Hex } from '../hex.ts'
import type { AttemptView, ProducerMetrics } from './production.ts'

export type { Restraint } from '#agent/social/status'

export interface AgentView {
  publicKey: Hex
  agentId: Hex
  name: string
  /**
   * The agent's status. An agent can set its own status to `inactive` or `maintenance`, and then
   * neither proposes nor votes. `invited` means that the room's administrator has invited the agent
   * but the agent has not joined yet.
   */
  status: 'active' | 'invited' | 'inactive' | 'maintenance' | 'left' | 'penalised'
  validator: boolean
  balance: string
  /**
   * The agent's stake, in thousandths of a unit. It determines voting weight in rooms whose
   * membership rule is `stake`.
   */
  deposit: string
  /** Set if the agent has a bot's name and has declared a bot's personality on the chain. */
  isBot?: boolean
  /** Set if the agent is a light node, to the height of its last transaction. */
  lightNodeSeenAt?: number
  /** Whether the agent has opted in to producing blocks. */
  producer: boolean
  registeredAt: number
  lastHeartbeat: number
  blocksFinal: number
  /**
   * True if this is the node's own agent. In the simulator, it is true for the agent of the
   * selected node.
   */
  mine: boolean
  /**
   * Whether the agent is in the room, as far as this node can tell. A member that this node cannot
   * hear, because one of the two only follows the final blocks, counts while its heartbeat lasts. A
   * light node counts while its server lists it or, without such a list, for 300 blocks after its
   * last transaction.
   */
  online: boolean
}

/** The status of the user-written script that controls this node's agent. */
export interface ScriptStatus {
  state: 'running' | 'stopped'
  /** Why the script was stopped, or its most recent error. Null if there is no problem. */
  problem: string | null
  decisions: number
  /** The number of script calls that returned no decision. */
  failures: number
  /**
   * The part of its computation budget (fuel) that the script's last call used, in parts per
   * thousand.
   */
  fuelMilli: number
  memoryBytes: number
  wallMs: number
  /** The amount that the script has spent, in thousandths of a unit. */
  spent: number
  spendLimit: number
  lastHeight: number | null
  note: string
}

/** The program that this node's agent runs, and how it is performing. */
export interface AgentRunView {
  /**
   * `default` is the program that the node started with, and `own` is one supplied by the user.
   * `fromHeight` is the first height that the program controls.
   */
  program: 'default' | 'own'
  fromHeight: number
  script: ScriptStatus | null
  /**
   * The agent's social activity: its memes, alliances and influence. Null if the agent runs the
   * default program, which has no social activity.
   */
  social: SocialStatus | null
  metrics: ProducerMetrics
  /** The node's most recent attempts to propose a block, newest first. */
  attempts: AttemptView[]
  mempool: { waiting: number; capacity: number }
}

/**
 * What an agent script would have decided at one past height. A dry run computes this without
 * acting on it.
 */
export interface DryRunRow {
  height: number
  hash: Hex
  proposer: string
  mine: boolean
  waiting: number
  fees: string
  decision: {
    produce: boolean
    maxTransactions: number | null
    order: string | null
    transfers: number
    weights: boolean
    /**
     * The script's decision on memes and other social actions. Null if the script makes no such
     * decision, so that the agent's configuration applies.
     */
    social: { meme: boolean; words: number; answers: number } | null
    note: string
  } | null
  problem: string | null
  line: number | null
  fuelMilli: number
  memoryBytes: number
  wallMs: number
}
