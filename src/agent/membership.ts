/**
 * Decides which transaction an agent must send to become or remain a member: first a registration,
 * then periodic heartbeats. The functions are pure, and the node submits the result.
 */
import { AGENT_INVITED, AGENT_LEFT, AGENT_PENALISED } from '#core/schema'
import type { AgentRecord } from '#core/schema'

export interface MembershipView {
  /** The agent's on-chain record, or null before registration. */
  record: AgentRecord | null
  /** The height of the next block. */
  height: number
  /** The number of blocks without a heartbeat after which the agent no longer counts as present. */
  heartbeatTtl: number
  /** True if the room's proposer ranking includes only agents that have asked to be proposers. */
  producersAsk: boolean
  /** Returns true if the agent already has a pending transaction of this kind. */
  pending: (kind: 'register' | 'heartbeat' | 'produce') => boolean
  /**
   * True if the user has asked to leave the network. The agent sends no transactions until the user
   * rejoins.
   */
  leaving: boolean
}

export type MembershipIntent = 'register' | 'heartbeat' | 'produce' | null

/**
 * Returns the number of blocks between heartbeats. Three heartbeats fit into one TTL, so that two
 * of them can be lost.
 */
export function heartbeatIntervalBlocks(heartbeatTtl: number): number {
  return Math.max(1, Math.floor(heartbeatTtl / 3))
}

export function membershipIntent({
  record,
  height,
  heartbeatTtl,
  producersAsk,
  pending,
  leaving
}: MembershipView): MembershipIntent {
  if (leaving) return null
  if (record === null) return pending('register') ? null : 'register'
  if (record.status === AGENT_PENALISED) return null
  // An agent that was invited or has left needs a heartbeat immediately, because the heartbeat
  // activates it. An agent that is inactive or in maintenance keeps that status and sends
  // heartbeats at the normal interval.
  const due =
    record.status === AGENT_INVITED ||
    record.status === AGENT_LEFT ||
    record.lastHeartbeat + heartbeatIntervalBlocks(heartbeatTtl) <= height
  if (due && !pending('heartbeat')) return 'heartbeat'
  return producersAsk && record.producer === 0 && !pending('produce') ? 'produce' : null
}
