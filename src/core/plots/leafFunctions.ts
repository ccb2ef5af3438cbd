/**
 * Constants that describe the leaves of a proof-of-space plot. Both the state and the consensus
 * families use them. The leaves themselves are computed elsewhere.
 */

/**
 * Leaf function 1 computes each plot leaf with one SHA-256. Computing a leaf costs no more than
 * scoring it, so an owner can claim a plot without storing it on disk.
 */
export const LEAF_FUNCTION = 1
/**
 * Leaf function 2 computes leaves a page at a time. Computing a page costs several hundred times as
 * much as reading a stored leaf.
 */
export const PAGE_FUNCTION = 2
/** The number of leaves in a page. */
export const PAGE_LEAVES = 8
/**
 * Proved disk space is measured in fractions of a plot page, with this many parts per page. This
 * keeps the measurement precise in rooms with little disk space.
 */
export const PAGE_PARTS = 256

/** Returns the leaf function that a new plot must use, by default under the latest rules. */
export const leafFunctionFor = ({ pagedPlots } = { pagedPlots: true }): number =>
  pagedPlots ? PAGE_FUNCTION : LEAF_FUNCTION
