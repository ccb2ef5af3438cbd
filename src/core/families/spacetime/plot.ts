/**
 * Plots: leaves that only their owner can use, under a Merkle root that the chain knows. Leaf i = H("plot-leaf", owner, seed, i); the owner's key is in it, so
 * a proof from somebody else's leaf does not verify.
 */
import { HASH_BYTES } from '../../crypto/hash'
import { merklePath, merkleRoot, merkleTree, rootOf } from '../../merkle'
import type { MerkleTree } from '../../merkle'
import { LEAF_FUNCTION, PAGE_FUNCTION, PAGE_LEAVES } from '../../space'
import { leafReader, leavesFrom } from '../../pages/leaves'
import { wholePlot } from '../../pages/pages'
import { columnOf, leafOf, leavesPerValue } from '../../pages/question'
import { lookThrough } from '../../pages/scan'
import { runsOf } from './reading'
import type { Reading } from './reading'

/** A plot in memory: its leaves for scanning, and the tree above them for proofs. At most 96 bytes a leaf. */
export interface PlotTree {
  readonly leaves: number
  readonly leavesPerValue: number
  readonly root: Uint8Array
  /** Leaf i at byte 32·i. */
  readonly values: Uint8Array
  readonly tree: MerkleTree
}

/** What is registered. @param leaves a power of two */
export function plotRoot(owner: Uint8Array, seed: Uint8Array, leaves: number, leafFunction = LEAF_FUNCTION): Uint8Array {
  return leafFunction === PAGE_FUNCTION ? createPlot(owner, seed, leaves, leafFunction).root : merkleRoot(leaves, leafReader(owner, seed))
}

/** @param leaves a power of two, and with the second function at least a page */
export function createPlot(owner: Uint8Array, seed: Uint8Array, leaves: number, leafFunction = LEAF_FUNCTION): PlotTree {
  const values = leafFunction === PAGE_FUNCTION ? wholePlot(owner, seed, leaves / PAGE_LEAVES) : leavesFrom(owner, seed, 0, leaves)
  const perValue = leavesPerValue(leafFunction)
  const bytes = perValue * HASH_BYTES
  const tree = merkleTree(leaves / perValue, index => values.subarray(index * bytes, (index + 1) * bytes))
  return { leaves, leavesPerValue: perValue, root: rootOf(tree), values, tree }
}

/** A leaf and what it scored; the lower the better, as a big-endian number. */
export interface LeafScore {
  leaf: number
  score: Uint8Array
}

/** What a challenge asks for, one leaf after another as a disk would have it: all leaves, or one of each page. */
function askedOf({ values, leaves }: PlotTree, column: number | null): Uint8Array {
  if (column === null) return values
  const run = new Uint8Array((leaves / PAGE_LEAVES) * HASH_BYTES)
  for (let page = 0; page < leaves / PAGE_LEAVES; page++) run.set(leafOf(values, page * PAGE_LEAVES + column), page * HASH_BYTES)
  return run
}

/**
 * The lowest score.
 * @param reading which leaves are looked at; all unless told
 * @param column the one leaf of each eight that the challenge asks for; then `reading` is about those. Null: it asks for all
 * @returns null when none is read
 */
export function bestScore(plot: PlotTree, challenge: Uint8Array, reading?: Reading, column: number | null = null): LeafScore | null {
  const asked = askedOf(plot, column)
  const count = asked.length / HASH_BYTES
  let best: LeafScore | null = null
  for (const run of runsOf(reading ?? { start: 0, count }, count)) {
    const leaves = asked.subarray(run.start * HASH_BYTES, (run.start + run.count) * HASH_BYTES)
    const { best: found } = lookThrough(challenge, leaves, best?.score ?? null)
    if (found !== null) best = { leaf: column === null ? run.start + found.index : (run.start + found.index) * PAGE_LEAVES + column, score: found.score }
  }
  return best
}

/** The pages that show how much space there is. */
export function sharesIn(plot: PlotTree, challenge: Uint8Array, difficulty: number): number[] {
  return lookThrough(challenge, askedOf(plot, columnOf(challenge, plot.root)), null, difficulty).shares
}

/** The best leaf with the path that proves it. */
export function bestProof(
  plot: PlotTree,
  challenge: Uint8Array,
  reading?: Reading,
  column: number | null = null
): (LeafScore & { siblings: Uint8Array[] }) | null {
  const best = bestScore(plot, challenge, reading, column)
  return best === null ? null : { ...best, siblings: merklePath(plot.tree, Math.floor(best.leaf / plot.leavesPerValue)) }
}
