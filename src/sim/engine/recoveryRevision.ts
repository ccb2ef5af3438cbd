/**
 * Identifies the revision of the recovery rules (R13 to R15) that produced a recording or run file.
 * Files from older releases have no revision. Their nodes used different timers, so a replay cannot
 * match them exactly. This is not a rules version, because chains and messages are unchanged.
 */
export const RECOVERY_REVISION = 2
