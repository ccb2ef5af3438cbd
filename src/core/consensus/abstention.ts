/**
 * An abstention is a validator's signed commitment to stop voting (R13). It is called `rest` on the
 * wire and in the database. A validator that abstains from height h finalises no block at or above
 * h and notarises none above h, until the abstention expires.
 */
import { concat, u32le } from '../encoding/bytes.ts'
import type { Genesis } from '../schema.ts'
import { decodeAbstention, encodeAbstention } from './abstentionRow.ts'
import type { AbstentionRange } from './abstentionRow.ts'
import { lastVoteHeight } from './validatorSet.ts'
import type { VoteRow } from './voteGuard.ts'

export type { AbstentionRange } from './abstentionRow.ts'

/**
 * A validator that leaves the room commits to stop voting (abstains) with this value as `until`. No
 * recovery checkpoint reaches this height, so only an explicit release by the room's authority ends
 * the abstention.
 */
export const GOODBYE = 0xffff_ffff

/**
 * Returns whether a validator's commitment to stop voting (its abstention) covers this height. An
 * abstention expires after `lastVoteHeight`. The validator sets of later heights were not yet
 * decided when the abstention began.
 */
export function abstainsAt(abstention: AbstentionRange | null, height: number, genesis: Genesis): boolean {
  return abstention !== null && height >= abstention.from && height <= lastVoteHeight(abstention.from, genesis)
}

/**
 * Returns whether an abstention (a commitment to stop voting) forbids a vote at this height. Unlike
 * `abstainsAt`, this also forbids heights below `from`, because a restart can put the validator
 * back at such a height. The room's authority may still rely on an earlier abstention that covered
 * those heights.
 */
export function forbidsVoteAt(abstention: AbstentionRange | null, height: number, genesis: Genesis): boolean {
  return abstention !== null && height <= lastVoteHeight(abstention.from, genesis)
}

/**
 * A goodbye and a request for its release carry the serial number of the sender's record in `about`.
 * It orders goodbyes that start at the same height.
 */
export const serialToBytes = (serial: number): Uint8Array => concat(u32le(serial), new Uint8Array(28))
export const serialFromBytes = (about: Uint8Array): number =>
  new DataView(about.buffer, about.byteOffset).getUint32(0, true)

// -------------------------------------------------------------------------------- persistence (R6)

/**
 * Encodes an abstention (a commitment to stop voting) as a row of the vote database. The row is
 * stored under the last height that the abstention covers, so it is not pruned while it still
 * applies. An `until` of 0 records that the abstention has ended.
 */
export function abstentionToRow(
  abstention: AbstentionRange,
  serial: number,
  genesis: Pick<Genesis, 'epochLength' | 'lookahead'>
): VoteRow {
  return {
    kind: 'rest',
    height: lastVoteHeight(abstention.from, genesis),
    hash: encodeAbstention(abstention, serial),
    parent: NO_PARENT
  }
}

/**
 * Returns the highest start height of an abstention whose row is stored at or below `rowHeight`. It
 * is the inverse of `lastVoteHeight`, and is not positive if there is no such abstention.
 */
export function highestStartUpTo(
  rowHeight: number,
  { epochLength, lookahead }: Pick<Genesis, 'epochLength' | 'lookahead'>
): number {
  return (Math.floor(rowHeight / epochLength) - lookahead) * epochLength
}

/**
 * Returns the validator's newest stored abstention (commitment to stop voting) and its serial
 * number. The abstention is null if none is stored or the newest one has ended.
 */
export function abstentionFromRows(rows: readonly VoteRow[]): { abstention: AbstentionRange | null; serial: number } {
  let newest = { abstention: null as AbstentionRange | null, serial: 0 }
  for (const { kind, hash } of rows) {
    if (kind !== 'rest') continue
    const { from, until, serial } = decodeAbstention(hash)
    if (serial > newest.serial) newest = { abstention: until === 0 ? null : { from, until }, serial }
  }
  return newest
}

const NO_PARENT = '0'.repeat(64)
