/** Whether the room is paused, as far as this node can tell. */
import type { AgentView, Status } from '../../bridge/views'
import { presentAndMissing } from './governance'

/** A light node calls a stall a pause once a block is this late, ms: an automatic recovery is over by then. */
const LIGHT_PATIENCE_MS = 20_000

/**
 * A light node hears no votes, so it names validators only if its links show that too few are here.
 * @param now this device's clock
 * @returns the names of the missing validators, or null if the room is not paused
 */
export function missingInPause(status: Status, agents: readonly AgentView[], now: number): string[] | null {
  const { paused, peers, quorum, role, room, stalledSince } = status
  if (paused !== null) return paused.missing.map(({ name }) => name)
  if (role !== 'light' || stalledSince === null || peers.length === 0) return null
  if (now < stalledSince + room.blockIntervalMs + LIGHT_PATIENCE_MS) return null
  return quorum.present < quorum.needed ? presentAndMissing(agents).missing.map(({ name }) => name) : []
}
