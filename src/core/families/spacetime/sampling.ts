/**
 * Strategies that choose which leaves of a plot a miner reads for a challenge. The choice is local
 * to the miner. Reading fewer leaves finds fewer proofs, but does not affect how a proof is
 * verified. Every partial read depends on the challenge, because a fixed selection would always
 * read the same leaves and waste the remainder of the plot.
 */
import { samplingDraw, sampleLeafRange } from './leafRange'
import type { LeafRange } from './leafRange'

export type Sampling =
  | { readonly kind: 'full' }
  /** Reads a fixed number of leaves. */
  | { readonly kind: 'sample'; readonly leaves: number }
  /** Reads the whole plot for one challenge in 2^zeroBits, and nothing for the others. */
  | { readonly kind: 'filter'; readonly zeroBits: number }
  /**
   * Reads enough leaves to find, on average, the given number of `proofs` that meet the target at
   * this difficulty.
   */
  | { readonly kind: 'adaptive'; readonly difficulty: bigint; readonly proofs: number }

/** Bits in the random draw that a filter tests, which caps `zeroBits`. */
const MAX_FILTER_BITS = 32

/**
 * Returns the range of leaves to read for a challenge.
 * @param root the plot's root, so that two plots of the same size read different ranges
 * @param leaves the number of leaves that the challenge covers, a power of two
 */
export function selectLeafRange(
  sampling: Sampling,
  root: Uint8Array,
  leaves: number,
  challenge: Uint8Array
): LeafRange {
  if (sampling.kind === 'full') return { start: 0, count: leaves }
  if (sampling.kind === 'filter')
    return {
      start: 0,
      count: passesFilter(samplingDraw(challenge, root).getUint32(8, true), sampling.zeroBits) ? leaves : 0
    }
  const wanted =
    sampling.kind === 'sample' ? sampling.leaves : leavesNeededFor(sampling.difficulty, sampling.proofs, leaves)
  return sampleLeafRange(challenge, root, leaves, wanted)
}

function passesFilter(draw: number, zeroBits: number): boolean {
  return draw % 2 ** Math.min(MAX_FILTER_BITS, zeroBits) === 0
}

/**
 * Returns how many leaves to read, given that one leaf in `difficulty` meets the target on average.
 */
function leavesNeededFor(difficulty: bigint, proofs: number, leaves: number): number {
  const wanted = difficulty * BigInt(proofs)
  return wanted > BigInt(leaves) ? leaves : Number(wanted)
}
