/** Plays the seeds of a match on several lanes at once. The page and `quorumble try` share this schedule. */
import { MAX_SCRIPT_LENGTH } from '#agent/config/config'
import { configProblemOf } from '../contest/configProblem.ts'
import type { Entrant, EntryProblem } from '../contest/contest.ts'
import type { MatchResults, MatchSettings, SeedJob, SeedResult } from './match.ts'

/** Plays one seed at a time, usually on a thread of its own. */
export type Lane = (job: SeedJob) => Promise<SeedResult>

export const houseEntrant = (name: string, script: string): Entrant => ({
  kind: 'house',
  name,
  program: { toml: '', script }
})

/** Returns why an entrant cannot play, or null. A script that fails does play, and loses its turns. */
export function obstacleOf({ problem, program }: Entrant): EntryProblem | null {
  const { script } = program
  if (problem !== undefined) return problem
  if (script === null || script.length <= MAX_SCRIPT_LENGTH) return configProblemOf(program)
  const message = `The script has ${script.length} characters, and the limit is ${MAX_SCRIPT_LENGTH}. Shorten it.`
  return { part: 'script', line: null, message }
}

interface Options {
  /** The entrant whose views the first seed's result includes. */
  readonly follow?: Entrant | undefined
  /** Receives the results so far whenever a seed has ended. */
  readonly onSeed?: (results: MatchResults) => void
}

/** The results do not depend on the number of lanes. */
export async function runMatch(
  candidates: readonly Entrant[],
  settings: MatchSettings,
  lanes: readonly Lane[],
  { follow, onSeed }: Options = {}
): Promise<MatchResults> {
  const { firstSeed, blocks, level } = settings
  const entrants: Entrant[] = []
  const refused: Entrant[] = []
  for (const entrant of candidates) {
    const problem = obstacleOf(entrant)
    if (problem === null) entrants.push(entrant)
    else refused.push({ ...entrant, problem })
  }
  const followed = entrants.findIndex(entrant => entrant === follow)
  const played: SeedResult[] = []
  const results = (): MatchResults => ({
    settings,
    entrants,
    refused,
    seeds: played.toSorted((a, b) => a.seed - b.seed)
  })

  let nextSeed = firstSeed
  const endSeed = entrants.length === 0 ? firstSeed : firstSeed + settings.seeds
  async function drive(play: Lane): Promise<void> {
    while (nextSeed < endSeed) {
      const seed = nextSeed++
      const extras = seed === firstSeed && { records: true, ...(followed >= 0 && { follow: followed }) }
      played.push(await play({ entrants, seed, blocks, level, ...extras }))
      onSeed?.(results())
    }
  }
  await Promise.all(lanes.map(drive))
  return results()
}
