/**
 * Computes spacetime's difficulty, targets and score positions, using only integers. At difficulty
 * d, one leaf in d on average scores below the target ⌊(2²⁵⁶ − 1) / d⌋.
 *
 * A score is assessed in two ways:
 * - The expected number of better scores, score · leaves / 2²⁵⁶, determines its slot in the window.
 *   Each slot covers three expected scores at any network size, because on average 3 of n uniform
 *   scores are below 3/n.
 * - The target determines whether the score counts at all. With n leaves and difficulty d, a window
 *   is empty with probability e^(−n/d).
 */
import { ContainerType, UintBigintType, UintNumberType } from '../../encoding/ssz'
import type { ValueOf } from '../../encoding/ssz'

/** Blocks between difficulty adjustments. */
export const RETARGET_BLOCKS = 100
/** Each adjustment moves 1/DAMPING of the way to the difficulty that the last period suggests. */
export const DAMPING = 4n
/**
 * The expected number of proofs per slot. With one, more than a third of all slots would be empty,
 * and an offline owner would cause similar delays. With three, one slot in twenty is empty.
 */
const PROOFS_PER_SLOT = 3n
/**
 * The expected number of proofs that meet the target in one challenge window, at the initial
 * difficulty. These proofs fill three slots.
 */
export const PROOFS_PER_WINDOW = 9n
/**
 * The difficulty is capped so that a challenge window has at least this many valid proofs on
 * average. At the cap, one window in e⁶ ≈ 400 has none.
 */
const MIN_PROOFS_PER_WINDOW = 6n
/**
 * The largest owner's disk space counts up to this multiple of all other owners' disk space
 * combined. That owner may be offline or may not really store the data.
 */
const MAX_LARGEST_SHARE = 2
/**
 * After each run of this many challenge windows without a valid proof, the score target doubles and
 * each score's wait halves. The chain therefore cannot stall permanently.
 */
export const EASE_AFTER_WINDOWS = 20
/** The highest difficulty, because it is stored as a u64. */
const MAX_DIFFICULTY = (1n << 64n) - 1n
/** Bits in a score, which is a SHA-256 hash. */
const SCORE_BITS = 256n
const MAX_SCORE = (1n << SCORE_BITS) - 1n
/**
 * A score's position, which is its wait within a challenge window, is measured in thousandths of a
 * slot. The better of two proofs for one slot can therefore be proposed earlier.
 */
export const PERMILLE = 1000

/**
 * The state that the spacetime family carries from block to block. A difficulty of 0 means that no
 * disk space has counted yet. The period is the span of blocks that the next difficulty adjustment
 * measures.
 */
export const SpaceMemory = new ContainerType({
  difficulty: new UintBigintType(8),
  /** Timestamp (Unix milliseconds) and height of the block after which the period started. */
  periodStart: new UintBigintType(8),
  periodStartHeight: new UintNumberType(4)
})
export type SpaceMemory = ValueOf<typeof SpaceMemory>

function clampToMinOne(value: bigint): bigint {
  return value < 1n ? 1n : value
}

/**
 * Returns the total disk space, in plot leaves, against which scores are measured. The largest
 * owner's contribution is capped, because that owner may be offline or may not store its leaves.
 * Without the cap, all other owners' proofs could fall past the last slot of the challenge window.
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
 * Derives the first difficulty from the leaf count, so that the first blocks do not wait for
 * adjustments. Returns 0 if there are no leaves.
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
 * Returns the target duration of the blocks between two adjustments, in milliseconds. Every block
 * takes at least one interval. The best score also misses the first slot once in e³ ≈ 20 times,
 * which adds 1/19 of a slot on average. The target allows slightly more, 1/16 of a slot, which
 * leaves about seven proofs in a nine-slot window.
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

/** Returns the value that a score must be below to count in this window. */
export function targetOf(difficulty: bigint, window: number): bigint {
  return (MAX_SCORE / difficulty) << halvingsAt(window)
}

/**
 * Returns how far into its challenge window a score is due, in thousandths of a slot. This wait
 * halves whenever the target doubles. Otherwise, if most disk space were offline, the few remaining
 * proofs would fall past the end of every window.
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
