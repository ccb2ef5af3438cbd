/**
 * Derives the challenges for plots and scores their answers. The same rules apply to the proofs of
 * space in blocks and to the shares that determine voting weight.
 */
import { concat, u32le } from '../encoding/bytes'
import { HASH_BYTES, sha256, taggedHash } from '../crypto/hash'
import type { Plot } from '../schema'
import { PAGE_FUNCTION, PAGE_LEAVES, PAGE_PARTS } from './leafFunctions'
import { plotLeaf } from './leaves'
import { plotPage } from './pages'

/**
 * Returns the challenge against which leaves are scored. It derives from the beacon and never from
 * a block hash, so a proposer cannot grind block contents to get a favourable next challenge. It is
 * known one block ahead, so a miner can scan while the previous block is still being voted on.
 * @param rankSeed the beacon value of height h − 2 on the block's own branch
 * @param window 0 for the first window after the parent; each window that passes without a block
 *   has its own challenge
 */
export function challengeOf(rankSeed: Uint8Array, height: number, window: number): Uint8Array {
  return taggedHash('challenge', rankSeed, u32le(height), u32le(window))
}

/**
 * Returns the column that a challenge selects for a plot, which is a leaf position within every
 * page. A miner can therefore answer with one contiguous read of an eighth of the plot.
 */
export function columnOf(challenge: Uint8Array, root: Uint8Array): number {
  return taggedHash('plot-column', challenge, root)[0]! % PAGE_LEAVES
}

/**
 * Returns the number of leaves in each value of a plot's Merkle tree, whose values are either
 * single leaves or whole pages.
 */
export function leavesPerValue(leafFunction: number): number {
  return leafFunction === PAGE_FUNCTION ? PAGE_LEAVES : 1
}

/**
 * Computes a leaf and the Merkle tree value that contains it, which is its page or the leaf itself.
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
 * Returns the threshold for the first 48 bits of a score. On average, one page in `difficulty /
 * PAGE_PARTS` scores below it.
 */
const shareBound = (difficulty: number): number => Math.floor((2 ** 48 * PAGE_PARTS) / difficulty)

/** Returns the highest value that the first 32-bit word of a share's score can have. */
export const maxShareFirstWord = (difficulty: number): number => Math.floor((shareBound(difficulty) - 1) / 2 ** 16)

/**
 * Returns whether a score is low enough to count as a share. Shares are rare, so their number
 * measures the space that a miner stores.
 * @param difficulty the expected space per share, in units of 1/`PAGE_PARTS` of a page
 */
export function isShare(score: Uint8Array, difficulty: number): boolean {
  const view = new DataView(score.buffer, score.byteOffset)
  return view.getUint32(0) * 2 ** 16 + view.getUint16(4) < shareBound(difficulty)
}
