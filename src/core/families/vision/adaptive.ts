/**
 * Computes the timing parameters for the `adaptive` mode of the vision family, which draws a
 * proposer and its backups by lottery. The parameters are the number of backups, the random
 * proposal delay (jitter) and the slot length. They depend only on the chain state and use integer
 * arithmetic, so all nodes get the same values.
 */

/**
 * Backups are added until the chance that the lottery winner and all its backups are unreliable is
 * at most one in this number. An agent is unreliable if it missed its last turn to propose.
 */
const ALL_UNRELIABLE_ODDS = 1024n
/**
 * The number of eligible proposers at which the random proposal delay (jitter) reaches its full
 * length. With fewer proposers the delay shrinks proportionally, because fewer proposals can
 * collide.
 */
const FULL_JITTER_POOL = 8
/**
 * The slot length grows by 1/4 of its value when a reliable proposer misses its turn. It therefore
 * reaches its maximum within a few heights.
 */
const TIMEOUT_GROWTH_DIVISOR = 4
/**
 * The slot length shrinks by 1/32 of its value after a block for which no reliable proposer missed
 * its turn. It shrinks more slowly than it grows, to avoid oscillation.
 */
const TIMEOUT_DECAY_DIVISOR = 32
/**
 * The maximum slot length, as a multiple of the configured slot length. By default the maximum is
 * 4.8 s, which exceeds the latency of any usable link.
 */
const MAX_TIMEOUT_FACTOR = 4

/**
 * Returns the number of backup proposers to draw. The number keeps the probability that the winner
 * and all its backups are unreliable at or below 1/1,024.
 * @param pool the number of eligible proposers
 * @param unreliable the number of eligible proposers that missed their last turn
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
 * Returns the new slot length after a block. The slot grows only if a previously reliable proposer
 * missed its turn, because that suggests high latency. A miss by an agent that was already offline
 * says nothing about latency.
 * @param slotMs the configured slot length, which is also the minimum
 */
export function timeoutAfterBlock(timeoutMs: number, slotMs: number, skippedReliable: boolean): number {
  if (skippedReliable)
    return Math.min(slotMs * MAX_TIMEOUT_FACTOR, timeoutMs + Math.floor(timeoutMs / TIMEOUT_GROWTH_DIVISOR))
  return Math.max(slotMs, timeoutMs - Math.ceil(timeoutMs / TIMEOUT_DECAY_DIVISOR))
}
