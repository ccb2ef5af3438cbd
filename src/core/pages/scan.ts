/**
 * Scans a range of leaves for the best answer to a challenge and for shares. This is a miner's
 * inner loop.
 */
import { hashInto } from '@chainsafe/as-sha256'
import { compareBytes, concat } from '../bytes'
import { HASH_BYTES, sha256 } from '../crypto/hash'
import { MAX_SHARES } from '../limits'
import { firstWordOfShares, isShare } from './question'

export interface Looked {
  /** The leaf with the lowest score, or null if no score is below the given bound. */
  best: Scored | null
  /**
   * Indices of the first leaves that qualify as shares (see challenge.ts), in ascending order.
   * There are at most `MAX_SHARES`, the limit of one transaction.
   */
  shares: number[]
}

export interface Scored {
  /** The leaf's index within the scanned range. */
  index: number
  /** The SHA-256 of challenge and leaf, read as a big-endian number. Lower is better. */
  score: Uint8Array
}

/** The number of leaves scored in one batch (64 KiB). */
const TOGETHER = 2048

/** Returns the first 32-bit word of each leaf's score, for at most `BATCH_LEAVES` leaves. */
export type FirstWords = (challenge: Uint8Array, leaves: Uint8Array) => Uint32Array

/** Size of one hash input, which is a challenge and a leaf. */
const PAIR_BYTES = 2 * HASH_BYTES
const pairs = new Uint8Array(TOGETHER * PAIR_BYTES)
const scores = new Uint8Array(TOGETHER * HASH_BYTES)

/**
 * Scores leaves with the general SHA-256 library, which is always loaded. The scorer in fastScan.ts
 * takes a third of the time.
 */
const inPairs: FirstWords = (challenge, leaves) => {
  const count = leaves.length / HASH_BYTES
  for (let i = 0; i < count; i++) {
    pairs.set(challenge, i * PAIR_BYTES)
    pairs.set(leaves.subarray(i * HASH_BYTES, (i + 1) * HASH_BYTES), i * PAIR_BYTES + HASH_BYTES)
  }
  hashInto(pairs.subarray(0, count * PAIR_BYTES), scores.subarray(0, count * HASH_BYTES))
  return Uint32Array.from({ length: count }, (_, i) => wordAt(scores, i * HASH_BYTES))
}

const wordAt = (bytes: Uint8Array, place: number): number =>
  ((bytes[place]! << 24) | (bytes[place + 1]! << 16) | (bytes[place + 2]! << 8) | bytes[place + 3]!) >>> 0

const scoreAt = (challenge: Uint8Array, leaves: Uint8Array, index: number): Uint8Array =>
  sha256(concat(challenge, leaves.subarray(index * HASH_BYTES, (index + 1) * HASH_BYTES)))

/**
 * @param leaves the concatenated leaves
 * @param below the best leaf is reported only if its score is below this bound
 * @param difficulty the space per share, in 1/256 pages; 0 disables the search for shares
 * @param scorer computes the first word of each score
 */
export function lookThrough(challenge: Uint8Array, leaves: Uint8Array, below: Uint8Array | null, difficulty = 0, wordsOf = inPairs): Looked {
  const looked: Looked = { best: null, shares: [] }
  let shareWord = difficulty === 0 ? -1 : firstWordOfShares(difficulty)
  let bound = below === null ? 0xffff_ffff : wordAt(below, 0)
  for (let first = 0; first < leaves.length; first += TOGETHER * HASH_BYTES) {
    const run = leaves.subarray(first, first + TOGETHER * HASH_BYTES)
    const words = wordsOf(challenge, run)
    for (let i = 0; i < words.length; i++) {
      const word = words[i]!
      // The first word rules out most leaves. The full score is computed only for the remaining
      // candidates.
      if (word > bound && word > shareWord) continue
      const index = first / HASH_BYTES + i
      const score = scoreAt(challenge, leaves, index)
      // Stop collecting at the limit. In a room that has measured little space so far, most leaves
      // of a large plot would qualify.
      if (word <= shareWord && isShare(score, difficulty) && looked.shares.push(index) >= MAX_SHARES) shareWord = -1
      const against = looked.best?.score ?? below
      if (word > bound || (against !== null && compareBytes(score, against) >= 0)) continue
      looked.best = { index, score }
      bound = word
    }
  }
  return looked
}
