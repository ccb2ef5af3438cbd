/** Maps the user's scan mode to the portion of each plot that is read for a challenge. */
import type { ScanName } from '../../bridge/space'
import { decode } from '../../core/encoding/codec'
import { SpaceMemory } from '../../core/families/spacetime/difficulty'
import type { Sampling } from '../../core/families/spacetime/sampling'
import { PLOT_BYTES } from '../../core/limits'
import type { WorldState } from '../../core/state/worldState'

/**
 * The sample size: 16,384 leaves, a sixteenth of those that a challenge selects in a plot of the
 * usual maximum size.
 */
const SAMPLE_LEAVES = PLOT_BYTES.max / 256 / 16
/** The filter passes one challenge in sixteen. */
const FILTER_BITS = 4
/**
 * The expected number of answers below the target in an adaptive scan. With three, it misses one
 * window in twenty.
 */
const WANTED_PROOFS = 3

function adaptive(state: WorldState): Sampling {
  const memory = decode(SpaceMemory, state.memory)
  // Fall back to a full scan if the active family records no difficulty.
  return memory.ok && memory.value.difficulty > 0n
    ? { kind: 'adaptive', difficulty: memory.value.difficulty, proofs: WANTED_PROOFS }
    : { kind: 'full' }
}

const SAMPLINGS: Readonly<Record<ScanName, (state: WorldState) => Sampling>> = {
  whole: () => ({ kind: 'full' }),
  sample: () => ({ kind: 'sample', leaves: SAMPLE_LEAVES }),
  filter: () => ({ kind: 'filter', zeroBits: FILTER_BITS }),
  adaptive
}
export const SCAN_MODES = Object.keys(SAMPLINGS) as readonly ScanName[]

export const samplingOf = (mode: ScanName, state: WorldState): Sampling => SAMPLINGS[mode](state)
