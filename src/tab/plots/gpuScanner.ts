/**
 * Searches a proof-of-space plot with WebGPU, which scores about a thousand of the plot's entries
 * (leaves) in parallel. Only the first word of each score is read back. The CPU recomputes the
 * score of every candidate (scan.ts), so a faulty GPU can miss a proof but never produce a false
 * one. Reading the plot and copying it to the GPU remain, so even an infinitely fast GPU would make a
 * scan only about three times as fast.
 */
import { HASH_BYTES } from '#core/crypto/hash'
import { leafOf, scoreOf } from '#core/plots/challenge'
import { scanLeaves } from '#core/plots/scan'
import { fillConstants, SCORE_OFFSETS } from '#core/plots/scoreCode'
import type { LeafScanner } from '#node/runtime/plots/plotFile'
import { compileGpuProgram } from './gpuProgram.ts'

/** Threads per workgroup. Each thread scores one entry (leaf) of the proof-of-space plot. */
const WORKGROUP_SIZE = 64
/**
 * Size of the input shared by all leaves, in the layout of scoreCode.ts: the constants for both
 * SHA-256 blocks, the challenge and the initial hash state.
 */
const SHARED_INPUT_BYTES = SCORE_OFFSETS.start + HASH_BYTES
const [PADDING, CHALLENGE, START] = [SCORE_OFFSETS.padding / 4, SCORE_OFFSETS.challenge / 4, SCORE_OFFSETS.start / 4]

/**
 * Computes the SHA-256 of challenge and leaf, like scoreCode.ts. The second block is constant, so
 * its message schedule is precomputed among the constants.
 */
const SHADER = `
@group(0) @binding(0) var<storage, read> fixedWords: array<u32>;
@group(0) @binding(1) var<storage, read> leaves: array<u32>;
@group(0) @binding(2) var<storage, read_write> scores: array<u32>;

fn rotateRight(value: u32, bits: u32) -> u32 { return (value >> bits) | (value << (32u - bits)); }
fn swapBytes(value: u32) -> u32 { return (value << 24u) | ((value << 8u) & 0xff0000u) | ((value >> 8u) & 0xff00u) | (value >> 24u); }

fn round(v: array<u32, 8>, word: u32) -> array<u32, 8> {
  let one = v[7] + (rotateRight(v[4], 6u) ^ rotateRight(v[4], 11u) ^ rotateRight(v[4], 25u)) + ((v[4] & v[5]) ^ (~v[4] & v[6])) + word;
  let two = (rotateRight(v[0], 2u) ^ rotateRight(v[0], 13u) ^ rotateRight(v[0], 22u)) + ((v[0] & v[1]) ^ (v[0] & v[2]) ^ (v[1] & v[2]));
  return array<u32, 8>(one + two, v[0], v[1], v[2], v[3] + one, v[4], v[5], v[6]);
}

@compute @workgroup_size(${WORKGROUP_SIZE})
fn main(@builtin(global_invocation_id) thread: vec3<u32>) {
  let number = thread.x;
  if (number >= arrayLength(&scores)) { return; }
  var words: array<u32, 16>;
  var start: array<u32, 8>;
  for (var i = 0u; i < 8u; i++) {
    words[i] = fixedWords[${CHALLENGE}u + i];
    words[8u + i] = swapBytes(leaves[8u * number + i]);
    start[i] = fixedWords[${START}u + i];
  }
  var state = start;
  for (var i = 0u; i < 64u; i++) {
    if (i >= 16u) {
      let early = words[(i + 1u) % 16u];
      let late = words[(i + 14u) % 16u];
      words[i % 16u] += (rotateRight(early, 7u) ^ rotateRight(early, 18u) ^ (early >> 3u)) + words[(i + 9u) % 16u] + (rotateRight(late, 17u) ^ rotateRight(late, 19u) ^ (late >> 10u));
    }
    state = round(state, fixedWords[i] + words[i % 16u]);
  }
  for (var i = 0u; i < 8u; i++) { state[i] += start[i]; }
  let between = state[0];
  for (var i = 0u; i < 64u; i++) { state = round(state, fixedWords[${PADDING}u + i]); }
  scores[number] = state[0] + between;
}`

/** @returns null if no GPU is available to WebGPU */
export async function createGpuScanner(): Promise<LeafScanner | null> {
  const run = await compileGpuProgram(SHADER)
  if (run === null) return null
  const sharedInput = new ArrayBuffer(SHARED_INPUT_BYTES)
  fillConstants(sharedInput)
  const computeFirstWords = async (challenge: Uint8Array, leaves: Uint8Array): Promise<Uint32Array> => {
    const count = leaves.length / HASH_BYTES
    const challengeView = new DataView(challenge.buffer, challenge.byteOffset)
    new Uint32Array(sharedInput, SCORE_OFFSETS.challenge, HASH_BYTES / 4).forEach(
      (_, i, words) => (words[i] = challengeView.getUint32(4 * i))
    )
    return new Uint32Array(
      await run(
        [{ bytes: sharedInput }, { bytes: leaves as Uint8Array<ArrayBuffer> }, { size: 4 * count }],
        2,
        Math.ceil(count / WORKGROUP_SIZE)
      )
    )
  }
  return async (challenge, leaves, below, difficulty) => {
    const words = await computeFirstWords(challenge, leaves)
    const sampleIndex = Math.floor(Math.random() * words.length)
    const score = scoreOf(challenge, leafOf(leaves, sampleIndex))
    if (new DataView(score.buffer, score.byteOffset).getUint32(0) !== words[sampleIndex])
      throw new Error('The graphics card computed a different score from the processor.')
    let at = 0
    return scanLeaves(challenge, leaves, below, difficulty, (_, run) =>
      words.subarray(at, (at += run.length / HASH_BYTES))
    )
  }
}
