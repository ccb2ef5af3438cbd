/** What backing (R22) is worth to each proposer, for views and agents. No rule depends on these fractions. */
import { BACKING_POINTS, pointsOf } from './backing.ts'
import type { Lender } from './backing.ts'

export interface Chances {
  /** The number of tickets in the draw: one for each proposer, and one for each lender up to as many again. */
  tickets: number
  /** Each proposer's chance of the first rank, in the order of the proposers. They add up to 1. */
  ofProposers: number[]
}

/** To forecast a move, pass the lenders as they would be after it. */
export function chancesOf(proposerCount: number, lenders: readonly Pick<Lender, 'backs'>[]): Chances {
  const lent = Math.min(lenders.length, proposerCount)
  // The fraction of the draws in which any one lender's ticket takes part.
  const lenderTurnShare = lenders.length === 0 ? 1 : lent / lenders.length
  const held = Array.from({ length: proposerCount }, () => 1)
  for (const { backs } of lenders) {
    const points = pointsOf(backs)
    for (const { proposer, reason } of backs) held[proposer]! += (lenderTurnShare * BACKING_POINTS[reason]) / points
  }
  const tickets = proposerCount + lent
  return { tickets, ofProposers: held.map(own => own / tickets) }
}
