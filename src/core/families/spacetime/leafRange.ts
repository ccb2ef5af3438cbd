/**
 * Selects which entries (leaves) of a plot file are read for a proof-of-space challenge. See
 * sampling.ts for why the selection depends on the challenge.
 */
import { taggedHash } from '../../crypto/hash.ts'

/**
 * A range of `count` consecutive entries (leaves) of a plot file. It begins at `start` and wraps
 * around at the end of the file. Consecutive leaves need only one disk read. They are also an
 * unbiased sample, because leaves are pseudorandom.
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
