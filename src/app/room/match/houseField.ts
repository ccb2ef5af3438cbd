/** The entrants that a lone entry meets, in the order that `quorumble try` uses. */
import type { MatchLevel } from '#agent/script/tasteMap'
import { IDLE_ENTRANT } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { houseAgentsOf } from '#shared/match/houseAgents'
import type { MatchResults } from '#shared/match/match'
import { houseEntrant } from '#shared/match/runMatch'
import { fetchAgentFile } from '../agent/presetProgram.ts'

const fetched: Partial<Record<MatchLevel, readonly Entrant[]>> = {}

/** @throws if a script cannot be fetched */
export async function fetchHouseAgents(level: MatchLevel): Promise<readonly Entrant[]> {
  return (fetched[level] ??= await Promise.all(
    houseAgentsOf(level).map(async ({ name, file }) => houseEntrant(name, await fetchAgentFile(file)))
  ))
}

/** @throws if a script cannot be fetched */
export const fetchHouseField = async (level: MatchLevel): Promise<readonly Entrant[]> => [
  ...(await fetchHouseAgents(level)),
  IDLE_ENTRANT
]

/** Whether an entry has outscored the strongest house agent of level 1, which earns it level 2. */
export function hasBeatenLevelOne({ settings, entrants, seeds }: MatchResults, entry: number): boolean {
  const strongest = houseAgentsOf(1).at(-1)!.name
  const rival = entrants.findIndex(({ kind, name }) => kind === 'house' && name === strongest)
  if (settings.level === 2 || rival < 0) return false
  return seeds.reduce((lead, { entries }) => lead + entries[entry]!.score - entries[rival]!.score, 0) > 0
}
