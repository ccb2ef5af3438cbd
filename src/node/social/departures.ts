/**
 * Finds the alliances and offers that an unattended node holds with members who have left. In a room
 * with backing such an ally still lends, which crowds the draw, and it takes one of the node's places.
 */
import { memberPredicate } from '#core/consensus/committee'
import { equalBytes } from '#core/encoding/bytes'
import { isBacked } from '#core/families/midnight/rules'
import { ALLIANCE_ACTIVE } from '#core/schema'
import type { AgentRecord, AllianceRecord, Genesis } from '#core/schema'
import { endorsementsOf } from '#core/state/endorsements'
import type { WorldState } from '#core/state/worldState'
import { hasLightMark } from '#core/transactions/lightMark'
import { isBot } from '../queries/personality.ts'

/** A full node has left this many blocks after its last heartbeat. A reload or a glance at another app is shorter. */
export const DEPARTURE_BLOCKS = 30
/**
 * A light node sends no heartbeats. It counts as present for this many blocks after an offer, ten
 * minutes by default, and afterwards while it endorses an author.
 */
export const LIGHT_VISIT_BLOCKS = 300
/**
 * A bot keeps this many alliances with absent members, so that they find it unchanged when they return. A server's bots
 * stay for at most two visitors, and each further absent lender would lower a newcomer's chance.
 */
export const AWAITED_ALLIANCES = 2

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
  const abandoned = own.alliances
    .flatMap(id => state.alliance(id) ?? [])
    .filter(alliance => alliance.offer.members.every(key => equalBytes(key, own.publicKey) || hasLeft(key, alliance)))
  if (!isBot(own)) return abandoned
  const lastSeen = ({ offer, offeredAt }: AllianceRecord): number => {
    const others = offer.members.filter(key => !equalBytes(key, own.publicKey))
    return Math.max(offeredAt, ...others.map(key => state.agent(key)!.lastHeartbeat))
  }
  const awaited = abandoned
    .filter(({ status }) => status === ALLIANCE_ACTIVE)
    .sort((a, b) => lastSeen(b) - lastSeen(a))
    .slice(0, AWAITED_ALLIANCES)
  return abandoned.filter(alliance => !awaited.includes(alliance))
}
