/**
 * Caches a miner's answers from plots on disk and merges them with the proofs that the node finds
 * in its own small in-memory plots.
 */
import { compareBytes, equalBytes, hexOf } from '../../bytes'
import { GenerationMap } from '../../crypto/generationMap'
import type { SharesPayload } from '../../schema'
import { PAGE_FUNCTION } from '../../space'
import { sharesIn } from './plot'
import { memoryProofs, plotMemory, scannable } from './proofSource'
import type { FoundProof, NumberedPlot, ProofSource } from './proofSource'

/** A proof that a miner found in the plot with this root. */
export interface OutsideProof {
  root: Uint8Array
  leaf: number
  score: Uint8Array
  siblings: Uint8Array[]
}

/**
 * A miner's answer to one challenge from its plots on disk: the best proof, and the pages that
 * qualify as shares.
 */
export interface OutsideAnswer {
  proof: OutsideProof | null
  shares: readonly { root: Uint8Array; pages: readonly number[] }[]
}

/**
 * Number of challenges whose answers are cached. This covers several heights with a few windows
 * each.
 */
const KEPT_ANSWERS = 64

export class ProofBook {
  readonly #found = new GenerationMap<string, OutsideAnswer>(KEPT_ANSWERS)
  readonly #treeOf = plotMemory()
  readonly source: ProofSource

  constructor() {
    const inMemory = memoryProofs(this.#treeOf)
    const best = (...[plots, challenge, leaves]: Parameters<ProofSource>): FoundProof | null => {
      const own = inMemory(plots, challenge, leaves)
      const outside = this.#found.get(hexOf(challenge.bytes))?.proof
      if (outside == null || (own !== null && compareBytes(own.score, outside.score) <= 0)) return own
      const { number } = plots.find(({ plot }) => equalBytes(plot.root, outside.root)) ?? {}
      return number === undefined ? own : { ...outside, plot: number }
    }
    this.source = Object.assign(best, { version: 0 })
  }

  add(challenge: Uint8Array, answer: OutsideAnswer): void {
    this.#found.set(hexOf(challenge), answer)
    this.source.version++
  }

  /** Returns whether the miner has answered this challenge. */
  answered(challenge: Uint8Array): boolean {
    return this.#found.get(hexOf(challenge)) !== undefined
  }

  /**
   * Returns the shares of these plots, sorted by plot and page as the chain requires.
   * @param plots the plots of one owner
   * @param waitForMiner whether to wait for plots on disk, because an agent can submit shares only
   *   once per height
   * @returns null while waiting for the miner's answer
   */
  shares(plots: readonly NumberedPlot[], challenge: Uint8Array, difficulty: number, waits: boolean): SharesPayload['shares'] | null {
    const pages = plots.filter(({ plot }) => plot.leafFunction === PAGE_FUNCTION)
    const small = scannable(pages)
    const outside = this.#found.get(hexOf(challenge))
    if (waits && outside === undefined && small.length < pages.length) return null
    const found = pages.flatMap(({ number, plot }) => {
      const kept = small.some(other => other.number === number) ? this.#treeOf(plot) : null
      // A plot registered with a false root yields no shares.
      if (kept !== null) return equalBytes(kept.root, plot.root) ? sharesIn(kept, challenge, difficulty).map(page => ({ plot: number, page })) : []
      return (outside?.shares.find(({ root }) => equalBytes(root, plot.root))?.pages ?? []).map(page => ({ plot: number, page }))
    })
    return found.sort((a, b) => a.plot - b.plot || a.page - b.page)
  }
}
