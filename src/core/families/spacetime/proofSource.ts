/**
 * Defines the source of a node's proofs of space, and implements it for small plots that are
 * recomputed in memory. A miner with plots on disk supplies proofs through the same interface.
 */
import { compareBytes, equalBytes, toHex } from '../../encoding/bytes'
import type { Plot } from '../../schema'
import { bestProof, createPlot } from './plot'
import type { PlotTree } from './plot'
import { sampleLeafRange } from './leafRange'
import { LEAF_FUNCTION, PAGE_FUNCTION, PAGE_LEAVES } from '../../plots/leafFunctions'
import { columnOf } from '../../plots/challenge'

/**
 * Maximum leaves per owner that the node scans on its own thread, which takes about 0.2 s per
 * challenge on a slow machine. Larger plots need a miner.
 */
export const MAX_SCANNED_LEAVES = 1 << 16
/**
 * For plots that are generated in pages, the maximum number of leaves that the node computes on its
 * own thread. It does so on first use, which takes about 50 ms.
 */
const MAX_COMPUTED_PAGE_LEAVES = 1 << 12
/**
 * Maximum leaves cached in memory across all plots, at 96 bytes each. This fits four owners at the
 * scan limit.
 */
const MAX_CACHED_LEAVES = 4 * MAX_SCANNED_LEAVES

/** A registered plot and its index in the state's plot list. */
export interface NumberedPlot {
  readonly number: number
  readonly plot: Plot
}

/**
 * A leaf with its Merkle path to the registered root. It need not be the best leaf, and the node
 * verifies it like any other proof.
 */
export interface FoundProof {
  /** Index of the plot in the state's plot list. */
  plot: number
  leaf: number
  /** The score as reported by the source, not yet verified. */
  score: Uint8Array
  siblings: Uint8Array[]
}

/**
 * The random value against which the leaves of all plots are scored. If `columns` is true, only one
 * of the eight leaves in each page is scored.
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
 * Returns the plots that together fit within the in-memory limits, taking them in the given order.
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
 * Returns a proof source that scans an owner's small plots. It samples them if they exceed the
 * caller's read limit.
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
