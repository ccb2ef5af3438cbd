/** Converts an alliance's on-chain record into its view. */
import type { AllianceStatus, AllianceView } from '#shared/social/alliances'
import { equalBytes, toHex } from '#core/encoding/bytes'
import { nameFromBytes } from '#core/names'
import { ALLIANCE_ACTIVE, ALLIANCE_BROKEN, ALLIANCE_EXPIRED, ALLIANCE_LAPSED, ALLIANCE_OFFERED } from '#core/schema'
import type { AllianceRecord } from '#core/schema'
import { ALLIANCE_PURPOSES } from '#core/state/alliances'

export const ALLIANCE_STATUS: Record<number, AllianceStatus> = {
  [ALLIANCE_OFFERED]: 'offered',
  [ALLIANCE_ACTIVE]: 'active',
  [ALLIANCE_EXPIRED]: 'expired',
  [ALLIANCE_BROKEN]: 'broken',
  [ALLIANCE_LAPSED]: 'lapsed'
}

/** The viewing agent's public key and a function that resolves agent names. */
export interface Viewer {
  readonly self: Uint8Array
  readonly nameOf: (publicKey: Uint8Array) => string
}

export function allianceView(
  { self, nameOf }: Viewer,
  { id, status, offer, signed, offeredAt, formedAt, until, brokenBy }: AllianceRecord
): AllianceView {
  const { proposer, purpose, label, members, terms } = offer
  const me = members.findIndex(member => equalBytes(member, self))
  const hasSigned = (place: number): boolean => (signed & (1 << place)) !== 0
  return {
    id: toHex(id),
    status: ALLIANCE_STATUS[status] ?? 'lapsed',
    purpose: ALLIANCE_PURPOSES[purpose - 1] ?? 'custom',
    label: nameFromBytes(label) ?? '',
    proposer: toHex(proposer),
    members: members.map((member, place) => ({
      publicKey: toHex(member),
      name: nameOf(member),
      signed: hasSigned(place)
    })),
    terms: { ...terms, supportVote: terms.supportVote === 1, exclusive: terms.exclusive === 1 },
    offeredAt,
    formedAt,
    until,
    brokenBy: brokenBy.some(byte => byte !== 0) ? toHex(brokenBy) : null,
    mine: me >= 0,
    signedByMe: me >= 0 && hasSigned(me)
  }
}
