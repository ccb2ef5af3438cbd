/**
 * Marks recordings and run files with the recovery rules (R13 to R15) that produced them. Files of
 * releases up to 9675733 have no marker. Their nodes used other timers, so a replay cannot match
 * them exactly. This is not a rules version: chains and messages are the same.
 */
export const RECOVERY_REVISION = 2
