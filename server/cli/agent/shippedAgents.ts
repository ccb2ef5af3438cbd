/** Reads the presets, the house agents and the starter that come with the product. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { HOUSE_AGENTS, PRESETS } from '#agent/config/presets'
import { IDLE_ENTRANT, presetEntrant } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { houseEntrant } from '#shared/match/runMatch'
import { publicFolder } from '../../packageFiles.ts'

export const readShipped = (file: string): string => readFileSync(join(publicFolder('agents'), file), 'utf8')

export const presetField = (): Entrant[] => PRESETS.map(name => presetEntrant(name, readShipped(`${name}.toml`)))

export const houseField = (): Entrant[] => [
  ...HOUSE_AGENTS.map(name => houseEntrant(name, readShipped(`${name}.js`))),
  IDLE_ENTRANT
]
