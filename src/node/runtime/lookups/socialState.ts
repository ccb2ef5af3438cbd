/** Describes the state's records of trust and disputes, for both kinds of node. */
import type { ConflictChoice } from '#shared/social/conflicts'
import type { AgentTrust, DisputeList } from '#shared/chain/lookups'
import { toHex } from '#core/encoding/bytes'
import type { ConflictRecord, Relation } from '#core/schema'
import { CHOICES } from '#core/state/conflicts'
import { trustAsOf } from '#core/state/trust'
import { CONFLICT_KIND_NAMES } from '../../social/conflictView.ts'

/** Returns the public key of the agent at a position in the registry. */
export type KeyAt = (position: number) => Uint8Array

export function describeTrust(
  publicKey: Uint8Array,
  relations: readonly Relation[],
  height: number,
  keyAt: KeyAt
): AgentTrust {
  const trustedBy = trustAsOf(relations, height).map(({ from, trust }) => ({ publicKey: toHex(keyAt(from)), trust }))
  return { publicKey: toHex(publicKey), height, trustedBy }
}

const choiceOf = (code: number): ConflictChoice => CHOICES[code - 1]!

export function describeDisputes(records: readonly ConflictRecord[], height: number, keyAt: KeyAt): DisputeList {
  const disputes = records.map(record => ({
    id: toHex(record.id),
    kind: CONFLICT_KIND_NAMES[record.kind]!,
    subject: toHex(record.subject),
    openedBy: toHex(record.openedBy),
    openedAt: record.openedAt,
    closesAt: record.closesAt,
    first: toHex(record.first),
    second: toHex(record.second),
    opinions: record.ballots.map(({ agent, choice }) => ({ publicKey: toHex(keyAt(agent)), choice: choiceOf(choice) })),
    outcome: record.outcome === 0 ? null : choiceOf(record.outcome)
  }))
  return { height, disputes: disputes.sort((a, b) => b.openedAt - a.openedAt) }
}
