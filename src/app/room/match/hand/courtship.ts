/** What a person who plays by hand knows about each possible ally. */
import type { MatchLevel } from '#agent/script/tasteMap'
import type { MatchTurn } from '#shared/match/match'
import { supportOf } from '#shared/match/matchOutcome'
import { TICKETS_PER_LOAN } from '#shared/match/rules'

export interface Candidate {
  readonly entry: number
  /** A `suitor` has offered an alliance, and a `former` ally is ruled out. */
  readonly standing: 'ally' | 'suitor' | 'other' | 'former'
  /** The tickets that it would have lent an ally in the last turn. Null on level 1, where every ally lends one. */
  readonly lends: number | null
}

/** Returns the other entries in their own order, so that a list of them stays still. */
export function candidatesFor(
  turns: readonly MatchTurn[],
  entries: number,
  player: number,
  level: MatchLevel
): Candidate[] {
  const last = turns.at(-1)
  function standingOf(entry: number): Candidate['standing'] {
    if (last?.entries[player]!.ally === entry) return 'ally'
    if (level === 2 && turns.some(turn => turn.entries[player]!.ally === entry)) return 'former'
    return last?.entries[entry]!.offer === player ? 'suitor' : 'other'
  }
  const others = [...Array(entries).keys()].filter(entry => entry !== player)
  return others.map(entry => ({
    entry,
    standing: standingOf(entry),
    lends: level === 2 && last !== undefined ? supportOf(last, entry).fromListeners / TICKETS_PER_LOAN : null
  }))
}
