/**
 * Finds the alliances and offers that an unattended node holds with members who have left. In a room
 * with backing such an ally still lends, which crowds the draw, and it takes one of the node's places.
 */
import { memberPredicate } from '#core/consensus/committee'
import { equalBytes } from '#core/encoding/bytes'
import { isBacked } from '#core/families/midnight/rules'
import type { AgentRecord, AllianceRecord, Genesis } from '#core/schema'
import { endorsementsOf } from '#core/state/endorsements'
import type { WorldState } from '#core/state/worldState'
import { hasLightMark } from '#core/transactions/lightMark'

/** A full node has left this many blocks after its last heartbeat. A reload or a glance at another app is shorter. */
export const DEPARTURE_BLOCKS = 30
/**
 * A light node sends no heartbeats. It counts as present for this many blocks after an offer, ten
 * minutes by default, and afterwards while it endorses an author.
 */
export const LIGHT_VISIT_BLOCKS = 300

export function abandonedAlliances(state: WorldState, genesis: Genesis, own: AgentRecord): AllianceRecord[] {
  if (!isBacked(state.config) || own.alliances.length === 0) return []
  const isMember = memberPredicate(state, state.height, genesis)
  function hasLeft(publicKey: Uint8Array, { offeredAt }: AllianceRecord): boolean {
    const record = state.agent(publicKey)!
    if (isMember(record)) return false
    if (!hasLightMark(record)) return Math.max(record.lastHeartbeat, offeredAt) + DEPARTURE_BLOCKS <= state.height
    const position = state.positionOf(publicKey)
    const isLending = endorsementsOf(state).some(({ lender }) => lender === position)
    return !isLending && offeredAt + LIGHT_VISIT_BLOCKS <= state.height
  }
  return own.alliances
    .flatMap(id => state.alliance(id) ?? [])
    .filter(alliance => alliance.offer.members.every(key => equalBytes(key, own.publicKey) || hasLeft(key, alliance)))
}
