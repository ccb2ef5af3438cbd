/** Detects whether the room is paused, from this node's point of view. */
import type { AgentView } from '#shared/views/agents'
import type { Status } from '#shared/views/status'
import { hearsNoVotes } from './committeeTurn.ts'
import { presentAndMissing } from './governance.ts'

/**
 * How late a block must be before a light node or a follower concludes that the room is paused. An automatic
 * recovery would have finished by then.
 */
const PAUSE_THRESHOLD_MS = 20_000

/**
 * A light node receives no votes, so it names validators only if its connections show that too few
 * are online. A follower is connected only to its server, and names nobody.
 * @param now the time on this device's clock
 * @param awakeSince when the device woke. Blocks that it slept through are not late.
 * @returns the names of the missing validators, or null if the room is not paused
 */
export function missingInPause(
  status: Status,
  agents: readonly AgentView[],
  now: number,
  awakeSince = 0
): string[] | null {
  const { isFollowing, paused, peers, quorum, room, stalledSince } = status
  if (paused !== null) return paused.missing.map(({ name }) => name)
  if (!hearsNoVotes(status) || stalledSince === null || peers.length === 0) return null
  if (now < Math.max(stalledSince, awakeSince) + room.blockIntervalMs + PAUSE_THRESHOLD_MS) return null
  return isFollowing !== true && quorum.present < quorum.needed
    ? presentAndMissing(agents).missing.map(({ name }) => name)
    : []
}
