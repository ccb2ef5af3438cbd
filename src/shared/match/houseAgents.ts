/** The house agents of each level, from the weakest. */
import { HOUSE_AGENTS, SLOW_HOUSE_AGENTS } from '#agent/config/presets'
import type { MatchLevel } from '#agent/script/tasteMap'

export interface HouseAgent {
  readonly name: string
  /** Its script's path in the folder of the shipped agents. */
  readonly file: string
}

export function houseAgentsOf(level: MatchLevel = 1): HouseAgent[] {
  return (level === 1 ? HOUSE_AGENTS : SLOW_HOUSE_AGENTS).map(name => ({ name, file: `${name}.js` }))
}
