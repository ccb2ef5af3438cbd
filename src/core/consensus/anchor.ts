/**
 * R23: the authority of an anchored room is its *anchor*. While the anchor has a seat, no block is
 * final without its signature, so nobody else can undo a final block. This file has the rules that
 * every node checks. anchorLock.ts has the one that only the anchor itself can keep.
 */
import { cachedHex } from '../encoding/bytes.ts'
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'
import { VOTE_FINALISE } from '../schema.ts'
import type { Certificate, Genesis, Header, ValidatorEntry } from '../schema.ts'
import type { Members } from './certificates.ts'

/** Returns the anchor's public key in hex, or null if the room has none. */
export const anchorOf = ({ anchored, authority }: Pick<Genesis, 'anchored' | 'authority'>): string | null =>
  anchored === 1 ? cachedHex(authority) : null

/**
 * Where a block is dated by its rank, the anchor holds every rank from this one, besides its own.
 * A recovery needs a block, and would otherwise wait for the turns of everyone who has left.
 */
export const FIRST_STANDBY_RANK = 2

export const holdsStandbyRank = (genesis: Genesis, { proposer, rank }: Pick<Header, 'proposer' | 'rank'>): boolean =>
  rank >= FIRST_STANDBY_RANK && anchorOf(genesis) === cachedHex(proposer)

export const hasSeat = (anchor: string | null, set: Members): boolean =>
  anchor !== null && set.weights.get(anchor) !== undefined

/** Checks that a finalisation certificate holds the anchor's vote, if the anchor has a seat in `set`. */
export function checkAnchorVote(
  { kind, signatures }: Pick<Certificate, 'kind' | 'signatures'>,
  set: Members,
  anchor: string | null
): Failure | null {
  if (kind !== VOTE_FINALISE || !hasSeat(anchor, set)) return null
  return signatures.some(({ voter }) => cachedHex(voter) === anchor) ? null : UNSIGNED_BY_ANCHOR
}

const UNSIGNED_BY_ANCHOR = fail('certificate-anchor', 'the room’s anchor has a seat, but has not signed')

/**
 * Adds the anchor's seat to a set that lacks it, as when the anchor has no stake or space.
 * @param seats the size limit of the set, beyond which its last member gives way
 */
export function withAnchorSeat(
  set: readonly ValidatorEntry[],
  seat: ValidatorEntry,
  seats: number
): readonly ValidatorEntry[] {
  const isSeated = set.some(({ publicKey }) => cachedHex(publicKey) === cachedHex(seat.publicKey))
  return isSeated ? set : [seat, ...set].slice(0, seats)
}
