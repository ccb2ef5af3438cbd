/**
 * Computes the difficulty, the score targets and the proposers' waits for proof of space, using
 * only integers. Each stored entry (leaf) gets a 256-bit score for each challenge, and lower scores
 * are better. Each challenge lasts for one time window of several slots. A score decides two
 * things:
 * - Whether the leaf is a valid proof. At difficulty d, the score must be below the target ⌊(2²⁵⁶ −
 *   1) / d⌋, which one leaf in d achieves on average. With n leaves in the network, a window has no
 *   valid proof with probability e^(−n/d).
 * - The slot in which its owner may propose. On average, score · n / 2²⁵⁶ leaves score better. The
 *   slot is that number divided by three, so each slot has about three proofs at any network size.
 */
import { ContainerType, UintBigintType, UintNumberType } from '../../encoding/ssz.ts'
import type { ValueOf } from '../../encoding/ssz.ts'

/** The number of blocks between two difficulty adjustments. */
export const RETARGET_BLOCKS = 100
/**
 * The divisor that damps difficulty adjustments. Each adjustment moves the difficulty only
 * 1/DAMPING of the way to the value that the recent block times suggest.
 */
export const DAMPING = 4n
/**
 * The expected number of proofs of space per time slot. With one, more than a third of all slots
 * would have no proof, and a single offline owner would often leave a slot empty too. With three,
 * only one slot in twenty has no proof.
 */
const PROOFS_PER_SLOT = 3n
/**
 * The expected number of valid proofs of space per challenge at the initial difficulty. These
 * proofs fill the first three slots of the challenge's time window.
 */
export const PROOFS_PER_WINDOW = 9n
/**
 * The minimum expected number of valid proofs of space per challenge. The difficulty is capped to
 * guarantee it. At that cap, about one challenge in 400 (e⁶) has no valid proof.
 */
const MIN_PROOFS_PER_WINDOW = 6n
/**
 * When the network's total disk space is estimated, the largest owner counts for at most this
 * multiple of all other owners combined. That owner may be offline or may not store its data.
 */
const MAX_LARGEST_SHARE = 2
/**
 * The number of consecutive challenges without a valid proof after which the difficulty halves. The
 * score target then doubles and every proposer's wait halves. This repeats, so the chain cannot
 * stall permanently.
 */
export const EASE_AFTER_WINDOWS = 20
/** The highest difficulty, because it is stored as a u64. */
const MAX_DIFFICULTY = (1n << 64n) - 1n
/** The number of bits in the score of a proof of space. A score is a SHA-256 hash. */
const SCORE_BITS = 256n
const MAX_SCORE = (1n << SCORE_BITS) - 1n
/**
 * The number of steps into which a time slot is divided. A proof's wait is measured in these
 * thousandths of a slot. Of two proofs in the same slot, the better one can therefore be proposed
 * earlier.
 */
export const PERMILLE = 1000

/**
 * The difficulty data that the chain state keeps from block to block for proof of space. A
 * difficulty of 0 means that no disk space has counted yet. The period is the span of blocks that
 * the next difficulty adjustment measures.
 */
export const SpaceMemory = new ContainerType({
  difficulty: new UintBigintType(8),
  /**
   * The timestamp (Unix ms) and height of the last block before the current difficulty adjustment
   * period.
   */
  periodStart: new UintBigintType(8),
  periodStartHeight: new UintNumberType(4)
})
export type SpaceMemory = ValueOf<typeof SpaceMemory>

function clampToMinOne(value: bigint): bigint {
  return value < 1n ? 1n : value
}

/**
 * Returns the total disk space against which proofs are scored, as a number of stored entries
 * (leaves). The largest owner's contribution is capped, because that owner may be offline or may
 * not store its data. Without the cap, all other owners' proofs could be scheduled after their
 * challenge has expired.
 * @param owners the number of leaves of each owner
 */
export function expectedLeaves(owners: Iterable<number>): bigint {
  let total = 0
  let largest = 0
  for (const leaves of owners) {
    total += leaves
    largest = Math.max(largest, leaves)
  }
  const others = total - largest
  return BigInt(others === 0 ? total : others + Math.min(largest, MAX_LARGEST_SHARE * others))
}

function difficultyFor(leaves: bigint, proofs: bigint): bigint {
  return (leaves + proofs - 1n) / proofs
}

/**
 * Derives the initial difficulty from the total disk space, given as a number of stored entries
 * (leaves). The first blocks therefore need not wait for difficulty adjustments. Returns 0 if there
 * is no disk space.
 */
export function initialDifficulty(leaves: bigint): bigint {
  return difficultyFor(leaves, PROOFS_PER_WINDOW)
}

/**
 * Returns the difficulty that a block must meet. The stored difficulty is capped so that the
 * current disk space yields at least six proofs per challenge window on average. Otherwise a
 * network that lost most of its disk space would stay slow for hundreds of blocks.
 */
export function effectiveDifficulty(stored: bigint, leaves: bigint): bigint {
  const difficulty = stored === 0n ? initialDifficulty(leaves) : stored
  const maxDifficulty = difficultyFor(leaves, MIN_PROOFS_PER_WINDOW)
  return clampToMinOne(difficulty < maxDifficulty ? difficulty : maxDifficulty)
}

/**
 * Returns the adjusted difficulty, d + (d · expected / actual − d) / DAMPING. It uses a single
 * division and rounds to the nearest integer, so that small difficulties also change.
 * @param expectedMs the target duration of the period
 * @param actualMs the actual duration of the period
 */
export function retarget(difficulty: bigint, expectedMs: bigint, actualMs: bigint): bigint {
  const actual = clampToMinOne(actualMs)
  const divisor = DAMPING * actual
  const next = (difficulty * ((DAMPING - 1n) * actual + expectedMs) + divisor / 2n) / divisor
  return next > MAX_DIFFICULTY ? MAX_DIFFICULTY : clampToMinOne(next)
}

/**
 * Returns the target duration of the blocks between two difficulty adjustments, in milliseconds. It
 * allows each block one block interval plus 1/16 of a slot.
 * Waiting for the best proof's slot takes 1/19 of a slot on average at any difficulty, because one
 * slot in 20 (e³) has no proof. The small remainder allows for challenges without a valid proof.
 * With windows of nine slots, the difficulty settles at about seven valid proofs per challenge.
 */
export function expectedPeriod(blockIntervalMs: number, slotMs: number): bigint {
  return BigInt(RETARGET_BLOCKS) * BigInt(blockIntervalMs) + (BigInt(RETARGET_BLOCKS) * BigInt(slotMs)) / 16n
}

/**
 * Returns how many times the difficulty is halved in this challenge window. The result is capped at
 * the bit length of a score, at which point every score passes.
 * @param window the number of windows without a valid proof since the parent
 */
function halvingsAt(window: number): bigint {
  return BigInt(Math.min(Number(SCORE_BITS), Math.floor(window / EASE_AFTER_WINDOWS)))
}

/**
 * Returns the score target for the challenge in this time window. A proof of space is valid only if
 * its score is below the target.
 */
export function targetOf(difficulty: bigint, window: number): bigint {
  return (MAX_SCORE / difficulty) << halvingsAt(window)
}

/**
 * Returns how long a proof with this score must wait after its challenge starts, in thousandths of
 * a slot. The wait halves whenever the score target doubles. Otherwise, if most disk space were
 * offline, the few remaining proofs would always be due after their challenge had expired.
 */
export function scorePositionPermille(score: bigint, leaves: bigint, window: number): number {
  return Number(
    (score * clampToMinOne(leaves >> halvingsAt(window)) * BigInt(PERMILLE)) / (PROOFS_PER_SLOT << SCORE_BITS)
  )
}

/** Reads a score as a big-endian integer for comparison. */
export function scoreNumber(score: Uint8Array): bigint {
  let value = 0n
  for (const byte of score) value = (value << 8n) | BigInt(byte)
  return value
}
