/**
 * Scores a range of plot leaves against a challenge. It finds the best leaf, and the leaves that
 * score well enough to count as shares (small proofs of disk space). This is a miner's inner loop.
 */
import { hashInto } from '@chainsafe/as-sha256'
import { compareBytes, concat } from '../encoding/bytes.ts'
import { HASH_BYTES, sha256 } from '../crypto/hash.ts'
import { MAX_SHARES } from '../limits.ts'
import { maxShareFirstWord, isShare } from './challenge.ts'

export interface ScanResult {
  /** The leaf with the lowest score, or null if no score is below the given bound. */
  best: ScoredLeaf | null
  /**
   * The indices of the first leaves that score well enough to be shares (small proofs of disk
   * space), in ascending order. The list holds at most `MAX_SHARES`, the limit of one transaction.
   */
  shares: number[]
}

export interface ScoredLeaf {
  /** The leaf's index within the scanned range. */
  index: number
  /** The SHA-256 of challenge and leaf, read as a big-endian number. Lower is better. */
  score: Uint8Array
}

/** The number of leaves scored in one batch (64 KiB). */
const BATCH_LEAVES = 2048

/** Returns the first 32-bit word of each leaf's score, for at most `BATCH_LEAVES` leaves. */
export type BatchScorer = (challenge: Uint8Array, leaves: Uint8Array) => Uint32Array

/** Size of one hash input, which is a challenge and a leaf. */
const PAIR_BYTES = 2 * HASH_BYTES
const pairs = new Uint8Array(BATCH_LEAVES * PAIR_BYTES)
const scores = new Uint8Array(BATCH_LEAVES * HASH_BYTES)

/**
 * Scores leaves with the general SHA-256 library, which is always loaded. The scorer in fastScan.ts
 * takes a third of the time.
 */
const libraryScorer: BatchScorer = (challenge, leaves) => {
  const count = leaves.length / HASH_BYTES
  for (let i = 0; i < count; i++) {
    pairs.set(challenge, i * PAIR_BYTES)
    pairs.set(leaves.subarray(i * HASH_BYTES, (i + 1) * HASH_BYTES), i * PAIR_BYTES + HASH_BYTES)
  }
  hashInto(pairs.subarray(0, count * PAIR_BYTES), scores.subarray(0, count * HASH_BYTES))
  return Uint32Array.from({ length: count }, (_, i) => wordAt(scores, i * HASH_BYTES))
}

const wordAt = (bytes: Uint8Array, offset: number): number =>
  ((bytes[offset]! << 24) | (bytes[offset + 1]! << 16) | (bytes[offset + 2]! << 8) | bytes[offset + 3]!) >>> 0

const scoreAt = (challenge: Uint8Array, leaves: Uint8Array, index: number): Uint8Array =>
  sha256(concat(challenge, leaves.subarray(index * HASH_BYTES, (index + 1) * HASH_BYTES)))

/**
 * Finds the best-scoring leaf and the shares among these leaves.
 * @param leaves the concatenated leaves
 * @param below the best leaf is reported only if its score is below this bound
 * @param difficulty the disk space that yields one share on average, in 1/256 pages; 0 disables the
 *   search for shares
 * @param scorer computes the first word of each score
 */
export function scanLeaves(
  challenge: Uint8Array,
  leaves: Uint8Array,
  below: Uint8Array | null,
  difficulty = 0,
  scorer = libraryScorer
): ScanResult {
  const result: ScanResult = { best: null, shares: [] }
  let shareWord = difficulty === 0 ? -1 : maxShareFirstWord(difficulty)
  let bound = below === null ? 0xffff_ffff : wordAt(below, 0)
  for (let first = 0; first < leaves.length; first += BATCH_LEAVES * HASH_BYTES) {
    const batch = leaves.subarray(first, first + BATCH_LEAVES * HASH_BYTES)
    const scorePrefixes = scorer(challenge, batch)
    for (let i = 0; i < scorePrefixes.length; i++) {
      const word = scorePrefixes[i]!
      // The first 32-bit word of the score rules out most leaves. The full score is computed only
      // for the remaining candidates.
      if (word > bound && word > shareWord) continue
      const index = first / HASH_BYTES + i
      const score = scoreAt(challenge, leaves, index)
      // Stop collecting shares (leaves that meet the difficulty) at the limit. In a new room the
      // difficulty is so low that most leaves of a large plot would qualify.
      if (word <= shareWord && isShare(score, difficulty) && result.shares.push(index) >= MAX_SHARES) shareWord = -1
      const scoreToBeat = result.best?.score ?? below
      if (word > bound || (scoreToBeat !== null && compareBytes(score, scoreToBeat) >= 0)) continue
      result.best = { index, score }
      bound = word
    }
  }
  return result
}
