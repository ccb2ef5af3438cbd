/**
 * Decides which entries share a place. Going down from the best score, an entry joins the place above it, unless one of
 * that place's entries is clearly ahead of it. So no place holds two entries that the seeds tell apart, however long a
 * chain of near ties is, and a lower score never has a better place.
 *
 * "Clearly" is a paired t-test over the seeds. Among many equal entries some pair always looks unequal, so the test's
 * 5 % is divided by the number of pairs that the place would hold (Bonferroni's correction). The noise is estimated in
 * two ways, and either may show the lead. One pair's scores say too little about it for so strict a test, and those of
 * the whole place would let one erratic entry hide everyone's leads.
 */
import { MIN_SEEDS_FOR_MARGIN } from '../contest/contestRanking.ts'

/** One entry's score in each seed. */
type Scores = readonly number[]

/** Scores that differ by less than this differ only in the rounding of their sums. */
export const ROUNDING = 1e-9
/** How often chance may pass for a clear lead. It matches the margins, which are 95 % intervals. */
const SIGNIFICANCE = 0.05

/**
 * With too few seeds for a test, only equal scores share a place.
 * @param scores from the highest mean
 * @returns each entry's place, such as 1, 1, 3
 */
export function placesOf(scores: readonly Scores[]): number[] {
  let first = 0
  return scores.map((own, row) => {
    const above = scores.slice(first, row)
    const pairs = (above.length * (above.length + 1)) / 2
    const groups = [...above.map(other => [other, own]), [...above, own]]
    if (groups.some(group => firstLeadsLast(group, SIGNIFICANCE / pairs))) first = row
    return first + 1
  })
}

const meanOf = (values: Scores): number => values.reduce((sum, value) => sum + value, 0) / values.length

/** The noise is what is left of the group's scores without each entry's strength and each seed's luck. */
function firstLeadsLast(group: readonly Scores[], significance: number): boolean {
  const means = group.map(meanOf)
  const lead = means[0]! - means.at(-1)!
  const seeds = group[0]!.length
  if (lead <= ROUNDING) return false
  if (seeds < MIN_SEEDS_FOR_MARGIN) return true
  let squares = 0
  for (let seed = 0; seed < seeds; seed++) {
    const deviations = group.map((scores, entry) => scores[seed]! - means[entry]!)
    const luck = meanOf(deviations)
    for (const deviation of deviations) squares += (deviation - luck) ** 2
  }
  const freedom = (group.length - 1) * (seeds - 1)
  const standardError = Math.sqrt((2 * squares) / freedom / seeds)
  return studentTail(lead / standardError, freedom) < significance
}

/** The probability that Student's t lies outside ±`t`, by its finite series for whole degrees of freedom. */
function studentTail(t: number, freedom: number): number {
  const angle = Math.atan(t / Math.sqrt(freedom))
  const cosine = Math.cos(angle)
  const isOdd = freedom % 2 === 1
  let term = isOdd ? cosine : 1
  let sum = 0
  for (let power = isOdd ? 1 : 0; power < freedom; power += 2) {
    sum += term
    term *= (cosine * cosine * (power + 1)) / (power + 2)
  }
  const series = Math.sin(angle) * sum
  return 1 - (isOdd ? (2 / Math.PI) * (angle + series) : series)
}
