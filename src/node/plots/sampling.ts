/**
 * Maps the user's scan setting to the portion of each plot file that is read for a proof-of-space
 * challenge.
 */
import type { ScanName } from '../../bridge/space'
import { decode } from '../../core/encoding/codec'
import { SpaceMemory } from '../../core/families/spacetime/difficulty'
import type { Sampling } from '../../core/families/spacetime/sampling'
import { PLOT_BYTES } from '../../core/limits'
import type { WorldState } from '../../core/state/worldState'

/**
 * The number of leaves (16,384) read from a plot in the `sample` scan mode. A full scan reads one
 * 32-byte leaf of each 256-byte page, so this is a sixteenth of a full scan of a plot of
 * `PLOT_BYTES.max`.
 */
const SAMPLE_LEAVES = PLOT_BYTES.max / 256 / 16
/**
 * In the `filter` scan mode, a plot is read only for challenges that pass a filter of this many
 * zero bits. With four bits, a plot is read for one challenge in sixteen.
 */
const FILTER_BITS = 4
/**
 * An adaptive scan reads enough of a plot to expect this many valid proofs. With three, about one
 * scan in twenty finds none.
 */
const WANTED_PROOFS = 3

function adaptive(state: WorldState): Sampling {
  const memory = decode(SpaceMemory, state.memory)
  // Fall back to a full scan if the room's proposer selection rules record no proof-of-space
  // difficulty.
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
