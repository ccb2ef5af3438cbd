/** Tells an author whether a change has helped. */
import { estimate } from '../contest/contestRanking.ts'
import type { MatchResults } from './match.ts'
import { shownDifference } from './matchRanking.ts'
import { ROUNDING } from './sharedPlaces.ts'

export interface Comparison {
  /** The number of seeds that both versions have played. The other figures cover only those. */
  readonly seeds: number
  readonly before: number
  readonly after: number
  /** The difference of the two scores as they are shown. */
  readonly change: number
  /** Half the width of the change's 95 % confidence interval, or null if there are too few seeds. */
  readonly margin: number | null
  /** `same` means equal scores in every seed. `unclear` means that chance could explain the change. */
  readonly verdict: 'better' | 'worse' | 'unclear' | 'same'
}

/**
 * Compares two versions of one entry seed by seed, which cancels the luck that a seed brings to both.
 * @param index the entry's index in both matches. Seats follow from it, so the versions have the same seat in each seed.
 * @returns null if the matches share no seed, or differ in their rules or in whom the entry played
 */
export function compareVersions(earlier: MatchResults, later: MatchResults, index: number): Comparison | null {
  if (!haveSameConditions(earlier, later, index)) return null
  const earlierScores = new Map(earlier.seeds.map(({ seed, entries }) => [seed, entries[index]!.score]))
  const pairs = later.seeds
    .filter(({ seed }) => earlierScores.has(seed))
    .map(({ seed, entries }) => ({ before: earlierScores.get(seed)!, after: entries[index]!.score }))
  if (pairs.length === 0) return null
  const before = estimate(pairs.map(pair => pair.before)).mean
  const after = estimate(pairs.map(pair => pair.after)).mean
  const gains = pairs.map(pair => pair.after - pair.before)
  const { mean, margin } = estimate(gains)
  const figures = { seeds: pairs.length, before, after, change: shownDifference(after, before), margin }
  if (gains.every(gain => Math.abs(gain) <= ROUNDING)) return { ...figures, verdict: 'same' }
  if (margin === null || Math.abs(mean) <= margin) return { ...figures, verdict: 'unclear' }
  return { ...figures, verdict: mean > 0 ? 'better' : 'worse' }
}

function haveSameConditions(one: MatchResults, other: MatchResults, index: number): boolean {
  const conditionsOf = ({ settings, entrants }: MatchResults): string => {
    const rivals = entrants.map(({ kind, name, program }, each) => (each === index ? null : [kind, name, program]))
    return JSON.stringify([settings.level ?? 1, settings.blocks, rivals])
  }
  return conditionsOf(one) === conditionsOf(other)
}
