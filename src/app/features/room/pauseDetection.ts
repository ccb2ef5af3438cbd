/** Detects whether the room is paused, from this node's point of view. */
import type { AgentView } from '../../../bridge/views/agents'
import type { Status } from '../../../bridge/views/status'
import { presentAndMissing } from './governance'

/**
 * How late a block must be before a light node concludes that the room is paused. An automatic
 * recovery would have finished by then.
 */
const LIGHT_PAUSE_THRESHOLD_MS = 20_000

/**
 * A light node receives no votes, so it names validators only if its connections show that too few
 * are online.
 * @param now the time on this device's clock
 * @returns the names of the missing validators, or null if the room is not paused
 */
export function missingInPause(status: Status, agents: readonly AgentView[], now: number): string[] | null {
  const { paused, peers, quorum, role, room, stalledSince } = status
  if (paused !== null) return paused.missing.map(({ name }) => name)
  if (role !== 'light' || stalledSince === null || peers.length === 0) return null
  if (now < stalledSince + room.blockIntervalMs + LIGHT_PAUSE_THRESHOLD_MS) return null
  return quorum.present < quorum.needed ? presentAndMissing(agents).missing.map(({ name }) => name) : []
}
