/** The entrants that a lone entry meets, in the order that `quorumble try` uses. */
import { HOUSE_AGENTS } from '#agent/config/presets'
import { IDLE_ENTRANT } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { houseEntrant } from '#shared/match/runMatch'
import { fetchAgentFile } from '../agent/presetProgram.ts'

let field: readonly Entrant[] | undefined

/** @throws if a script cannot be fetched */
export async function fetchHouseField(): Promise<readonly Entrant[]> {
  const fetchOne = async (name: string): Promise<Entrant> => houseEntrant(name, await fetchAgentFile(`${name}.js`))
  return (field ??= [...(await Promise.all(HOUSE_AGENTS.map(fetchOne))), IDLE_ENTRANT])
}
