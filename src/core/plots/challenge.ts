/**
 * Derives the random challenges for proof-of-space plots, and scores a plot's leaves against them.
 * The same rules apply to the proof of space in a block and to shares, the smaller proofs that
 * determine voting weight.
 */
import { concat, u32le } from '../encoding/bytes.ts'
import { HASH_BYTES, sha256, taggedHash } from '../crypto/hash.ts'
import type { Plot } from '../schema.ts'
import { PAGE_FUNCTION, PAGE_LEAVES, PAGE_PARTS } from './leafFunctions.ts'
import { plotLeaf } from './leaves.ts'
import { plotPage } from './pages.ts'

/**
 * Returns the challenge against which plot leaves are scored. It derives from the random beacon and
 * never from a block hash, so a proposer cannot vary its block to get a favourable next challenge.
 * It is known one block ahead, so a miner can scan while the previous block is still being voted
 * on.
 * @param rankSeed the beacon value of height h − 2 on the block's own branch
 * @param window the number of time windows that have passed since the parent without a block. Each
 *   window has its own challenge.
 */
export function challengeOf(rankSeed: Uint8Array, height: number, window: number): Uint8Array {
  return taggedHash('challenge', rankSeed, u32le(height), u32le(window))
}

/**
 * Returns which of the eight leaf positions in a page the challenge selects. The leaves at that
 * position in all pages form a column. A miner needs to read only that column, a contiguous eighth
 * of the plot.
 */
export function columnOf(challenge: Uint8Array, root: Uint8Array): number {
  return taggedHash('plot-column', challenge, root)[0]! % PAGE_LEAVES
}

/**
 * Returns how many plot leaves make up one bottom-level value of the plot's Merkle tree: either one
 * leaf or a whole page.
 */
export function leavesPerValue(leafFunction: number): number {
  return leafFunction === PAGE_FUNCTION ? PAGE_LEAVES : 1
}

/**
 * Computes a plot leaf and the bottom-level Merkle tree value that covers it. That value is either
 * the leaf's page or the leaf itself.
 */
export function leafWithTreeValue(
  { owner, seed, leafFunction }: Pick<Plot, 'owner' | 'seed' | 'leafFunction'>,
  leaf: number
): { value: Uint8Array; leaf: Uint8Array } {
  if (leafFunction !== PAGE_FUNCTION) {
    const value = plotLeaf(owner, seed, leaf)
    return { value, leaf: value }
  }
  const page = plotPage(owner, seed, Math.floor(leaf / PAGE_LEAVES))
  return { value: page, leaf: leafOf(page, leaf % PAGE_LEAVES) }
}

/** Returns a view of one leaf in an array of concatenated leaves. */
export function leafOf(leaves: Uint8Array, index: number): Uint8Array {
  return leaves.subarray(index * HASH_BYTES, (index + 1) * HASH_BYTES)
}

/**
 * Returns a leaf's score, the SHA-256 of the 64 bytes challenge ‖ leaf. It needs no domain tag,
 * because the challenge is already a tagged hash of a beacon value that no node can choose, and
 * scores are never used as identifiers.
 */
export function scoreOf(challenge: Uint8Array, leaf: Uint8Array): Uint8Array {
  return sha256(concat(challenge, leaf))
}

/**
 * Returns the threshold for a share (a small proof of disk space). A leaf is a share if the first
 * 48 bits of its score are below the threshold. On average, one in `difficulty / PAGE_PARTS` pages
 * yields a share.
 */
const shareBound = (difficulty: number): number => Math.floor((2 ** 48 * PAGE_PARTS) / difficulty)

/**
 * Returns the highest first 32-bit word that a leaf's score can have if the leaf is to count as a
 * share (a small proof of disk space).
 */
export const maxShareFirstWord = (difficulty: number): number => Math.floor((shareBound(difficulty) - 1) / 2 ** 16)

/**
 * Returns whether a leaf's score is low enough to count as a share, a small proof of disk space.
 * The number of shares that a miner finds is proportional to the disk space that it uses.
 * @param difficulty the disk space that yields one share on average, in units of 1/`PAGE_PARTS` of
 *   a page
 */
export function isShare(score: Uint8Array, difficulty: number): boolean {
  const view = new DataView(score.buffer, score.byteOffset)
  return view.getUint32(0) * 2 ** 16 + view.getUint16(4) < shareBound(difficulty)
}
