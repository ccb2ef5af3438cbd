/** Compares the blocks that agents won with their fair share, and tells a difference from luck. */
import type { Verdict } from '../../i18n/agent/agent.ts'

export interface Tally {
  blocks: number
  won: number
  /** The blocks that equal chances would give, and the variance of that number in a lottery. */
  fair: number
  variance: number
}

/** The tally of an agent that has not yet competed for a block. */
export const NO_BLOCKS: Tally = { blocks: 0, won: 0, fair: 0, variance: 0 }
/** The smallest fair share, in blocks, that is compared. Below it, the normal approximation is poor. */
const MIN_FAIR_BLOCKS = 10

export function withBlock({ blocks, won, fair, variance }: Tally, isWon: boolean, proposers: number): Tally {
  const chance = 1 / proposers
  return {
    blocks: blocks + 1,
    won: won + Number(isWon),
    fair: fair + chance,
    variance: variance + chance * (1 - chance)
  }
}

/**
 * Each tally is measured against its own fair share, because the number of proposers changes. A
 * difference counts from two standard deviations.
 * @param other omit it to compare with the fair share itself
 */
export function compareTally(tally: Tally, other?: Tally): Verdict {
  const both = other ? [tally, other] : [tally]
  if (both.some(({ fair }) => fair < MIN_FAIR_BLOCKS)) return 'tooFew'
  const lead = tally.won / tally.fair - (other ? other.won / other.fair : 1)
  const noise = Math.sqrt(both.reduce((sum, { fair, variance }) => sum + variance / fair ** 2, 0))
  return Math.abs(lead) <= 2 * noise ? 'same' : lead > 0 ? 'more' : 'fewer'
}
