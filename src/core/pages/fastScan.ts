/**
 * A SIMD version of the scan in scan.ts, for threads that read plots continuously. It is three
 * times as fast, and is a separate module because the rest of the app does not need its few
 * kilobytes of code.
 */
import { HASH_BYTES } from '../crypto/hash'
import { instantiate } from '../wasm/instance'
import { lookThrough } from './scan'
import type { FirstWords, Looked } from './scan'
import { fillConstants, PLACES, RUN_LEAVES, scoreModule } from './scoreCode'

function inVectors(): FirstWords {
  const { memory, run } = instantiate(scoreModule())
  const { buffer } = memory
  fillConstants(buffer)
  const [words, bench, scores] = [
    new Uint32Array(buffer, PLACES.challenge, 8),
    new Uint8Array(buffer, PLACES.leaves),
    new Uint32Array(buffer, PLACES.scores, RUN_LEAVES)
  ]
  return (challenge, leaves) => {
    const view = new DataView(challenge.buffer, challenge.byteOffset)
    for (let word = 0; word < words.length; word++) words[word] = view.getUint32(4 * word)
    bench.set(leaves)
    run(leaves.length / HASH_BYTES)
    return scores.subarray(0, leaves.length / HASH_BYTES)
  }
}

/** Set on first use. `scorer` is undefined if the browser has no SIMD support. */
let words: { by: FirstWords | undefined } | undefined

function fastest(): FirstWords | undefined {
  try {
    return inVectors()
  } catch {
    return undefined
  }
}

export function lookFast(challenge: Uint8Array, leaves: Uint8Array, below: Uint8Array | null, difficulty = 0): Looked {
  return lookThrough(challenge, leaves, below, difficulty, (words ??= { by: fastest() }).by)
}
