/** Arranges a ranking as a podium. Those who share a place stand on one step, however many they are. */
import type { MatchStanding } from '#shared/match/matchRanking'

/** The last place that has a step. */
const LAST_STEP = 3
/** The most names that fit on a step, and in the list beside the steps. */
const MAX_ON_STEP = 24
const MAX_BESIDE = 7

interface Step {
  readonly rank: number
  readonly named: readonly MatchStanding[]
  /** The number of further entries in this place. */
  readonly unnamed: number
}

export function podiumOf(standings: readonly MatchStanding[]): { steps: Step[]; beside: MatchStanding[] } {
  const ranks = [...new Set(standings.map(({ rank }) => rank))].filter(rank => rank <= LAST_STEP)
  const steps = ranks.map((rank): Step => {
    const sharers = standings.filter(standing => standing.rank === rank)
    const named = sharers.slice(0, MAX_ON_STEP)
    return { rank, named, unnamed: sharers.length - named.length }
  })
  const beside = standings.filter(({ rank }) => rank > LAST_STEP).slice(0, MAX_BESIDE)
  return { steps, beside }
}
