/**
 * Builds and scans plots in memory. A plot is precomputed data that proves disk space. Its entries
 * are the leaves of a Merkle tree whose root is registered on the chain. Leaf i derives from
 * H("plot-leaf", owner, seed, i). This hash includes the owner's key, so no other agent can use the
 * leaf as a proof.
 */
import { HASH_BYTES } from '../../crypto/hash.ts'
import { merklePath, merkleRoot, merkleTree, rootOf } from '../../encoding/merkle.ts'
import type { MerkleTree } from '../../encoding/merkle.ts'
import { LEAF_FUNCTION, PAGE_FUNCTION, PAGE_LEAVES } from '../../plots/leafFunctions.ts'
import { leafReader, leafRange } from '../../plots/leaves.ts'
import { allPlotPages } from '../../plots/pages.ts'
import { columnOf, leafOf, leavesPerValue } from '../../plots/challenge.ts'
import { scanLeaves } from '../../plots/scan.ts'
import { contiguousRuns } from './leafRange.ts'
import type { LeafRange } from './leafRange.ts'

/**
 * A proof-of-space plot in memory. It holds the leaves, which are scanned for each challenge, and
 * the Merkle tree, which supplies the proofs. It takes at most 96 bytes per leaf.
 */
export interface PlotTree {
  readonly leaves: number
  readonly leavesPerValue: number
  readonly root: Uint8Array
  /** The concatenated leaves. Leaf i starts at byte 32 · i. */
  readonly values: Uint8Array
  readonly tree: MerkleTree
}

/**
 * Returns the Merkle root with which a plot is registered.
 * @param leaves must be a power of two
 */
export function plotRoot(
  owner: Uint8Array,
  seed: Uint8Array,
  leaves: number,
  leafFunction = LEAF_FUNCTION
): Uint8Array {
  return leafFunction === PAGE_FUNCTION
    ? createPlot(owner, seed, leaves, leafFunction).root
    : merkleRoot(leaves, leafReader(owner, seed))
}

/**
 * Builds a plot in memory.
 * @param leaves the number of leaves, a power of two. With PAGE_FUNCTION, it must be at least one
 *   page (eight leaves).
 */
export function createPlot(
  owner: Uint8Array,
  seed: Uint8Array,
  leaves: number,
  leafFunction = LEAF_FUNCTION
): PlotTree {
  const values =
    leafFunction === PAGE_FUNCTION ? allPlotPages(owner, seed, leaves / PAGE_LEAVES) : leafRange(owner, seed, 0, leaves)
  const perValue = leavesPerValue(leafFunction)
  const bytes = perValue * HASH_BYTES
  const tree = merkleTree(leaves / perValue, index => values.subarray(index * bytes, (index + 1) * bytes))
  return { leaves, leavesPerValue: perValue, root: rootOf(tree), values, tree }
}

/** A leaf and its score. Scores compare as big-endian integers, and lower is better. */
export interface LeafScore {
  leaf: number
  score: Uint8Array
}

/**
 * Returns the plot entries (leaves) that are scored for a challenge, concatenated as they would be
 * on disk. If `column` is null, all leaves are scored. Otherwise only the leaf at position `column`
 * in each page of eight leaves is scored.
 */
function challengedLeaves({ values, leaves }: PlotTree, column: number | null): Uint8Array {
  if (column === null) return values
  const run = new Uint8Array((leaves / PAGE_LEAVES) * HASH_BYTES)
  for (let page = 0; page < leaves / PAGE_LEAVES; page++)
    run.set(leafOf(values, page * PAGE_LEAVES + column), page * HASH_BYTES)
  return run
}

/**
 * Finds the leaf with the lowest score.
 * @param range the leaves to scan; defaults to all
 * @param column which of each page's eight leaves the challenge covers, or null for all leaves.
 *   With a column, `range` indexes only the covered leaves.
 * @returns null if the range is empty
 */
export function bestScore(
  plot: PlotTree,
  challenge: Uint8Array,
  range?: LeafRange,
  column: number | null = null
): LeafScore | null {
  const challenged = challengedLeaves(plot, column)
  const count = challenged.length / HASH_BYTES
  let best: LeafScore | null = null
  for (const run of contiguousRuns(range ?? { start: 0, count }, count)) {
    const leaves = challenged.subarray(run.start * HASH_BYTES, (run.start + run.count) * HASH_BYTES)
    const { best: found } = scanLeaves(challenge, leaves, best?.score ?? null)
    if (found !== null)
      best = {
        leaf: column === null ? run.start + found.index : (run.start + found.index) * PAGE_LEAVES + column,
        score: found.score
      }
  }
  return best
}

/**
 * Returns the indices of the plot's pages that contain a leaf with a good enough score for this
 * challenge. Such a leaf is called a share. The number of shares shows how much disk space the plot
 * occupies.
 */
export function findShares(plot: PlotTree, challenge: Uint8Array, difficulty: number): number[] {
  return scanLeaves(challenge, challengedLeaves(plot, columnOf(challenge, plot.root)), null, difficulty).shares
}

/**
 * Returns the plot's best-scoring leaf together with its Merkle path. The two form a proof of
 * space.
 */
export function bestProof(
  plot: PlotTree,
  challenge: Uint8Array,
  range?: LeafRange,
  column: number | null = null
): (LeafScore & { siblings: Uint8Array[] }) | null {
  const best = bestScore(plot, challenge, range, column)
  return best === null
    ? null
    : { ...best, siblings: merklePath(plot.tree, Math.floor(best.leaf / plot.leavesPerValue)) }
}
