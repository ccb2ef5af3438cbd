/** Reads the presets, the house agents and the starter that come with the product. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { HOUSE_AGENTS, PRESETS } from '#agent/config/presets'
import { IDLE_ENTRANT, presetEntrant } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { houseEntrant } from '#shared/match/runMatch'
import { DIST } from '../../server.ts'

/** The installed package has only the built page, and in a checkout that may be out of date. */
export function readShipped(file: string): string {
  const source = join(DIST, '..', 'public', 'agents')
  return readFileSync(join(existsSync(source) ? source : join(DIST, 'agents'), file), 'utf8')
}

export const presetField = (): Entrant[] => PRESETS.map(name => presetEntrant(name, readShipped(`${name}.toml`)))

export const houseField = (): Entrant[] => [
  ...HOUSE_AGENTS.map(name => houseEntrant(name, readShipped(`${name}.js`))),
  IDLE_ENTRANT
]
