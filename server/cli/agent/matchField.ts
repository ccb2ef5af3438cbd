/** Works out who plays in `quorumble try`, and on which seeds. */
import { hash } from 'node:crypto'
import { MAX_ENTRANTS, replayCommand } from '#shared/contest/contest'
import type { ContestSettings, Entrant } from '#shared/contest/contest'
import type { MatchResults } from '#shared/match/match'
import { MAX_MATCH_FILE_BYTES, parseMatchFile } from '#shared/match/matchFile'
import { DEFAULT_MATCH } from '#shared/match/rules'
import { StartError } from '../../startError.ts'
import { readTextFile } from '../options/textFile.ts'
import { readHandIns } from './handIns.ts'
import type { HandIns } from './handIns.ts'
import { houseField, presetField } from './shippedAgents.ts'
import { MAX_FIRST_SEED } from './tryOptions.ts'
import type { TryOptions } from './tryOptions.ts'
import { layoutFlags } from './tryOutput.ts'

export interface MatchField {
  readonly entrants: readonly Entrant[]
  readonly passedOver: HandIns['passedOver']
  readonly settings: ContestSettings
  /** The command that plays the same match again. */
  readonly replay: string
  /** What a saved match recorded, if it is played as it was saved. */
  readonly saved?: MatchResults
}

/** @throws StartError if the paths lead to no match */
export async function readField(options: TryOptions): Promise<MatchField> {
  const { paths } = options
  const saved = paths.find(path => /\.json$/i.test(path))
  if (saved !== undefined && paths.length > 1)
    throw new StartError(`${saved} is not an agent. To play a saved match again, name only that file.`)
  if (saved !== undefined) return readSavedField(saved, options)
  const { entrants, passedOver, isClass } = await readHandIns(paths, options.layout)
  const playsItself = isClass && entrants.filter(({ problem }) => problem === undefined).length > 1
  const hasHouse = options.house ?? !playsItself
  const settings = { ...DEFAULT_MATCH, ...(playsItself && { firstSeed: seedOf(entrants) }), ...options.settings }
  const houseFlags = options.house === undefined ? [] : [hasHouse ? '--house' : '--no-house']
  return {
    entrants: [...(paths.length === 0 ? presetField() : entrants), ...(hasHouse ? houseField() : [])],
    passedOver,
    settings,
    replay: replayCommand(paths, settings, [...houseFlags, ...layoutFlags(options)])
  }
}

/** An author who knew the seeds could learn the crowds' paths by heart. Nobody knows all the other entries. */
function seedOf(entrants: readonly Entrant[]): number {
  const digest = hash('sha256', JSON.stringify(entrants.map(({ program }) => program)), 'buffer')
  return 1 + (digest.readUInt32BE() % MAX_FIRST_SEED)
}

async function readSavedField(path: string, options: TryOptions): Promise<MatchField> {
  const limit = { mebibytes: MAX_MATCH_FILE_BYTES / 2 ** 20, of: 'a saved match' }
  const parsed = parseMatchFile(await readTextFile(path, limit))
  if (!parsed.ok) throw new StartError(`${path}: ${parsed.detail}`)
  const saved = parsed.value
  if (saved.isRedacted || saved.entrants.some(({ kind }) => kind === 'hand'))
    throw new StartError(`${path} lacks the code of some entries, so it cannot be played again. Open it on the page.`)
  if (saved.entrants.length > MAX_ENTRANTS + houseField().length)
    throw new StartError(`${path} has ${saved.entrants.length} agents, and the limit is ${MAX_ENTRANTS}.`)
  const settings = { ...saved.settings, ...options.settings }
  return {
    entrants: [...saved.entrants, ...saved.refused],
    passedOver: [],
    settings,
    replay: replayCommand([path], settings, []),
    ...(settings.blocks === saved.settings.blocks && { saved })
  }
}
