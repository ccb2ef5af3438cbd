/** The treasury of networks whose genesis is derived again at every run, instead of being stored. */

/**
 * The treasury of simulated and test networks, in thousandths of a unit. The genesis hash seeds the
 * ranking, so another amount would give every seed, lab link and golden vector another history.
 */
export const FIXED_TREASURY = 1_000_000_000_000n
