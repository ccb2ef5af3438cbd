/**
 * Computes the number of backup proposers, the jitter and the slot length (claim timeout) for the
 * `adaptive` mode of the vision family. They depend only on chain state and use integer arithmetic,
 * so all nodes get the same values.
 */

/**
 * A list of proposers is long enough when the probability that all of them are unreliable is at
 * most one in this many.
 */
const ALL_UNRELIABLE_ODDS = 1024n
/**
 * With fewer eligible proposers than this, the random proposal delay (jitter) shrinks
 * proportionally, because fewer proposals can collide.
 */
const FULL_JITTER_POOL = 8
/**
 * The slot length (claim timeout) grows by a quarter when a reliable proposer is skipped, so it
 * reaches its maximum within a few heights.
 */
const TIMEOUT_GROWTH_DIVISOR = 4
/**
 * The slot length (claim timeout) shrinks by 1/32 after a block that skipped no reliable proposer.
 * It shrinks more slowly than it grows, to avoid oscillation.
 */
const TIMEOUT_DECAY_DIVISOR = 32
/**
 * The slot length (claim timeout) is capped at this multiple of the configured value. The default
 * cap of 4.8 s exceeds the latency of any usable link.
 */
const MAX_TIMEOUT_FACTOR = 4

/**
 * Returns how many backup proposers are needed so that at most 1 list in 1,024 contains only
 * unreliable proposers.
 * @param pool the number of eligible proposers
 * @param unreliable the number of them that missed their last turn
 * @param maxBackups the configured number of backups
 * @returns a number from 1 to `maxBackups`, or 0 if `maxBackups` is 0
 */
export function backupsByAvailability(pool: number, unreliable: number, maxBackups: number): number {
  let bad = BigInt(unreliable)
  let all = BigInt(pool)
  let backups = 0
  for (; backups < maxBackups && (backups === 0 || bad * ALL_UNRELIABLE_ODDS > all); backups++) {
    bad *= BigInt(Math.max(0, unreliable - backups - 1))
    all *= BigInt(Math.max(1, pool - backups - 1))
  }
  return backups
}

/**
 * Scales the random proposal delay (jitter) by the number of eligible proposers. The result is in
 * milliseconds.
 */
export function jitterByPool(jitterMs: number, pool: number): number {
  return Math.floor((jitterMs * (Math.min(pool, FULL_JITTER_POOL) - 1)) / (FULL_JITTER_POOL - 1))
}

/**
 * Returns the slot length (claim timeout) after a block. A block from a backup proposer indicates
 * high latency only if it skipped an agent that was reliable until then. Skipping an agent that was
 * already offline is no such evidence.
 * @param slotMs the configured slot length, which is also the minimum
 */
export function timeoutAfterBlock(timeoutMs: number, slotMs: number, skippedReliable: boolean): number {
  if (skippedReliable)
    return Math.min(slotMs * MAX_TIMEOUT_FACTOR, timeoutMs + Math.floor(timeoutMs / TIMEOUT_GROWTH_DIVISOR))
  return Math.max(slotMs, timeoutMs - Math.ceil(timeoutMs / TIMEOUT_DECAY_DIVISOR))
}
