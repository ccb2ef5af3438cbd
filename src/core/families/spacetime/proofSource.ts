/**
 * Defines the interface through which a node gets its proofs of disk space. This file implements
 * the interface for small plots (proof data) that are recomputed in memory. A miner that stores
 * plots on disk implements the same interface.
 */
import { compareBytes, equalBytes, toHex } from '../../encoding/bytes.ts'
import type { Plot } from '../../schema.ts'
import { bestProof, createPlot } from './plot.ts'
import type { PlotTree } from './plot.ts'
import { sampleLeafRange } from './leafRange.ts'
import { LEAF_FUNCTION, PAGE_FUNCTION, PAGE_LEAVES } from '../../plots/leafFunctions.ts'
import { columnOf } from '../../plots/challenge.ts'

/**
 * The maximum number of plot entries (leaves) per owner that the node scans on its own thread. Such
 * a scan takes about 0.2 s per challenge on a slow machine. Larger plots need a separate miner.
 */
export const MAX_SCANNED_LEAVES = 1 << 16
/**
 * The maximum number of plot entries (leaves) that the node generates on its own thread, for plots
 * in the paged format. The node generates them when the plot is first used, which takes about 50
 * ms.
 */
export const MAX_COMPUTED_PAGE_LEAVES = 1 << 12
/**
 * The maximum number of plot entries (leaves) cached in memory, across all plots. Each takes 96
 * bytes. The cache fits the plots of four owners that each have MAX_SCANNED_LEAVES leaves.
 */
const MAX_CACHED_LEAVES = 4 * MAX_SCANNED_LEAVES

/** A registered plot and its index in the state's plot list. */
export interface NumberedPlot {
  readonly number: number
  readonly plot: Plot
}

/**
 * A proof of space, consisting of a plot entry (leaf) and its Merkle path to the plot's registered
 * root. The leaf need not have the best score. The node verifies this proof like any other.
 */
export interface FoundProof {
  /** Index of the plot in the state's plot list. */
  plot: number
  leaf: number
  /**
   * The proof's score, as reported by the miner or scan that found it. The node has not verified it
   * yet.
   */
  score: Uint8Array
  siblings: Uint8Array[]
}

/**
 * A proof-of-space challenge, which is the random value against which all plot entries (leaves) are
 * scored. If `columns` is true, only one leaf in each page of eight is scored.
 */
export interface Challenge {
  readonly bytes: Uint8Array
  readonly columns: boolean
}

/**
 * Finds proofs of space for a challenge.
 * @param plots the counted plots of one owner
 * @param leaves maximum number of leaves to read on the caller's thread
 * @returns the best known proof for the challenge, or null
 */
export interface ProofSource {
  (plots: readonly NumberedPlot[], challenge: Challenge, leaves: number): FoundProof | null
  /** A counter that increases whenever a new proof may be available. */
  version: number
}

/**
 * Returns a function that builds plot trees and caches them by owner and seed, evicting the oldest
 * first.
 */
export function createPlotCache(): (plot: Plot) => PlotTree {
  const trees = new Map<string, PlotTree>()
  let cachedLeaves = 0
  return ({ owner, seed, leaves, leafFunction }) => {
    const key = `${toHex(owner)}/${toHex(seed)}/${leaves}/${leafFunction}`
    let tree = trees.get(key)
    if (tree !== undefined) return tree
    trees.set(key, (tree = createPlot(owner, seed, leaves, leafFunction)))
    cachedLeaves += leaves
    for (const [oldest, { leaves: freed }] of trees) {
      if (cachedLeaves <= MAX_CACHED_LEAVES) break
      trees.delete(oldest)
      cachedLeaves -= freed
    }
    return tree
  }
}

/**
 * Returns the plots that the node can scan in memory. It takes plots in the given order and skips
 * any plot that would exceed the total size limit.
 */
export function scannablePlots(plots: readonly NumberedPlot[]): NumberedPlot[] {
  const budget = new Map([
    [LEAF_FUNCTION, MAX_SCANNED_LEAVES],
    [PAGE_FUNCTION, MAX_COMPUTED_PAGE_LEAVES]
  ])
  return plots.filter(({ plot: { leafFunction, leaves } }) => {
    const left = (budget.get(leafFunction) ?? 0) - leaves
    if (left >= 0) budget.set(leafFunction, left)
    return left >= 0
  })
}

/**
 * Returns a source of proofs of space that scans an owner's small plots in memory. If the plots are
 * larger than the caller's read limit, the source scans only a sample.
 */
export function createInMemoryProofSource(treeOf = createPlotCache()): ProofSource {
  const source = (...[plots, { bytes: challenge, columns }, leaves]: Parameters<ProofSource>): FoundProof | null => {
    const own = scannablePlots(plots)
    const challengedCount = ({ leaves: all }: Plot): number => (columns ? all / PAGE_LEAVES : all)
    const total = own.reduce((sum, { plot }) => sum + challengedCount(plot), 0)
    let best: FoundProof | null = null
    for (const { number, plot } of own) {
      const tree = treeOf(plot)
      // The registered root does not match the plot's leaves, so no proof from it can verify.
      if (!equalBytes(tree.root, plot.root)) continue
      const sampleSize = Math.max(1, Math.floor((challengedCount(plot) * leaves) / total))
      const range =
        leaves >= total ? undefined : sampleLeafRange(challenge, plot.root, challengedCount(plot), sampleSize)
      const proof = bestProof(tree, challenge, range, columns ? columnOf(challenge, plot.root) : null)
      if (proof === null || (best !== null && compareBytes(proof.score, best.score) >= 0)) continue
      best = { ...proof, plot: number }
    }
    return best
  }
  return Object.assign(source, { version: 0 })
}
