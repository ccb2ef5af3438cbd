/**
 * Builds spacetime networks for tests. Never use them for a live network, because their secret keys
 * are public.
 */
import { u32le } from '../../../encoding/bytes'
import type { BlockEntry } from '../../../chain/blockTree'
import { taggedHash } from '../../../crypto/hash'
import type { Genesis, Plot } from '../../../schema'
import { featuresOf, STATE_VERSION } from '../../../state/version'
import { appendBlock, createNetwork, signerAt } from '../../../testing/network'
import type { TestNetwork } from '../../../testing/network'
import { plotRoot } from '../plot'
import { spacetime } from '../rules'
import { LEAF_FUNCTION, leafFunctionFor } from '../../../plots/leafFunctions'

/** Returns the deterministic seed of the test plot with this number. */
function plotSeed(number: number): Uint8Array {
  return taggedHash('test-plot', u32le(number))
}

/**
 * Returns the registration record of a test plot (proof-of-space data), with a Merkle root that
 * matches the plot's data.
 */
export function plotOf(
  owner: Uint8Array,
  number: number,
  leaves: number,
  registeredAt = 0,
  leafFunction = LEAF_FUNCTION
): Plot {
  const seed = plotSeed(number)
  return { owner, seed, leaves, leafFunction, root: plotRoot(owner, seed, leaves, leafFunction), registeredAt }
}

/**
 * Creates a network with one genesis member for each number in `leaves`. The number is the size of
 * that member's plot (proof-of-space data). A size of 0 means that the member has no plot.
 */
export function createSpaceNetwork(leaves: readonly number[], parameters: Partial<Genesis> = {}): TestNetwork {
  const leafFunction = leafFunctionFor(featuresOf(parameters.schemaVersion ?? STATE_VERSION))
  const plots = leaves.flatMap((count, i) =>
    count === 0 ? [] : [plotOf(signerAt(i).publicKey, i, count, 0, leafFunction)]
  )
  return createNetwork(leaves.length, { config: spacetime.defaultConfig(0), plots, ...parameters })
}

/** Appends `count` best-ranked blocks to `from` and returns the last one. */
export function grow(network: TestNetwork, count: number, from: BlockEntry = network.tree.final): BlockEntry {
  let parent = from
  for (let i = 0; i < count; i++) {
    parent = appendBlock(network, parent)
  }
  return parent
}
