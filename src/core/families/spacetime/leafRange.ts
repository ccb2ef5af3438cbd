/**
 * The range of a plot's leaves that is read for a challenge. See sampling.ts for why the range
 * depends on the challenge.
 */
import { taggedHash } from '../../crypto/hash'

/**
 * `count` consecutive leaves from `start`, wrapping around at the end of the plot. Consecutive
 * leaves need only one disk read, and are as good a sample as any because leaves are pseudorandom.
 */
export interface LeafRange {
  readonly start: number
  readonly count: number
}

export function samplingDraw(challenge: Uint8Array, root: Uint8Array): DataView {
  const hash = taggedHash('sample', challenge, root)
  return new DataView(hash.buffer, hash.byteOffset)
}

export const sampleLeafRange = (
  challenge: Uint8Array,
  root: Uint8Array,
  leaves: number,
  wanted: number
): LeafRange => ({
  start: samplingDraw(challenge, root).getUint32(0, true) % leaves,
  count: Math.min(leaves, wanted)
})

/** Splits a range into at most two runs that do not wrap around. */
export function contiguousRuns({ start, count }: LeafRange, leaves: number): LeafRange[] {
  const first = Math.min(count, leaves - start)
  return [
    { start, count: first },
    { start: 0, count: count - first }
  ].filter(run => run.count > 0)
}
