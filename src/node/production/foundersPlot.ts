/** Creates the plot of a founder in a network that uses proof of space. */
import { AUTO_PLOT_LEAVES, plotSeedAt } from '#agent/plotting'
import { plotRoot } from '#core/families/spacetime/plot'
import type { Plot } from '#core/schema'
import { featuresOf } from '#core/state/version'
import { leafFunctionFor } from '#core/plots/leafFunctions'

/**
 * Returns a plot that is registered at genesis. By default it is as large as the plot that a node
 * registers automatically.
 * @param owner the founder's public key
 * @param rulesVersion the rules version with which the network starts
 */
export function foundersPlot(owner: Uint8Array, rulesVersion: number, leaves = AUTO_PLOT_LEAVES): Plot {
  const seed = plotSeedAt(0)
  const leafFunction = leafFunctionFor(featuresOf(rulesVersion))
  return { owner, seed, leaves, root: plotRoot(owner, seed, leaves, leafFunction), leafFunction, registeredAt: 0 }
}
