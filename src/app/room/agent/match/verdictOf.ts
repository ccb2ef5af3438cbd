/** Reduces the draft's match to what its author wants to know. */
import { compareVersions } from '#shared/match/compareVersions'
import type { Comparison } from '#shared/match/compareVersions'
import type { MatchResults } from '#shared/match/match'
import { nextToBeat, rankMatch } from '#shared/match/matchRanking'
import type { MatchStanding } from '#shared/match/matchRanking'
import { isSameProgram } from '../isSameProgram.ts'

/** The draft's index among the entrants. */
export const OWN = 0

/** From this many permille of the limit, a larger field or an unlucky turn can exhaust the fuel. */
export const HIGH_FUEL = 700

export interface Verdict {
  readonly standings: readonly MatchStanding[]
  readonly own: MatchStanding
  /** With the latest other version that has played the same field on the same level. */
  readonly comparison: Comparison | null
  /** The weakest house agent that the draft has not passed, or else the entry just ahead of it. */
  readonly next: MatchStanding | null
  /** In permille, over all seeds. Null without a script. */
  readonly peakFuel: number | null
}

export const haveSameDraft = (one: MatchResults, other: MatchResults): boolean =>
  isSameProgram(one.entrants[OWN]!.program, other.entrants[OWN]!.program)

/**
 * @param results at least one seed
 * @param history complete runs, oldest first
 */
export function verdictOf(results: MatchResults, history: readonly MatchResults[]): Verdict {
  const standings = rankMatch(results)
  const position = standings.findIndex(({ index }) => index === OWN)
  const own = standings[position]!
  const otherVersions = history.filter(earlier => !haveSameDraft(earlier, results))
  const comparisons = otherVersions.map(earlier => compareVersions(earlier, results, OWN))
  const peaks = own.results.flatMap(({ peakFuel }) => peakFuel ?? [])
  return {
    standings,
    own,
    comparison: comparisons.findLast(comparison => comparison !== null) ?? null,
    next: nextToBeat(standings, own) ?? standings[position - 1] ?? null,
    peakFuel: peaks.length === 0 ? null : Math.max(...peaks)
  }
}
