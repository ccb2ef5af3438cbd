/** Decides what the Live screen offers and reports to a visitor whose room is too small to vote in. */
import type { AgentView } from '#shared/views/agents'
import type { Status } from '#shared/views/status'

/** Where bots run. They run beside the room's authority, which can recover the room. */
export type BotsHost = 'server' | 'tab'

export type CompanyStep =
  | { kind: 'offer' }
  /** Replaces the offer if the server runs no bots. The room lacks `missing` members. */
  | { kind: 'invite'; missing: number }
  | { kind: 'joining'; members: number }
  /** `blocks` is the number of blocks until this node votes, or null if that is not known. */
  | { kind: 'waiting'; blocks: number | null }
  | { kind: 'voting' }

/**
 * The number of blocks for which a request is reported. Nodes that have not joined by then have
 * failed, even on a slow server.
 */
export const REQUEST_BLOCKS = 60

interface HostFacts {
  status: Status
  /** Whether the room exists only in this browser. */
  ownNetwork: boolean
  /** Whether the room's authority is the server that this page uses. */
  isServersRoom: boolean
}

/** @returns null if bots would get no vote, or could pause the room by leaving */
export function botsHost({ status: { room }, ownNetwork, isServersRoom }: HostFacts): BotsHost | null {
  if (room.membership !== 'open') return null
  if (ownNetwork) return room.authority?.mine === true ? 'tab' : null
  return isServersRoom && room.carriesOn ? 'server' : null
}

/** This node counts even while it is light or unregistered, because a request makes it a member. */
export const countMembers = (agents: readonly AgentView[]): number =>
  1 + agents.filter(agent => !agent.mine && agent.online && agent.status === 'active').length

/**
 * @param requestedAt the height at which the user asked for bots, or null
 * @returns null if there is nothing to offer or report
 */
export function companyStep(
  status: Status,
  agents: readonly AgentView[],
  requestedAt: number | null
): CompanyStep | null {
  const { height, quorum, registration, validator } = status
  // The bots run on the server, and stop with it.
  if (status.anchor === 'awaited') return null
  // A light node may not know the members yet.
  if (
    status.committee ||
    (status.role === 'light' && quorum.validators >= registration.membersNeeded && agents.length < quorum.validators)
  )
    return null
  const members = countMembers(agents)
  const isRequested = requestedAt !== null && height < requestedAt + REQUEST_BLOCKS
  if (members < registration.membersNeeded) {
    if (isRequested) return { kind: 'joining', members }
    // No node can join a room that finalises nothing. A light node alone also sees no final blocks.
    const isStalled = status.stalledSince !== null && (status.role !== 'light' || members > 1)
    return isStalled ? null : { kind: 'offer' }
  }
  if (!isRequested) return null
  if (validator && quorum.validators >= registration.membersNeeded) return { kind: 'voting' }
  const isKnown = !validator && registration.votesFrom !== null
  return { kind: 'waiting', blocks: isKnown ? Math.max(1, registration.votesFrom! - height) : null }
}
