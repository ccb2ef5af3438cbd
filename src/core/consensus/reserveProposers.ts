/**
 * Limits who builds a block in a large room (R2). Only the best valid block gets votes (R3), so the
 * other proposers stay in reserve until the round shows that they are needed. This affects liveness
 * only: an early block is as valid as a punctual one.
 */
import type { Family } from '../families/family.ts'

/**
 * The number of best-ranked proposers that start a round in which all could propose at once. With
 * two, an absent proposer costs one slot, as it does when all propose.
 */
export const LEADING_RANKS = 2

/**
 * The number of slots after which a round without a certificate counts as stalled. The node then
 * starts to build a provisional (tentative) chain.
 */
export const TENTATIVE_AFTER_SLOTS = 6

/**
 * How many ranks become due per slot once a round has stalled. The small side of a partition needs
 * a block to build on, and its best proposer may rank last.
 */
const STALLED_RANKS_PER_SLOT = 4

/** The authority's longest wait, because recovery needs a block as soon as a round is overdue (R14). */
const AUTHORITY_WAIT_SLOTS = 2

/** Whether the family lets every ranked agent propose when the round starts. */
export const isSimultaneous = ({ compact, voting }: Family): boolean => compact || voting === 'arrival'

/** Returns how many slots into the round a proposer builds: at least one slot before its vote time. */
export function reserveWaitSlots(rank: number, isAuthority: boolean): number {
  const slots = Math.max(0, rank + 1 - LEADING_RANKS)
  if (isAuthority) return Math.min(slots, AUTHORITY_WAIT_SLOTS)
  return Math.min(slots, TENTATIVE_AFTER_SLOTS + (slots - TENTATIVE_AFTER_SLOTS) / STALLED_RANKS_PER_SLOT)
}
