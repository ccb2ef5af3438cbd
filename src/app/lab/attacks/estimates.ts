/** Turns the counts of many runs into a rate with a confidence interval. */
import type { Tally } from '#shared/lab/longestChainAttacks'

/** A measured rate from 0 to 1, with the bounds of its confidence interval. */
export interface Estimate extends Tally {
  rate: number
  low: number
  high: number
}

/** The half-width of a 95 % confidence interval, in standard errors. */
const Z_95 = 1.96

export function sumOf(tallies: readonly Tally[]): Tally {
  return {
    hits: tallies.reduce((sum, { hits }) => sum + hits, 0),
    total: tallies.reduce((sum, { total }) => sum + total, 0)
  }
}

/** Wilson's interval for independent trials. It stays meaningful when none or all of them succeed. */
export function proportionOf({ hits, total }: Tally, z = Z_95): Estimate {
  const rate = hits / total
  const weight = (z * z) / total
  const centre = (rate + weight / 2) / (1 + weight)
  const margin = (z * Math.sqrt((rate * (1 - rate) + weight / 4) / total)) / (1 + weight)
  return { hits, total, rate, low: hits === 0 ? 0 : centre - margin, high: hits === total ? 1 : centre + margin }
}

/**
 * The interval for a share of blocks. A selfish miner wins its blocks in streaks, so they are not
 * independent trials, and the error must come from the spread between whole runs.
 * @param runs enough independent runs for the normal approximation, about 30 or more
 */
export function shareOf(runs: readonly Tally[], z = Z_95): Estimate {
  const { hits, total } = sumOf(runs)
  const rate = hits / total
  const squares = runs.reduce((sum, run) => sum + (run.hits - rate * run.total) ** 2, 0)
  const margin = (z * Math.sqrt((squares * runs.length) / (runs.length - 1))) / total
  return { hits, total, rate, low: Math.max(0, rate - margin), high: Math.min(1, rate + margin) }
}
