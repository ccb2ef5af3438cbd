/** Looks through a run of leaves for a challenge: what a miner does all day. */
import { hashInto } from '@chainsafe/as-sha256'
import { compareBytes, concat } from '../bytes'
import { HASH_BYTES, sha256 } from '../crypto/hash'
import { MAX_SHARES } from '../limits'
import { firstWordOfShares, isShare } from './question'

/** What a run has to say. */
export interface Looked {
  /** The lowest score; null: none is below what was known. */
  best: Scored | null
  /** Places of the first leaves that show how much space there is (question.ts), ascending: no more than somebody can show. */
  shares: number[]
}

export interface Scored {
  /** Place in the run. */
  index: number
  /** SHA-256 of challenge and leaf; the lower the better, as a big-endian number. */
  score: Uint8Array
}

/** Leaves that are scored together, 64 KiB of them. */
const TOGETHER = 2048

/** The first words of the scores of at most TOGETHER leaves. */
export type FirstWords = (challenge: Uint8Array, leaves: Uint8Array) => Uint32Array

/** A challenge and a leaf. */
const PAIR_BYTES = 2 * HASH_BYTES
const pairs = new Uint8Array(TOGETHER * PAIR_BYTES)
const scores = new Uint8Array(TOGETHER * HASH_BYTES)

/** By the library that hashes everything else, which is here anyway. fastScan.ts takes a third of the time. */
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
 * @param leaves one after another
 * @param below only a lower score is of interest as the best
 * @param difficulty in parts of a page; 0: nobody asks for shares
 * @param wordsOf how leaves are scored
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
      // Equal first words are rare: then all of both scores decides.
      if (word > bound && word > shareWord) continue
      const index = first / HASH_BYTES + i
      const score = scoreAt(challenge, leaves, index)
      // In a room that knew of little space until now, most leaves of a large plot would do.
      if (word <= shareWord && isShare(score, difficulty) && looked.shares.push(index) >= MAX_SHARES) shareWord = -1
      const against = looked.best?.score ?? below
      if (word > bound || (against !== null && compareBytes(score, against) >= 0)) continue
      looked.best = { index, score }
      bound = word
    }
  }
  return looked
}
