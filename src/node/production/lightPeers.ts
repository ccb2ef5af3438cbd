/**
 * Protects a proposer's block from light nodes of earlier releases. Their registration has no mark
 * (see lightRegistration.ts), so only their hello shows that a leave will follow it. They cannot
 * join a room with rules 8 or later.
 */
import { cachedHex } from '#core/encoding/bytes'
import type { Transaction } from '#core/schema'
import { TX_REGISTER } from '#core/transactions/dispatcher'
import { isImmediateLeave } from '#core/transactions/lightRegistration'
import type { PeerState } from '../base/peerBook'

/** Omits the registrations of light peers whose leave has not arrived yet. */
export function withoutLoneLightRegistrations(
  candidates: readonly Transaction[],
  peers: readonly Pick<PeerState, 'publicKey' | 'light'>[]
): readonly Transaction[] {
  const awaited = new Set(peers.flatMap(({ publicKey, light }) => (light ? [publicKey] : [])))
  if (awaited.size === 0) return candidates
  // A tab that has just become a full node may still have its old link too.
  for (const { publicKey, light } of peers) if (!light) awaited.delete(publicKey)
  for (const transaction of candidates) if (isImmediateLeave(transaction)) awaited.delete(cachedHex(transaction.sender))
  return candidates.filter(({ kind, sender }) => kind !== TX_REGISTER || !awaited.has(cachedHex(sender)))
}
