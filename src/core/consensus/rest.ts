/**
 * R13: an abstention (a `Rest` on the wire and in the database). A validator that abstains from
 * height h finalises no block at or above h and notarises none above h, until the abstention expires.
 */
import type { Genesis } from '../schema'
import { restOfText, textOfRest } from './restRow'
import type { Rest } from './restRow'
import { lastVoteHeight } from './validatorSet'
import type { VoteRow } from './voteGuard'

export type { Rest } from './restRow'

/** The `until` of a validator that leaves: no checkpoint ends it, only the authority's release. */
export const GOODBYE = 0xffff_ffff

/** Whether the promise binds at this height. Above `lastVoteHeight` sets are in force that were decided later. */
export function restsAt(rest: Rest | null, height: number, genesis: Genesis): boolean {
  return rest !== null && height >= rest.from && height <= lastVoteHeight(rest.from, genesis)
}

/**
 * Whether the validator keeps from voting at this height. It also stays silent below `from`, where
 * a restart can put it and where an abstention that this one replaced may still be relied on.
 */
export function silences(rest: Rest | null, height: number, genesis: Genesis): boolean {
  return rest !== null && height <= lastVoteHeight(rest.from, genesis)
}

// ------------------------------------------------------------------------------- how it is kept (R6)

/**
 * A rest among the stored promises. It stands at the last height at which it binds, so that it stays
 * for as long as it matters, whatever becomes final meanwhile. `until` 0: it has ended.
 */
export function rowOfRest(rest: Rest, serial: number, genesis: Pick<Genesis, 'epochLength' | 'lookahead'>): VoteRow {
  return { kind: 'rest', height: lastVoteHeight(rest.from, genesis), hash: textOfRest(rest, serial), parent: NO_PARENT }
}

/** @returns null for a rest that has ended, and where there is none */
export function restOfRows(rows: readonly VoteRow[]): { rest: Rest | null; serial: number } {
  let newest = { rest: null as Rest | null, serial: 0 }
  for (const { kind, hash } of rows) {
    if (kind !== 'rest') continue
    const { from, until, serial } = restOfText(hash)
    if (serial > newest.serial) newest = { rest: until === 0 ? null : { from, until }, serial }
  }
  return newest
}

const NO_PARENT = '0'.repeat(64)
