/**
 * Constants that describe a plot's leaves, shared by the state and the families. The leaves
 * themselves are computed elsewhere.
 */

/**
 * Leaf function 1 computes each leaf with one SHA-256. Computing a leaf costs no more than scoring
 * it, so an owner can commit to space without storing it.
 */
export const LEAF_FUNCTION = 1
/**
 * Leaf function 2 computes leaves a page at a time. Computing a page costs several hundred times as
 * much as reading a stored leaf.
 */
export const PAGE_FUNCTION = 2
/** The number of leaves in a page. */
export const PAGE_LEAVES = 8
/** Proved space is counted in this many parts per page, so that small rooms can be measured too. */
export const PAGE_PARTS = 256

/**
 * Returns the leaf function that a new plot must use.
 * @param requiresPages whether the current rules require plots made of pages
 */
export const leafFunctionFor = (requiresPages: boolean): number => (requiresPages ? PAGE_FUNCTION : LEAF_FUNCTION)
