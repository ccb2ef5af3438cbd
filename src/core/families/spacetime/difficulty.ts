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
 * Expected proofs per slot. With one, more than a third of all slots would be empty, and an offline
 * owner would be similarly costly. With three, one slot in twenty is empty.
 */
const PROOFS_PER_SLOT = 3n
/**
 * Expected proofs below the target per window at the initial difficulty. This fills three slots.
 */
export const PROOFS_PER_WINDOW = 9n
/**
 * The difficulty is capped so that a window expects at least this many proofs. At the cap, one
 * window in e⁶ ≈ 400 is empty.
 */
const MIN_PROOFS_PER_WINDOW = 6n
/**
 * The largest owner's leaves count up to this multiple of all other owners' leaves combined,
 * because that owner may be offline or may not really store them.
 */
const MAX_LARGEST_SHARE = 2
/**
 * After each run of this many empty windows, the target doubles and score positions halve, so that
 * the chain cannot stall permanently.
 */
export const EASE_AFTER_WINDOWS = 20
/** The highest difficulty, because it is stored as a u64. */
const MAX_DIFFICULTY = (1n << 64n) - 1n
/** Bits in a score, which is a SHA-256 hash. */
const SCORE_BITS = 256n
const MAX_SCORE = (1n << SCORE_BITS) - 1n
/**
 * Score positions are measured in thousandths of a slot, so that the better of two proofs for one
 * slot can be proposed earlier.
 */
export const PERMILLE = 1000

/**
 * The state that spacetime carries from block to block. A difficulty of 0 means that no plot has
 * counted yet. The period is the span that the next adjustment measures.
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
 * Returns the leaf count against which scores are measured, with the largest owner's share capped.
 * A window has only a few slots. Without the cap, a dominant owner that is offline or never stored
 * its leaves would push all other proofs past the end of the window.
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
 * Returns the difficulty that a block must meet. The stored difficulty is capped so that a window
 * expects at least six proofs from the current leaves. Otherwise a network that lost most of its
 * space would stay slow for hundreds of blocks.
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
 * Returns how many times the requirements are halved in this window. The result is capped at the
 * bit length of a score, at which point every score passes.
 * @param window the number of empty windows since the parent
 */
function halvingsAt(window: number): bigint {
  return BigInt(Math.min(Number(SCORE_BITS), Math.floor(window / EASE_AFTER_WINDOWS)))
}

/** Returns the value that a score must be below to count in this window. */
export function targetOf(difficulty: bigint, window: number): bigint {
  return (MAX_SCORE / difficulty) << halvingsAt(window)
}

/**
 * Returns a score's position in its window, in thousandths of a slot. Positions ease together with
 * the target. Otherwise, if most of the space were offline, the few remaining proofs would fall
 * past the end of every window.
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
