/**
 * Decides which entries share a place. Going down from the best score, an entry joins the place above it, unless one of
 * that place's entries is clearly ahead of it. So no place holds two entries that the seeds tell apart, however long a
 * chain of near ties is, and a lower score never has a better place.
 *
 * "Clearly" is a paired t-test over the seeds. Among many equal entries some pair always looks unequal, so the test's
 * 5 % is divided by the number of pairs that the place would hold (Bonferroni's correction).
 */
import { MIN_SEEDS_FOR_MARGIN } from '../contest/contestRanking.ts'

/** Scores that differ by less than this differ only in the rounding of their sums. */
export const ROUNDING = 1e-9
/** How often chance may pass for a clear lead. It matches the margins, which are 95 % intervals. */
const SIGNIFICANCE = 0.05

/**
 * With too few seeds for a test, only equal scores share a place.
 * @param scores each entry's score in each seed, from the highest mean
 * @returns each entry's place, such as 1, 1, 3
 */
export function placesOf(scores: readonly (readonly number[])[]): number[] {
  let first = 0
  return scores.map((own, row) => {
    const above = scores.slice(first, row)
    const pairs = (above.length * (above.length + 1)) / 2
    if (above.some(other => isAhead(other, own, SIGNIFICANCE / pairs))) first = row
    return first + 1
  })
}

function isAhead(one: readonly number[], other: readonly number[], significance: number): boolean {
  const leads = one.map((score, seed) => score - other[seed]!)
  const count = leads.length
  const mean = leads.reduce((sum, lead) => sum + lead, 0) / count
  if (mean <= ROUNDING) return false
  if (count < MIN_SEEDS_FOR_MARGIN) return true
  const variance = leads.reduce((sum, lead) => sum + (lead - mean) ** 2, 0) / (count - 1)
  return studentTail(mean / Math.sqrt(variance / count), count - 1) < significance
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
