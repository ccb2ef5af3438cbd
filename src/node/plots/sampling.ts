/**
 * Maps the user's scan setting to the portion of each plot file that is read for a proof-of-space
 * challenge.
 */
import type { ScanName } from '#shared/space'
import { equalBytes } from '#core/encoding/bytes'
import type { Sampling } from '#core/families/spacetime/sampling'
import { PAGE_LEAVES } from '#core/plots/leafFunctions'
import type { Plot } from '#core/schema'

/** The `sample` scan mode reads one page in this many. */
const SAMPLE_ONE_IN = 16
/**
 * In the `filter` scan mode, a plot is read only for challenges that pass a filter of this many
 * zero bits. With four bits, a plot is read for one challenge in sixteen.
 */
const FILTER_BITS = 4
/**
 * An adaptive scan reads at most this multiple of the other agents' space from a plot. That is
 * enough to win 32 blocks in 33, so reading the rest would gain at most 3 % of the blocks.
 */
const ADAPTIVE_LEAD = 32

/**
 * The lowest score wins a block, so the sample is sized against the competition. The difficulty is
 * no guide: it only bounds valid scores, and stays low when space is added to a room.
 */
function adaptive(plots: readonly Plot[], self: Uint8Array): Sampling {
  const rivalLeaves = plots.reduce((sum, { owner, leaves }) => sum + (equalBytes(owner, self) ? 0 : leaves), 0)
  return rivalLeaves === 0
    ? { kind: 'full' }
    : { kind: 'sample', leaves: ADAPTIVE_LEAD * Math.ceil(rivalLeaves / PAGE_LEAVES) }
}

const SAMPLINGS: Readonly<Record<ScanName, typeof adaptive>> = {
  whole: () => ({ kind: 'full' }),
  sample: () => ({ kind: 'fraction', oneIn: SAMPLE_ONE_IN }),
  filter: () => ({ kind: 'filter', zeroBits: FILTER_BITS }),
  adaptive
}
export const SCAN_MODES = Object.keys(SAMPLINGS) as readonly ScanName[]

/** @param plots all plots that are registered in the room */
export const samplingOf = (mode: ScanName, plots: readonly Plot[], self: Uint8Array): Sampling =>
  SAMPLINGS[mode](plots, self)
