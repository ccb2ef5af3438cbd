/**
 * Decides when an agent should automatically register a small plot, in rooms that use proof of
 * space. The functions are pure: the node computes the plot root and submits the transaction.
 */
import { equalBytes } from '#core/encoding/bytes'
import { AGENT_ACTIVE } from '#core/schema'
import type { AgentRecord, Plot } from '#core/schema'

/**
 * The size of the proof-of-space plot that an agent registers automatically, in leaves. The plot
 * takes milliseconds to build. In rooms that weight votes by disk space, it gives four units of
 * weight.
 */
export const AUTO_PLOT_LEAVES = 256

export interface PlottingView {
  /** True if the room uses proved disk space to select proposers or voters. */
  spaceCounts: boolean
  /** The agent's on-chain record, or null before registration. */
  record: AgentRecord | null
  /** Returns the agent's registered plots. Called only if `spaceCounts` is true. */
  own: () => readonly Plot[]
  /**
   * Returns true if the plot can prove disk space under the room's current rules. Plots created
   * under older rules cannot.
   */
  counts: (plot: Plot) => boolean
  /** Returns true if the agent already has a pending plot registration. */
  pending: () => boolean
  /**
   * True if the user has asked to leave the network. The agent sends no transactions until the user
   * rejoins.
   */
  leaving: boolean
}

/**
 * Returns the plot seed with the given sequence number. Seeds need not be random, because every
 * leaf of a plot includes the owner's key. Numbered seeds can be recomputed if storage is lost.
 */
export function plotSeedAt(number: number): Uint8Array {
  const seed = new Uint8Array(32)
  new DataView(seed.buffer).setUint32(0, number, true)
  return seed
}

/**
 * Returns the proof-of-space plot to register. Returns null if the room does not use disk space,
 * the agent is not active, or the agent already has a usable or pending plot.
 */
export function plotIntent({
  spaceCounts,
  record,
  own,
  counts,
  pending,
  leaving
}: PlottingView): { seed: Uint8Array; leaves: number } | null {
  if (!spaceCounts || leaving || record?.status !== AGENT_ACTIVE || own().some(counts) || pending()) return null
  // An agent can register each seed only once per room.
  let number = 0
  while (own().some(({ seed }) => equalBytes(seed, plotSeedAt(number)))) number++
  return { seed: plotSeedAt(number), leaves: AUTO_PLOT_LEAVES }
}
