/** Rooms of rules 3 to 5 weigh votes by the disk space that an agent has registered, which nobody verifies. */
import { toHex } from '../encoding/bytes.ts'
import type { AgentRecord, Plot } from '../schema.ts'

/** The registered disk space that gives one unit of voting weight, in leaves of 32 bytes. */
export const LEAVES_PER_WEIGHT = 64
/**
 * Caps an agent's weight at this multiple of the median. Registering disk space is free, so without
 * a cap one agent could halt the room.
 */
const MAX_SPACE_MEDIANS = 2

/**
 * Returns the agents that have voting weight.
 * @param plots those that are old enough to count
 */
export function weighByRegisteredSpace(
  agents: readonly AgentRecord[],
  plots: readonly Plot[]
): { agent: AgentRecord; weight: number }[] {
  const leaves = new Map<string, number>()
  for (const plot of plots) leaves.set(toHex(plot.owner), (leaves.get(toHex(plot.owner)) ?? 0) + plot.leaves)
  const members = agents
    .map(agent => ({ agent, weight: Math.floor((leaves.get(toHex(agent.publicKey)) ?? 0) / LEAVES_PER_WEIGHT) }))
    .filter(({ weight }) => weight > 0)
  const median = members.map(({ weight }) => weight).sort((a, b) => a - b)[Math.floor((members.length - 1) / 2)] ?? 0
  return members.map(({ agent, weight }) => ({ agent, weight: Math.min(weight, MAX_SPACE_MEDIANS * median) }))
}
