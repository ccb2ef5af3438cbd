/** The oldest supported rules version. All later versions use the same state encoding. */
export const STATE_VERSION = 3
/**
 * The latest version of the state transition rules. A network starts with the version in its
 * genesis and upgrades by transaction. Every block is therefore validated by the rules under which
 * it was built. Each version adds:
 * - 3: the basic consensus rules, R1 to R12.
 * - 4: recovery after validators leave, R13 to R17.
 * - 5: plots made of pages, and faster changes of the block interval.
 * - 6: voting weight by proved disk space.
 * - 7: the list of agents that may be present (the attendance list).
 * - 8: a bounded committee (R20), a light node's registration in one transaction, and leases.
 * - 9: a queue for seats that new keys cannot hold up, and in which absent members keep their place;
 *   channels (R21).
 */
export const RULES_VERSION = 9
/**
 * The newest version to which an older room upgrades. Version 8 needs a committee size in the
 * genesis, and staying below it lets tabs of earlier releases remain in their rooms.
 */
export const HIGHEST_UPGRADE = 7
/** The first rules version in which validators can leave without halting the room (R13 to R17). */
export const LEAVING_RULES = 4
/**
 * The first rules version in which new proof-of-space plots are made of pages of eight leaves. Such
 * leaves are cheaper to store than to compute, and a challenge selects one leaf per page.
 */
export const PAGE_RULES = 5
/**
 * The first rules version in which a change of the block interval takes effect without needless
 * delay (R10).
 */
export const PACE_RULES = 5
/**
 * The first rules version that limits how long a sole validator waits for blocks from better-ranked
 * proposers that have left (R3).
 */
export const LONE_RULES = 5
/**
 * The first rules version in which plot owners regularly submit small proofs of their disk space
 * (shares). Where disk space determines voting weight, only the proved amount then counts.
 */
export const SHARE_RULES = 6
/**
 * The first rules version in which the state lists the agents that may be present, so that a block
 * need not read the others (see attendance.ts).
 */
export const ATTENDANCE_RULES = 7
/** The first rules version in which a room can limit how many members vote at once (R20). */
export const COMMITTEE_RULES = 8
/** The first rules version that rejects a custom action if it would overfill a list in the kind's memory. */
export const CUSTOM_LIMIT_RULES = 8
/**
 * The first rules version in which a member that is away keeps its place in the queue for seats, and
 * neither new keys nor members without weight delay the others (R20).
 */
export const QUEUE_RULES = 9
/** The first rules version that has channels (R21). */
export const CHANNEL_RULES = 9
