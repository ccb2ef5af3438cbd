/**
 * Identifies the revision of the recovery rules (R13 to R15) that produced a recording or run file.
 * Files from older releases have no revision. The nodes of those releases used different timers, so
 * a replay cannot match such files exactly. This number is separate from the chain's rules version,
 * because the revision changes neither blocks nor messages.
 */
export const RECOVERY_REVISION = 2
