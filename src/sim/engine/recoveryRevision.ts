/**
 * Identifies the behaviour of the node that produced a recording or run file. Raise it in a release
 * that changes when nodes send messages or set timers, because a replay cannot match an earlier
 * file exactly. The oldest files have no revision. This number is separate from the chain's rules
 * version, because it says nothing about which blocks are valid.
 */
export const RECOVERY_REVISION = 8

/** The first revision in which the authority's checkpoint takes effect only once it is stored. */
export const STORED_CHECKPOINT_REVISION = 4
