/** The runs that the longest-chain views show when a link names none. */
import { DEFAULT_PACE_MS } from '#shared/lab/lab'
import type { ChainScript } from '#shared/lab/longestChain'
import { withBftRules } from '#shared/lab/longestChainLink'

/** A run without faults. Its seed gives a natural fork at height 7, and evenly spaced blocks. */
export const EXAMPLE_SCRIPT = withBftRules({ seed: 367_614, nodes: 5, acts: [] })
/** A moment at which every node has both blocks of that fork. */
export const EXAMPLE_FORK_MS = 12_500

/**
 * When the example partition starts and ends, and a moment after both protocols have recovered, in
 * block intervals. The partition starts and ends between two BFT rounds.
 */
const PARTITION_INTERVALS = { at: 2.5, until: 9.5, shown: 13 }

/**
 * Replaces a script's faults with one partition that splits the nodes in half and then heals.
 * @returns the script, and a time at which its outcome is visible
 */
export function examplePartition<Script extends ChainScript>(script: Script): { script: Script; at: number } {
  const ms = (intervals: number): number => Math.round(intervals * (script.pace ?? DEFAULT_PACE_MS))
  const { at, until, shown } = PARTITION_INTERVALS
  const left = Array.from({ length: Math.floor(script.nodes / 2) }, (_, node) => node)
  return { script: { ...script, acts: [{ do: 'split', left, at: ms(at), until: ms(until) }] }, at: ms(shown) }
}
