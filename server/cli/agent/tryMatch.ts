/** Plays the match of `quorumble try`, once or on each save. */
import { access, constants, open, rename, rm, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Entrant } from '#shared/contest/contest'
import type { MatchResults, SeedResult } from '#shared/match/match'
import { formatMatchFile, MATCH_FILE_START } from '#shared/match/matchFile'
import { hasNeverDecided, rankMatch } from '#shared/match/matchRanking'
import { turnsIn } from '#shared/match/rules'
import { obstacleOf, runMatch } from '#shared/match/runMatch'
import { printError, printLine } from '#platform/server/output'
import { openMatchThreads } from '../../threads/matchThreads.ts'
import { cannotWrite } from '../../grading/checkOutput.ts'
import { StartError } from '../../startError.ts'
import { showStatus } from '../terminal/statusLine.ts'
import { readField } from './matchField.ts'
import type { MatchField } from './matchField.ts'
import { printMatch } from './matchOutput.ts'
import { printCalls } from './scriptCalls.ts'
import type { TryOptions } from './tryOptions.ts'
import { notePrinter, showProgress } from './tryOutput.ts'
import { savesOf } from './watchFiles.ts'

/** @returns whether every entrant played, and a saved match came out the same */
export async function tryMatch(options: TryOptions): Promise<boolean> {
  let field = await readField(options)
  if (options.save !== undefined) await refuseToReplace(options.save)
  const { settings } = field
  let turnsPlayed = 0
  await using threads = openMatchThreads(settings.seeds, () =>
    showProgress(++turnsPlayed / (settings.seeds * turnsIn(settings.blocks)))
  )

  async function play(before?: MatchResults): Promise<MatchResults> {
    const follow = followedIn(field, options)
    turnsPlayed = 0
    showProgress(0)
    const results = await runMatch(field.entrants, settings, threads.lanes, { follow })
    showStatus('')
    if (follow !== undefined) printCalls(results, follow, options.turn, options.format)
    printMatch({ ...field, results, before, turn: options.turn }, options.format)
    if (options.save !== undefined) await save(options.save, results, options)
    return results
  }

  if (!options.watch) {
    const results = await play()
    return (field.saved === undefined || isSameAs(field.saved, results, options)) && hasEveryonePlayed(results)
  }
  const saves = savesOf(options.paths)
  // A change is measured from the last match in which every script ran.
  let last = [await play()].find(hasEveryonePlayed)
  printLine('Watching for changes. Press Ctrl+C to stop.')
  for await (const _ of saves) {
    try {
      // The seeds stay, so that a change in score comes from the change in the files.
      const next = await readField({ ...options, settings })
      if (isDeepStrictEqual(next.entrants, field.entrants)) continue
      field = next
      printLine('')
      printLine('A file has changed. Playing again.')
      const results = await play(last)
      if (hasEveryonePlayed(results)) last = results
    } catch (error) {
      if (!(error instanceof StartError)) throw error
      printError(error.message)
    }
  }
  return true
}

function followedIn({ entrants }: MatchField, { log, turn, entry }: TryOptions): Entrant | undefined {
  if (!log && turn === undefined && entry === undefined) return undefined
  const scripted = entrants.filter(({ program }) => program.script !== null)
  const wanted = scripted.filter(({ name, kind }) => (entry === undefined ? kind !== 'house' : name === entry))
  if (wanted.length === 0 || (entry === undefined && wanted.length > 1)) {
    const names = scripted.map(({ name }) => name).join(', ')
    throw new StartError(`Say whose log to show with --entry. The entries with a script are: ${names || 'none'}.`)
  }
  // The ranking says why an entrant cannot play.
  return obstacleOf(wanted[0]!) === null ? wanted[0] : undefined
}

const hasEveryonePlayed = (results: MatchResults): boolean =>
  results.refused.length === 0 && !rankMatch(results).some(each => hasNeverDecided(each, results.settings.blocks))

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
