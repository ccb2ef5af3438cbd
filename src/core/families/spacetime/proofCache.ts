/**
 * Caches the proofs of space that a miner finds in plots on disk. It merges them with the proofs
 * that the node finds in its own small in-memory plots.
 */
import { compareBytes, equalBytes, cachedHex } from '../../encoding/bytes.ts'
import { GenerationMap } from '../../generationMap.ts'
import type { SharesPayload } from '../../schema.ts'
import { PAGE_FUNCTION } from '../../plots/leafFunctions.ts'
import { findShares } from './plot.ts'
import { createInMemoryProofSource, createPlotCache, scannablePlots } from './proofSource.ts'
import type { FoundProof, NumberedPlot, ProofSource } from './proofSource.ts'

/**
 * A proof of space that a miner found on disk. The root is the Merkle root of the plot file that
 * holds the proof.
 */
export interface ExternalProof {
  root: Uint8Array
  leaf: number
  score: Uint8Array
  siblings: Uint8Array[]
}

/**
 * The result of a miner's scan of its plot files for one proof-of-space challenge. It holds the
 * best proof. It also lists the file pages that score well enough to count as evidence of disk
 * space (shares).
 */
export interface ExternalAnswer {
  proof: ExternalProof | null
  shares: readonly { root: Uint8Array; pages: readonly number[] }[]
}

/**
 * The number of challenges whose scan results are cached. This covers several heights with a few
 * challenges each.
 */
const MAX_CACHED_ANSWERS = 64

export class ProofCache {
  readonly #answers = new GenerationMap<string, ExternalAnswer>(MAX_CACHED_ANSWERS)
  readonly #treeOf = createPlotCache()
  readonly source: ProofSource

  constructor() {
    const inMemory = createInMemoryProofSource(this.#treeOf)
    const best = (...[plots, challenge, leaves]: Parameters<ProofSource>): FoundProof | null => {
      const own = inMemory(plots, challenge, leaves)
      const external = this.#answers.get(cachedHex(challenge.bytes))?.proof
      if (external == null || (own !== null && compareBytes(own.score, external.score) <= 0)) return own
      const { number } = plots.find(({ plot }) => equalBytes(plot.root, external.root)) ?? {}
      return number === undefined ? own : { ...external, plot: number }
    }
    this.source = Object.assign(best, { version: 0 })
  }

  add(challenge: Uint8Array, answer: ExternalAnswer): void {
    this.#answers.set(cachedHex(challenge), answer)
    this.source.version++
  }

  /** Returns whether the miner has reported its scan result for this challenge. */
  hasAnswer(challenge: Uint8Array): boolean {
    return this.#answers.get(cachedHex(challenge)) !== undefined
  }

  /**
   * Returns these plots' shares, which are the pages that score well enough to count as evidence of
   * disk space. They are sorted by plot and page, as the chain requires.
   * @param plots the plots of one owner
   * @param waitForMiner whether to wait for the scan of plots on disk, because an agent can submit
   *   shares only once per height
   * @returns null while waiting for the miner's result
   */
  shares(
    plots: readonly NumberedPlot[],
    challenge: Uint8Array,
    difficulty: number,
    waitForMiner: boolean
  ): SharesPayload['shares'] | null {
    const pages = plots.filter(({ plot }) => plot.leafFunction === PAGE_FUNCTION)
    const small = scannablePlots(pages)
    const external = this.#answers.get(cachedHex(challenge))
    if (waitForMiner && external === undefined && small.length < pages.length) return null
    const found = pages.flatMap(({ number, plot }) => {
      const tree = small.some(other => other.number === number) ? this.#treeOf(plot) : null
      // Skip a plot whose data does not match its registered Merkle root. Such a plot yields no
      // evidence of disk space.
      if (tree !== null)
        return equalBytes(tree.root, plot.root)
          ? findShares(tree, challenge, difficulty).map(page => ({ plot: number, page }))
          : []
      return (external?.shares.find(({ root }) => equalBytes(root, plot.root))?.pages ?? []).map(page => ({
        plot: number,
        page
      }))
    })
    return found.sort((a, b) => a.plot - b.plot || a.page - b.page)
  }
}
