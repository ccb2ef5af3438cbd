/** Reads the presets, the house agents and the starter that come with the product. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { PRESETS } from '#agent/config/presets'
import { MATCH_LEVELS } from '#agent/script/tasteMap'
import type { MatchLevel } from '#agent/script/tasteMap'
import { IDLE_ENTRANT, presetEntrant } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { houseAgentsOf } from '#shared/match/houseAgents'
import { houseEntrant } from '#shared/match/runMatch'
import { publicFolder } from '../../packageFiles.ts'

export const readShipped = (file: string): string => readFileSync(join(publicFolder('agents'), file), 'utf8')

export const presetField = (): Entrant[] => PRESETS.map(name => presetEntrant(name, readShipped(`${name}.toml`)))

/** From the weakest. */
export const houseEntrants = (level?: MatchLevel): Entrant[] =>
  houseAgentsOf(level).map(({ name, file }) => houseEntrant(name, readShipped(file)))

export const houseField = (level?: MatchLevel): Entrant[] => [...houseEntrants(level), IDLE_ENTRANT]

const withoutSpaces = (source: string): string => source.replaceAll(/\s/g, '')
let shippedScripts: Set<string> | undefined

/** Whether a script is the starter or a house agent. An editor may have changed its white space. */
export function isShipped(source: string): boolean {
  shippedScripts ??= new Set(
    ['starter.js', ...MATCH_LEVELS.flatMap(level => houseAgentsOf(level).map(({ file }) => file))].map(file =>
      withoutSpaces(readShipped(file))
    )
  )
  return shippedScripts.has(withoutSpaces(source))
}
