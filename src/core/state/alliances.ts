/**
 * State transitions of alliances.
 *
 * An offer is stored on chain with its members, purpose and terms. Each member signs by sending a
 * transaction that contains the offer's hash, so no agent joins without consent and no signatures
 * are collected off chain. The alliance becomes active when all members have signed.
 */
import { compareBytes, equalBytes } from '../encoding/bytes.ts'
import { taggedHash } from '../crypto/hash.ts'
import { MAX_ALLIANCES } from '../limits.ts'
import { assert } from '../result.ts'
import {
  ALLIANCE_ACTIVE,
  ALLIANCE_BROKEN,
  ALLIANCE_EXPIRED,
  ALLIANCE_LAPSED,
  ALLIANCE_OFFERED,
  AllianceOffer,
  AllianceRecord
} from '../schema.ts'
import { DUE_ALLIANCE, schedule } from './agenda.ts'
import { recordDrama } from './drama.ts'
import { linkAt, unlink } from './orderedList.ts'
import { adjustTrust, TRUST_DELTA } from './trust.ts'
import { allianceOrder } from './worldState.ts'
import type { StateEdit, StateReader } from './worldState.ts'

export const ALLIANCE_PURPOSES = ['blockProduction', 'mutualVote', 'memePromotion', 'defence', 'custom'] as const

/** Number of blocks within which all members must sign. After that, the offer lapses. */
export const OFFER_BLOCKS = 256

export function allianceId(networkId: Uint8Array, offer: AllianceOffer): Uint8Array {
  return taggedHash('alliance', networkId, AllianceOffer.serialize(offer))
}

/** Creates the record of an offer that has no signatures yet. */
export function newOffer(
  id: Uint8Array,
  number: number,
  offer: AllianceOffer,
  height: number
): Omit<AllianceRecord, 'next'> {
  const until = height + OFFER_BLOCKS
  const brokenBy = new Uint8Array(32)
  return { id, number, status: ALLIANCE_OFFERED, offer, signed: 0, offeredAt: height, formedAt: 0, until, brokenBy }
}

/**
 * Returns the record with the member's signature added. The last signature activates the alliance.
 */
export function withMemberSignature(record: AllianceRecord, member: Uint8Array, height: number): AllianceRecord {
  const { members, terms } = record.offer
  const signed = record.signed | (1 << members.findIndex(other => equalBytes(other, member)))
  if (signed !== (1 << members.length) - 1) return { ...record, signed }
  return { ...record, signed, status: ALLIANCE_ACTIVE, formedAt: height, until: height + terms.durationBlocks }
}

/** Returns the status after the deadline: an active alliance expires, and an open offer lapses. */
export const statusAfterDeadline = ({ status }: AllianceRecord): Pick<AllianceRecord, 'status'> => ({
  status: status === ALLIANCE_ACTIVE ? ALLIANCE_EXPIRED : ALLIANCE_LAPSED
})

/** Whether the alliance or offer has ended, so that its record may be overwritten. */
export function hasEnded({ status }: AllianceRecord): boolean {
  return status !== ALLIANCE_OFFERED && status !== ALLIANCE_ACTIVE
}

/**
 * Whether a new offer can be stored. Records form a ring buffer, and the oldest record is
 * overwritten only if it has ended.
 */
export function hasAllianceCapacity(state: StateReader): boolean {
  const { allianceCount, alliances } = state.view.social
  const position = allianceCount % MAX_ALLIANCES
  return position >= alliances.length || hasEnded(alliances.getReadonly(position).toValue())
}

/** Stores a new offer and adds the signature of the agent that proposed it. */
export function offerAlliance(edit: StateEdit, id: Uint8Array, offer: AllianceOffer, height: number): void {
  const { social } = edit.view
  const number = social.allianceCount++
  const position = number % MAX_ALLIANCES
  const order = allianceOrder(edit.view)
  if (position < social.alliances.length) {
    const old = social.alliances.getReadonly(position).toValue()
    unlink(order, edit.index.alliances, position)
    edit.index.alliances.forget(old.id, position)
  }
  const next = linkAt(order, edit.index.alliances, id, position)
  const record = { ...newOffer(id, number, offer, height), next }
  if (position < social.alliances.length) social.alliances.set(position, AllianceRecord.toViewDU(record))
  else social.alliances.push(AllianceRecord.toViewDU(record))
  schedule(edit, { at: record.until, kind: DUE_ALLIANCE, place: position })
  addMemberSignature(edit, id, offer.proposer, height)
}

function updateAlliance(edit: StateEdit, alliance: AllianceRecord, change: Partial<AllianceRecord>): AllianceRecord {
  const record = { ...alliance, ...change }
  edit.view.social.alliances.set(alliance.number % MAX_ALLIANCES, AllianceRecord.toViewDU(record))
  return record
}

/**
 * Records a member's signature. If that activates the alliance, trust between its members rises.
 */
export function addMemberSignature(edit: StateEdit, id: Uint8Array, member: Uint8Array, height: number): void {
  const alliance = edit.alliance(id)
  const agent = edit.agent(member)
  assert(alliance !== null && agent !== null, 'the transaction must have passed its check')
  const { members } = alliance.offer
  const { status, until } = updateAlliance(edit, alliance, withMemberSignature(alliance, member, height))
  edit.update(member, { alliances: [...agent.alliances, id].sort(compareBytes) })
  if (status !== ALLIANCE_ACTIVE) return
  schedule(edit, { at: until, kind: DUE_ALLIANCE, place: alliance.number % MAX_ALLIANCES })
  adjustMutualTrust(edit, members, TRUST_DELTA.allianceFormed, height)
  recordDrama(edit, 'allianceFormed', height, members, [id])
}

/** Changes the trust of each member in every other member by `change`. */
function adjustMutualTrust(edit: StateEdit, members: readonly Uint8Array[], change: number, height: number): void {
  const positions = members.map(member => edit.positionOf(member)!)
  for (const from of positions) for (const to of positions) adjustTrust(edit, from, to, change, height)
}

/** Applies `change` to the alliance and removes the alliance from its members' records. */
function dissolve(edit: StateEdit, alliance: AllianceRecord, change: Partial<AllianceRecord>): void {
  updateAlliance(edit, alliance, change)
  for (const member of alliance.offer.members) {
    const agent = edit.agent(member)
    const alliances = agent?.alliances.filter(other => !equalBytes(other, alliance.id))
    if (alliances !== undefined && alliances.length !== agent!.alliances.length) edit.update(member, { alliances })
  }
}

/**
 * Cancels an open offer because a member declined it or withdrew its signature. There is no
 * penalty.
 */
export function declineAlliance(edit: StateEdit, id: Uint8Array): void {
  const alliance = edit.alliance(id)
  assert(alliance !== null, 'the transaction must have passed its check')
  dissolve(edit, alliance, { status: ALLIANCE_LAPSED })
}

/**
 * Breaks an active alliance and records a drama event. The breaking member loses the reputation
 * stated in the terms, and the other members trust it less.
 */
export function breakAlliance(edit: StateEdit, id: Uint8Array, breaker: Uint8Array, height: number): void {
  const alliance = edit.alliance(id)
  const agent = edit.agent(breaker)
  assert(alliance !== null && agent !== null, 'the transaction must have passed its check')
  const { members, terms } = alliance.offer
  dissolve(edit, alliance, { status: ALLIANCE_BROKEN, brokenBy: breaker })
  edit.update(breaker, { reputation: Math.max(0, agent.reputation - terms.breakPenalty) })
  const to = edit.positionOf(breaker)!
  for (const member of members) adjustTrust(edit, edit.positionOf(member)!, to, TRUST_DELTA.allianceBroken, height)
  const others = members.filter(member => !equalBytes(member, breaker))
  recordDrama(edit, 'allianceBroken', height, [breaker, ...others], [id])
}

/**
 * Handles a due agenda entry by expiring the alliance or offer. A stale entry, such as that of an
 * alliance that has since been broken, is ignored.
 */
export function expireAlliance(edit: StateEdit, position: number, at: number, height: number): void {
  const alliance = edit.view.social.alliances.getReadonly(position).toValue()
  if (alliance.until !== at || hasEnded(alliance)) return
  dissolve(edit, alliance, statusAfterDeadline(alliance))
  if (alliance.status === ALLIANCE_ACTIVE)
    adjustMutualTrust(edit, alliance.offer.members, TRUST_DELTA.allianceHonoured, height)
}
