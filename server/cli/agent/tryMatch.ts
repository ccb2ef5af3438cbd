/** Plays the match of `quorumble try`, once or on each save. */
import { open, rename, rm, writeFile } from 'node:fs/promises'
import { isDeepStrictEqual } from 'node:util'
import type { Entrant } from '#shared/contest/contest'
import type { MatchResults } from '#shared/match/match'
import { formatMatchFile, MATCH_FILE_START } from '#shared/match/matchFile'
import { rankMatch } from '#shared/match/matchRanking'
import { turnsIn } from '#shared/match/rules'
import { obstacleOf, runMatch } from '#shared/match/runMatch'
import { printError, printLine } from '#platform/server/output'
import { openMatchThreads } from '../../threads/matchThreads'
import { StartError } from '../startError'
import { showStatus } from '../statusLine'
import { readField } from './matchField'
import type { MatchField } from './matchField'
import { printCalls, printMatch } from './matchOutput'
import type { TryOptions } from './tryOptions'
import { notePrinter, showProgress } from './tryOutput'
import { savesOf } from './watchFiles'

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
    printMatch({ ...field, results, before }, options.format)
    if (options.save !== undefined) await save(options.save, results, options)
    return results
  }

  if (!options.watch) {
    const results = await play()
    return (field.saved === undefined || isSameAs(field.saved, results, options)) && hasEveryonePlayed(results)
  }
  const saves = savesOf(options.paths)
  let last = await play()
  printLine('Watching for changes. Press Ctrl+C to stop.')
  for await (const _ of saves) {
    try {
      // The seeds stay, so that a change in score comes from the change in the files.
      const next = await readField({ ...options, settings })
      if (isDeepStrictEqual(next.entrants, field.entrants)) continue
      field = next
      printLine('')
      last = await play(last)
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

function hasEveryonePlayed(results: MatchResults): boolean {
  const turns = turnsIn(results.settings.blocks)
  const neverDecided = rankMatch(results).some(standing => standing.results.every(each => each.failedTurns === turns))
  return results.refused.length === 0 && !neverDecided
}

function isSameAs(saved: MatchResults, { seeds }: MatchResults, { format }: TryOptions): boolean {
  const pairs = seeds.flatMap(now => saved.seeds.filter(({ seed }) => seed === now.seed).map(then => ({ now, then })))
  const differing = pairs.find(({ now, then }) => now.entries.some(({ score }, i) => score !== then.entries[i]?.score))
  if (differing !== undefined)
    printError(
      `Seed ${differing.now.seed} gives other scores than the file records. The file was edited, or saved by another release.`
    )
  else if (pairs.length > 0) notePrinter(format)('The scores equal those in the file.')
  return differing === undefined
}

/** An earlier match may be replaced, but no other file, which might be somebody's only copy. */
async function refuseToReplace(path: string): Promise<void> {
  if (!/\.json$/i.test(path)) throw new StartError(`--save is "${path}". Give a name that ends in .json.`)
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
    const { code } = error as NodeJS.ErrnoException
    throw new StartError(`${path} cannot be written (${code}). Check the folder, its permissions and the free space.`)
  }
  notePrinter(format)(`Saved ${path}. It holds every entry’s code.`)
}
