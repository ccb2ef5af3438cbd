/** Plays the match of `quorumble try`, once or on each save. */
import { access, constants, open, rename, rm, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Entrant } from '#shared/contest/contest'
import { describeProblem } from '#shared/contest/contestEntrants'
import type { MatchResults, SeedResult } from '#shared/match/match'
import { formatMatchFile, MATCH_FILE_START } from '#shared/match/matchFile'
import { describeFailure, hasNeverDecided, rankMatch } from '#shared/match/matchRanking'
import { turnsIn } from '#shared/match/rules'
import { obstacleOf, runMatch } from '#shared/match/runMatch'
import { printError, printLine } from '#platform/server/output'
import { openMatchThreads } from '../../threads/matchThreads.ts'
import { cannotWrite } from '../../grading/checkOutput.ts'
import { StartError } from '../../startError.ts'
import { showStatus } from '../terminal/statusLine.ts'
import { readField, withEarlierVersion } from './matchField.ts'
import type { MatchField } from './matchField.ts'
import { printMatch } from './matchOutput.ts'
import { printCalls } from './scriptCalls.ts'
import type { TryOptions } from './tryOptions.ts'
import { notePrinter, showProgress } from './tryOutput.ts'
import { savesOf } from './watchFiles.ts'

/** @returns whether each of the user's entrants played, and a saved match came out the same */
export async function tryMatch(options: TryOptions): Promise<boolean> {
  let field = await readField(options)
  if (options.save !== undefined) await refuseToReplace(options.save)
  const earlier = options.compare === undefined ? undefined : await withEarlierVersion(field, options.compare)
  const { settings } = field
  let turnsPlayed = 0
  await using threads = openMatchThreads(settings.seeds, () =>
    showProgress(++turnsPlayed / (settings.seeds * turnsIn(settings.blocks)))
  )

  async function run(entrants: readonly Entrant[], follow?: Entrant): Promise<MatchResults> {
    turnsPlayed = 0
    showProgress(0)
    const results = await runMatch(entrants, settings, threads.lanes, { follow })
    showStatus('')
    return results
  }

  async function play(before?: MatchResults): Promise<MatchResults> {
    const follow = followedIn(field, options)
    const results = await run(field.entrants, follow)
    if (follow !== undefined) printCalls(results, follow, options.turn, options.format)
    printMatch({ ...field, results, before, turn: options.turn }, options.format)
    if (options.save !== undefined) await save(options.save, results, options)
    return results
  }

  // It starts before the first match, so that a save during that one counts too.
  using saves = options.watch ? savesOf(options.paths) : null
  const baseline = earlier && refuseFailed(await run(earlier.entrants), earlier.own)
  const first = await play(baseline ?? field.replaced)
  if (saves === null)
    return (field.saved === undefined || isSameAs(field.saved, first, options)) && hasPlayed(first, field.own)

  // Without --compare, a change is measured from the last match in which the user's scripts ran.
  let last = hasPlayed(first, field.own) ? first : undefined
  let lastError: string | null = null
  printLine('Watching for changes. Press Ctrl+C to stop.')
  for await (const _ of saves) {
    try {
      // The seeds stay, so that a change in score comes from the change in the files.
      const next = await readField({ ...options, settings })
      if (lastError === null && isDeepStrictEqual(next.entrants, field.entrants)) continue
      field = next
      lastError = null
      printLine('')
      printLine('A file has changed. Playing again.')
      const results = await play(baseline ?? last)
      if (hasPlayed(results, field.own)) last = results
    } catch (error) {
      if (!(error instanceof StartError)) throw error
      if (error.message !== lastError) printError(error.message)
      lastError = error.message
    }
  }
  return true
}

/** A version that never ran would make any other look better. */
function refuseFailed(results: MatchResults, entrant: Entrant): MatchResults {
  if (hasPlayed(results, [entrant])) return results
  const standing = rankMatch(results).find(each => each.entrant === entrant)
  const cause = standing ? describeFailure(standing) : describeProblem(entrant, obstacleOf(entrant)!)
  throw new StartError(`The version that --compare names cannot play. ${cause}`)
}

function followedIn({ entrants, own }: MatchField, { log, turn, entry }: TryOptions): Entrant | undefined {
  if (!log && turn === undefined && entry === undefined) return undefined
  const scripted = entrants.filter(({ program }) => program.script !== null)
  const wanted = scripted.filter(each => (entry === undefined ? own.includes(each) : each.name === entry))
  if (wanted.length === 0 || (entry === undefined && wanted.length > 1)) {
    const names = scripted.map(({ name }) => name).join(', ')
    throw new StartError(`Say whose log to show with --entry. The entries with a script are: ${names || 'none'}.`)
  }
  // The ranking says why an entrant cannot play.
  return obstacleOf(wanted[0]!) === null ? wanted[0] : undefined
}

function hasPlayed(results: MatchResults, entrants: readonly Entrant[]): boolean {
  const playing = rankMatch(results).filter(standing => !hasNeverDecided(standing, results.settings.blocks))
  return entrants.every(entrant => playing.some(standing => standing.entrant === entrant))
}

function isSameAs(saved: MatchResults, { seeds }: MatchResults, { format }: TryOptions): boolean {
  const scoresIn = (result?: SeedResult): number[] | undefined => result?.entries.map(({ score }) => score)
  const savedScores = (seed: number) => scoresIn(saved.seeds.find(result => result.seed === seed))
  const shared = seeds.filter(({ seed }) => savedScores(seed) !== undefined)
  const differing = shared.find(result => !isDeepStrictEqual(scoresIn(result), savedScores(result.seed)))
  const hasSameSeeds = shared.length === seeds.length && shared.length === saved.seeds.length
  if (differing !== undefined)
    printError(
      `Seed ${differing.seed} gives other scores than the file records. It was edited, or saved by another release.`
    )
  else
    notePrinter(format)(
      hasSameSeeds
        ? 'The scores equal those in the file.'
        : 'These are not the file’s seeds, so its ranking may differ.'
    )
  return differing === undefined
}

/** An earlier match may be replaced, but no other file, which might be the user's only copy. */
async function refuseToReplace(path: string): Promise<void> {
  if (!/\.json$/i.test(path)) throw new StartError(`--save is "${path}". Give a name that ends in .json.`)
  await access(dirname(path), constants.W_OK).catch(cannotWrite(path))
  await using file = await open(path).catch(() => null)
  const start = await file?.read({ length: MATCH_FILE_START.length }).catch(() => null)
  if (start?.bytesRead && start.buffer.toString('utf8', 0, start.bytesRead) !== MATCH_FILE_START)
    throw new StartError(`${path} exists and is not a saved match. Give --save another name.`)
}

async function save(path: string, results: MatchResults, { format }: TryOptions): Promise<void> {
  const partial = `${path}.partial`
  try {
    await writeFile(partial, formatMatchFile(results))
    await rename(partial, path)
  } catch (error) {
    await rm(partial, { force: true })
    cannotWrite(path)(error)
  }
  notePrinter(format)(`Saved ${path}. It holds every entry’s code.`)
}
