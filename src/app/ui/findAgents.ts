/** Finds agents by name, in a room that is too large to list. */
export interface Named {
  publicKey: string
  name: string
}

/** Ignores case and accents, which are slow to type on a phone. */
const plain = (text: string): string => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase()

/**
 * @param chosen the keys of agents that stay listed whatever the query is
 * @returns up to `limit` matches, those that start with the query first, and how many there are in all
 */
export function findAgents<T extends Named>(
  agents: readonly T[],
  query: string,
  limit: number,
  chosen: readonly string[]
) {
  const needle = plain(query.trim())
  const positions = agents.map(({ name }) => (needle === '' ? 0 : plain(name).indexOf(needle)))
  const matches = [...agents.filter((_, i) => positions[i] === 0), ...agents.filter((_, i) => positions[i]! > 0)]
  const best = matches.slice(0, limit)
  const kept = agents.filter(agent => chosen.includes(agent.publicKey) && !best.includes(agent))
  return { listed: [...best, ...kept], total: matches.length }
}
