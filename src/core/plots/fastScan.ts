/**
 * A SIMD version of the scan in scan.ts, for threads that read plots continuously. It is three
 * times as fast, and is a separate module because the rest of the app does not need its few
 * kilobytes of code.
 */
import { HASH_BYTES } from '../crypto/hash.ts'
import { instantiate } from '../crypto/wasm/instance.ts'
import { scanLeaves } from './scan.ts'
import type { BatchScorer, ScanResult } from './scan.ts'
import { fillConstants, SCORE_OFFSETS, RUN_LEAVES, scoreModule } from './scoreCode.ts'

function createSimdScorer(): BatchScorer {
  const { memory, run } = instantiate(scoreModule())
  const { buffer } = memory
  fillConstants(buffer)
  const challengeWords = new Uint32Array(buffer, SCORE_OFFSETS.challenge, 8)
  const leafBuffer = new Uint8Array(buffer, SCORE_OFFSETS.leaves)
  const scores = new Uint32Array(buffer, SCORE_OFFSETS.scores, RUN_LEAVES)
  return (challenge, leaves) => {
    const view = new DataView(challenge.buffer, challenge.byteOffset)
    for (let word = 0; word < challengeWords.length; word++) challengeWords[word] = view.getUint32(4 * word)
    leafBuffer.set(leaves)
    run(leaves.length / HASH_BYTES)
    return scores.subarray(0, leaves.length / HASH_BYTES)
  }
}

/**
 * Caches the SIMD leaf scorer, which is created on first use. `scorer` is undefined if the browser
 * has no SIMD support.
 */
let cached: { scorer: BatchScorer | undefined } | undefined

function trySimdScorer(): BatchScorer | undefined {
  try {
    return createSimdScorer()
  } catch {
    return undefined
  }
}

export function scanLeavesFast(
  challenge: Uint8Array,
  leaves: Uint8Array,
  below: Uint8Array | null,
  difficulty = 0
): ScanResult {
  return scanLeaves(challenge, leaves, below, difficulty, (cached ??= { scorer: trySimdScorer() }).scorer)
}
