import type { Named } from './findAgents.ts'

/**
 * Updates a list of agents without moving any: newcomers go to the end, in the order of their names.
 * @param keptPlaces an agent that has left stays listed if it has one of this many first places
 */
export function keepOrder<T extends Named>(previous: readonly T[], current: readonly T[], keptPlaces: number): T[] {
  const unplaced = new Map(current.map(agent => [agent.publicKey, agent]))
  const placed = previous.flatMap((agent, place) => {
    const updated = unplaced.get(agent.publicKey)
    unplaced.delete(agent.publicKey)
    return updated ?? (place < keptPlaces ? agent : [])
  })
  // Those who come first in `current` get the free places, whatever their names are.
  const newcomers = [...unplaced.values()]
  const shown = newcomers.splice(0, Math.max(0, keptPlaces - placed.length))
  return [...placed, ...shown.sort((a, b) => a.name.localeCompare(b.name)), ...newcomers]
}
