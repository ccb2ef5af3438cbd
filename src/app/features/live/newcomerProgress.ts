/** Tracks a newcomer's progress from a fresh key to becoming a validator. */
import type { AgentView } from '../../../bridge/views/agents'
import type { ChainView } from '../../../bridge/views/chain'
import type { EventView } from '../../../bridge/views/events'
import type { ValidatorSlotView, Status } from '../../../bridge/views/status'

export interface FirstSteps extends ValidatorSlotView {
  /** The height of this node's newest undecided block, or null if there is none. */
  proposing: number | null
  /** The event that reports whether this node's last decided block won or lost, and why. */
  outcome: EventView | null
  voting: boolean
}

/** A node counts as a newcomer for this many heights after it registers or starts voting. */
const NEWCOMER_HEIGHTS = 24

/**
 * @returns null if there is nothing to show, because the node is light, or the agent is not active
 *   or no longer a newcomer, or is waiting for the chain to reach its watermark
 */
export function firstSteps(
  status: Status,
  me: AgentView | null,
  chain: ChainView | null,
  events: readonly EventView[]
): FirstSteps | null {
  const { registration, validator, height } = status
  if (status.role === 'light' || (me !== null && me.status !== 'active')) return null
  if (status.reasonCode === 'below-watermark') return null
  if (
    registration.registeredAt !== null &&
    height > Math.max(registration.registeredAt, registration.votesFrom ?? 0) + NEWCOMER_HEIGHTS
  )
    return null
  const outcome = events.findLast(event => event.kind === 'won' || event.kind === 'lost') ?? null
  const pendingBlock = chain?.blocks.findLast(
    block =>
      block.proposer === me?.publicKey &&
      (block.status === 'proposed' || block.status === 'notarised' || block.status === 'tentative')
  )
  return { ...registration, proposing: pendingBlock?.height ?? null, outcome, voting: validator }
}

/** Whether an agent votes in this room and, if not, what it still needs. */
export type VoteOutlook =
  | { kind: 'voting' }
  /**
   * Votes are weighted by stake or by disk space, and as far as this node knows the agent has none
   * yet.
   */
  | { kind: 'needs-deposit' | 'needs-space' }
  | { kind: 'from'; height: number }
  | { kind: 'too-few'; members: number; needed: number }
  /**
   * The agent can vote only after a few epochs. This applies whether or not it is registered yet.
   */
  | { kind: 'later' }

export function voteOutlook(
  status: Pick<Status, 'validator' | 'registration' | 'room'>,
  me: AgentView | null
): VoteOutlook {
  const { validator, registration, room } = status
  if (validator) return { kind: 'voting' }
  if (room.membership === 'space') return { kind: 'needs-space' }
  if (room.membership === 'stake' && (me?.deposit ?? '0') === '0') return { kind: 'needs-deposit' }
  if (registration.votesFrom !== null) return { kind: 'from', height: registration.votesFrom }
  return registration.members < registration.membersNeeded
    ? { kind: 'too-few', members: registration.members, needed: registration.membersNeeded }
    : { kind: 'later' }
}
