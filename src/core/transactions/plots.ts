/** The transaction rule for registering a plot. */
import { memberPredicate } from '../consensus/committee.ts'
import { equalBytes } from '../encoding/bytes.ts'
import { HASH_BYTES } from '../crypto/hash.ts'
import { LARGEST_PLOT_BYTES, MAX_PLOTS, MAX_PLOTS_PER_OWNER } from '../limits.ts'
import { assert } from '../result.ts'
import { PlotPayload } from '../schema.ts'
import { reject } from './rule.ts'
import type { PayloadOf, Rule, TransactionContext } from './rule.ts'
import { PAGE_LEAVES, leafFunctionFor } from '../plots/leafFunctions.ts'

/**
 * The maximum number of leaves in a plot under the older rules, which did not require regular
 * proofs of disk space. Such a plot takes 64 MiB, which a browser tab can hold.
 */
export const MAX_PLOT_LEAVES = 1 << 21
/**
 * The maximum number of leaves in a plot (512 MiB) under the rules that count only proved disk
 * space.
 */
const LARGEST_PLOT_LEAVES = LARGEST_PLOT_BYTES / HASH_BYTES
/**
 * When the plot registry is full, a new plot replaces one whose owner is absent. The search for it
 * covers this many entries. That range advances with each height, so 1,024 blocks cover them all.
 */
const EVICTION_SCAN_SIZE = 64

/**
 * Chooses the registry position of a new plot. An owner at its limit replaces its oldest plot.
 * Otherwise the plot is appended or, if the registry is full, replaces a plot whose owner is
 * absent.
 * @returns null if no position is available
 */
function positionForNewPlot({ state, height, genesis }: TransactionContext, owner: Uint8Array): number | null {
  const own = state.plotPositions(owner)
  if (own.length >= MAX_PLOTS_PER_OWNER) return own[0]!
  if (state.plotCount < MAX_PLOTS) return state.plotCount
  const first = (height * EVICTION_SCAN_SIZE) % MAX_PLOTS
  const isPresent = memberPredicate(state, height, genesis)
  for (let position = first; position < first + EVICTION_SCAN_SIZE; position++) {
    const other = state.agent(state.plotAt(position).owner)
    if (other === null || !isPresent(other)) return position
  }
  return null
}

/**
 * Registers a proof-of-space plot to its owner. A plot counts only after it is registered. An owner
 * can register each seed only once, so that the same leaves never count twice.
 */
export const plot: Rule<PayloadOf<typeof PlotPayload>> = {
  payload: PlotPayload,
  shape: ({ leaves }) =>
    leaves < 2 || leaves > LARGEST_PLOT_LEAVES || (leaves & (leaves - 1)) !== 0
      ? reject(
          'bad-plot',
          `the number of leaves must be a power of two from 2 to ${LARGEST_PLOT_LEAVES} (got ${leaves})`
        )
      : null,
  check(context, { sender }, { seed, leaves, leafFunction }) {
    const { state } = context
    const { features } = state
    if (leaves > MAX_PLOT_LEAVES && !features.largePlots)
      return reject('bad-plot', `a plot in this network can have at most ${MAX_PLOT_LEAVES} leaves`)
    if (leafFunction !== leafFunctionFor(features))
      return reject('bad-plot', `a new plot in this network must use leaf function ${leafFunctionFor(features)}`)
    if (features.pagedPlots && leaves < PAGE_LEAVES)
      return reject('bad-plot', `a plot must have at least one page of ${PAGE_LEAVES} leaves`)
    if (state.plotPositions(sender).some(position => equalBytes(state.plotAt(position).seed, seed)))
      return reject('already-registered', 'this plot is already registered')
    return positionForNewPlot(context, sender) === null
      ? reject(
          'registry-full',
          'the plot registry is full and no plot can be evicted in this block; try again in the next block'
        )
      : null
  },
  apply(context, { sender }, payload) {
    const position = positionForNewPlot(context, sender)
    assert(position !== null, 'the transaction must have passed its check')
    context.state.setPlot(position, { ...payload, owner: sender, registeredAt: context.height })
  }
}
