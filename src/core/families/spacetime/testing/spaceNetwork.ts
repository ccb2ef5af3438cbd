/**
 * Builds spacetime networks for tests. Never use them for a live network, because their secret keys
 * are public.
 */
import { u32le } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { taggedHash } from '#core/crypto/hash'
import type { Genesis, Plot } from '#core/schema'
import { featuresOf, RULES_VERSION } from '#core/state/version'
import { appendBlock, createNetwork, signerAt } from '#core/testing/network'
import type { TestNetwork } from '#core/testing/network'
import { plotRoot } from '../plot.ts'
import { spacetime } from '../rules.ts'
import { leafFunctionFor, PAGE_FUNCTION } from '#core/plots/leafFunctions'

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
  leafFunction = PAGE_FUNCTION
): Plot {
  const seed = plotSeed(number)
  return { owner, seed, leaves, leafFunction, root: plotRoot(owner, seed, leaves, leafFunction), registeredAt }
}

/**
 * Creates a network with one genesis member for each number in `leaves`. The number is the size of
 * that member's plot (proof-of-space data). A size of 0 means that the member has no plot.
 */
export function createSpaceNetwork(leaves: readonly number[], parameters: Partial<Genesis> = {}): TestNetwork {
  const leafFunction = leafFunctionFor(featuresOf(parameters.schemaVersion ?? RULES_VERSION))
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
