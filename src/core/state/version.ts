/**
 * The version of the state schema. It is defined apart from the migrations so that a genesis can
 * refer to it without loading them.
 */
export const STATE_VERSION = 3
/**
 * The latest version of the state transition rules. A network starts with the version in its
 * genesis and upgrades by transaction, so every block is validated by the rules under which it was
 * built.
 * - 3: R1 to R12.
 * - 4: R13 to R17.
 * - 5: plots made of pages, and prompt changes of pace.
 * - 6: voting weight by proved space.
 * - 7: the attendance list.
 */
export const RULES_VERSION = 7
/** The first rules version in which validators can leave without halting the room (R13 to R17). */
export const LEAVING_RULES = 4
/**
 * The first rules version in which new plots are made of pages. Their leaves are cheaper to store
 * than to compute, and a challenge selects one leaf in eight.
 */
export const PAGE_RULES = 5
/**
 * The first rules version in which a change of the block interval takes effect without needless
 * delay (R10).
 */
export const PACE_RULES = 5
/**
 * The first rules version in which a sole validator does not wait for the turn of every proposer
 * that has left (R3).
 */
export const LONE_RULES = 5
/**
 * The first rules version in which plot owners prove their space with shares, and membership by
 * space uses the proved amount.
 */
export const SHARE_RULES = 6
/**
 * The first rules version in which the state lists the agents that may be present, so that a block
 * need not read the others (see attendance.ts).
 */
export const ATTENDANCE_RULES = 7
