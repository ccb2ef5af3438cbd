/**
 * Builds spacetime networks for tests. Never use them for a live network, because their secret keys
 * are public.
 */
import { u32le } from '../../../encoding/bytes'
import type { BlockEntry } from '../../../chain/blockTree'
import { taggedHash } from '../../../crypto/hash'
import type { Genesis, Plot } from '../../../schema'
import { PAGE_RULES } from '../../../state/version'
import { addBlock, createNetwork, makeBlock, signerAt } from '../../../testing/network'
import type { TestNetwork } from '../../../testing/network'
import { plotRoot } from '../plot'
import { spacetime } from '../rules'
import { LEAF_FUNCTION, leafFunctionFor } from '../../../plots/leafFunctions'

/** Returns the deterministic seed of the test plot with this number. */
function plotSeed(number: number): Uint8Array {
  return taggedHash('test-plot', u32le(number))
}

/** Returns a registered plot whose root is correct. */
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
 * Creates a network with one founder per entry of `leaves`. Each founder has a plot of that size,
 * or no plot for 0.
 */
export function createSpaceNetwork(leaves: readonly number[], parameters: Partial<Genesis> = {}): TestNetwork {
  const leafFunction = leafFunctionFor((parameters.schemaVersion ?? 0) >= PAGE_RULES)
  const plots = leaves.flatMap((count, i) =>
    count === 0 ? [] : [plotOf(signerAt(i).publicKey, i, count, 0, leafFunction)]
  )
  return createNetwork(leaves.length, { config: spacetime.defaultConfig(0), plots, ...parameters })
}

/** Appends `count` best-ranked blocks to `from` and returns the last one. */
export function grow(network: TestNetwork, count: number, from: BlockEntry = network.tree.final): BlockEntry {
  let parent = from
  for (let i = 0; i < count; i++) {
    const made = makeBlock(network, parent)
    parent = addBlock(network.tree, made)
    network.tree.adoptState(parent, made.state!)
  }
  return parent
}
