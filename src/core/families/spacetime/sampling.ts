/**
 * Strategies that choose which entries (leaves) of a plot file a miner reads for a proof-of-space
 * challenge. Each miner chooses its own strategy. Reading fewer leaves finds fewer proofs, but does
 * not affect how a proof is verified. A partial read always depends on the challenge. A fixed
 * selection would read the same leaves every time and waste the rest of the plot.
 */
import { samplingDraw, sampleLeafRange } from './leafRange.ts'
import type { LeafRange } from './leafRange.ts'

export type Sampling =
  | { readonly kind: 'full' }
  /** Reads a fixed number of the plot's entries (leaves) for each challenge. */
  | { readonly kind: 'sample'; readonly leaves: number }
  /** Reads the whole plot for one challenge in 2^zeroBits, and nothing for the others. */
  | { readonly kind: 'filter'; readonly zeroBits: number }
  /** Reads one leaf in `oneIn`, whatever the size of the plot. */
  | { readonly kind: 'fraction'; readonly oneIn: number }

/**
 * The maximum for the filter strategy's `zeroBits`. It is the number of bits in the random value
 * that the filter tests.
 */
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
  const wanted = sampling.kind === 'sample' ? sampling.leaves : Math.ceil(leaves / sampling.oneIn)
  return sampleLeafRange(challenge, root, leaves, wanted)
}

function passesFilter(draw: number, zeroBits: number): boolean {
  return draw % 2 ** Math.min(MAX_FILTER_BITS, zeroBits) === 0
}
