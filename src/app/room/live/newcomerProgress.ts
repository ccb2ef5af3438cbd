/** Works out what an agent still needs before it can vote. */
import type { AgentView } from '#shared/views/agents'
import type { Status } from '#shared/views/status'

/** Whether an agent votes in this room and, if not, what it still needs. */
export type VoteOutlook =
  | { kind: 'voting' }
  /**
   * Votes are weighted by stake or by disk space, and as far as this node knows the agent has none
   * yet.
   */
  | { kind: 'needs-deposit' | 'needs-space' }
  /** The room has more members than seats, and the agent waits for one. */
  | { kind: 'in-turn' }
  | { kind: 'from'; height: number }
  | { kind: 'too-few'; members: number; needed: number }
  /**
   * The agent can vote only after a few epochs. This applies whether or not it is registered yet.
   */
  | { kind: 'later' }

export function voteOutlook(
  status: Pick<Status, 'validator' | 'registration' | 'room' | 'committee' | 'height'>,
  me: AgentView | null
): VoteOutlook {
  const { validator, registration, room, committee, height } = status
  if (validator) return { kind: 'voting' }
  if (committee?.turn) return { kind: 'in-turn' }
  if (room.membership === 'space') return { kind: 'needs-space' }
  if (room.membership === 'stake' && (me?.deposit ?? '0') === '0') return { kind: 'needs-deposit' }
  if (committee) return { kind: 'in-turn' }
  // Tentative blocks can pass that height while finality waits.
  if (registration.votesFrom !== null)
    return registration.votesFrom <= height ? { kind: 'later' } : { kind: 'from', height: registration.votesFrom }
  return registration.members < registration.membersNeeded
    ? { kind: 'too-few', members: registration.members, needed: registration.membersNeeded }
    : { kind: 'later' }
}
