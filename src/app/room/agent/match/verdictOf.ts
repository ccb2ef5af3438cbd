/** Reduces a match against the house to what its author wants to know. */
import type { Estimate } from '#shared/contest/contestRanking'
import type { MatchResults } from '#shared/match/match'
import { leadOf, nextToBeat, rankMatch } from '#shared/match/matchRanking'
import type { MatchStanding } from '#shared/match/matchRanking'

/** The draft's index among the entrants. */
export const OWN = 0

export interface Verdict {
  readonly own: MatchStanding
  /** The gain over the earlier run, in the seeds that have been played so far. */
  readonly change: Estimate | null
  /** The weakest house agent that the draft has not passed. */
  readonly next: MatchStanding | null
  /** By entrant. */
  readonly scores: readonly number[]
}

/**
 * @param results at least one seed
 * @param earlier a complete run with the same settings
 */
export function verdictOf(results: MatchResults, earlier: MatchResults | null): Verdict {
  const standings = rankMatch(results)
  const byEntrant = standings.toSorted((a, b) => a.index - b.index)
  const own = byEntrant[OWN]!
  const sameSeeds = earlier?.seeds.filter(({ seed }) => results.seeds.some(played => played.seed === seed))
  const before = sameSeeds?.map(({ entries }) => entries[OWN]!)
  return {
    own,
    change: before ? leadOf(own.results, before) : null,
    next: nextToBeat(standings, own),
    scores: byEntrant.map(({ score }) => score.mean)
  }
}
