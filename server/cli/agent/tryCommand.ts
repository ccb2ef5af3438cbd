/** The `quorumble try` command, which ranks agents against the presets in the simulator. */
import { existsSync } from 'node:fs'
import { readdir, readFile, stat } from 'node:fs/promises'
import { join, resolve, sep } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { PRESETS } from '#agent/config/presets'
import {
  contestProgress,
  DEFAULT_CONTEST,
  IDLE_ENTRANT,
  MAX_AGENT_FILE_BYTES,
  MAX_CONTEST_BLOCKS,
  MAX_ENTRANTS,
  MAX_SEEDS,
  MAX_TOURNAMENT_ENTRANTS,
  presetEntrant,
  runContest,
  runTournament
} from '#shared/contest/contest'
import type { ContestSettings, Entrant, EntrantResults } from '#shared/contest/contest'
import { agentPartOf, readEntrants } from '#shared/contest/contestEntrants'
import type { AgentFile } from '#shared/contest/contestEntrants'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { expandHome } from '#platform/server/homePath'
import { playContestRoom, playSharedRoom } from '#sim/workloads/contestRoom'
import { DIST } from '../../server'
import { openScripts } from '../../threads/scriptThread'
import { isHiddenFile } from '#platform/server/systemFiles'
import { formatFlags, HELP_FLAG, readFlags } from '../options/flags'
import type { FlagTable } from '../options/flags'
import { StartError } from '../startError'
import { printContest } from './tryOutput'
import type { OutputFormat } from './tryOutput'

/** The simulator's generator uses 32 bits of a seed, so much larger seeds would repeat rooms. */
const MAX_FIRST_SEED = 1_000_000_000

const TRY_FLAGS = {
  seeds: {
    value: '<n>',
    help: `number of rooms that each agent plays, at most ${MAX_SEEDS} (default: ${DEFAULT_CONTEST.seeds})`
  },
  'seed-start': { value: '<n>', help: `seed of the first room (default: ${DEFAULT_CONTEST.firstSeed})` },
  blocks: {
    value: '<n>',
    help: `length of each room in blocks, at most ${MAX_CONTEST_BLOCKS} (default: ${DEFAULT_CONTEST.blocks})`
  },
  backing: { help: 'play the bots in rooms with backing, where memes and allies earn tickets' },
  together: {
    help: `put all agents into each room, with backing and without bots; at most ${MAX_TOURNAMENT_ENTRANTS} from files`
  },
  json: { help: 'print the ranking and the result of every room as JSON' },
  csv: { help: 'print the ranking as CSV, for a spreadsheet' },
  help: HELP_FLAG
} as const satisfies FlagTable

export const TRY_HELP = `Ranks agents against the presets. By default, each plays the same simulated chaos rooms against the bots.

  quorumble try [files and folders] [options]

An agent is a .toml file, a .js file, or one of each with the same name. A folder enters the agents in it and in its
direct subfolders. The limits are ${MAX_ENTRANTS} agents and ${MAX_AGENT_FILE_BYTES / 1000} kB per file. The exit code is 1 if an agent could not be ranked.

${formatFlags(TRY_FLAGS)}`

export interface TryOptions {
  /** The files and folders that the command line names. */
  paths: string[]
  entrants: Entrant[]
  settings: ContestSettings
  format: OutputFormat
}

/**
 * Parses the command line and reads the agents' files.
 * @returns null if --help was given
 * @throws StartError if an option is invalid, or a path leads to no agent
 */
export async function readTryOptions(args: readonly string[]): Promise<TryOptions | null> {
  const syntax = { helpCommand: 'quorumble try --help', allowPositionals: true }
  const { flags, positionals } = readFlags(TRY_FLAGS, args, process.env, syntax)
  if (flags.help) return null
  if (flags.json && flags.csv) throw new StartError('Give either --json or --csv, not both.')
  const settings: ContestSettings = {
    firstSeed: readCount('seed-start', flags['seed-start'], MAX_FIRST_SEED) ?? DEFAULT_CONTEST.firstSeed,
    seeds: readCount('seeds', flags.seeds, MAX_SEEDS) ?? DEFAULT_CONTEST.seeds,
    blocks: readCount('blocks', flags.blocks, MAX_CONTEST_BLOCKS) ?? DEFAULT_CONTEST.blocks,
    ...((flags.backing || flags.together) && { backing: true }),
    ...(flags.together && { together: true })
  }
  const paths = positionals.map(path => expandHome(path))
  const found = (await Promise.all(paths.map(filesAt))).flat()
  // A file that is named twice, directly or through its folder, enters once.
  const entrants = await readEntrants([...new Map(found.map(file => [resolve(file.path), file])).values()])
  const limit = settings.together ? MAX_TOURNAMENT_ENTRANTS : MAX_ENTRANTS
  if (entrants.length > limit)
    throw new StartError(`These are ${entrants.length} agents, and the limit is ${limit}. Enter fewer files.`)
  return { paths, entrants, settings, format: flags.json ? 'json' : flags.csv ? 'csv' : 'text' }
}

function readCount(flag: string, text: string | undefined, max: number): number | undefined {
  if (text === undefined) return undefined
  if (/^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= max) return Number(text)
  throw new StartError(`--${flag} is "${text}". Give a whole number from 1 to ${max}.`)
}

async function filesAt(path: string): Promise<AgentFile[]> {
  try {
    if (!(await stat(path)).isDirectory()) return [await agentFile(path)]
    const files = await filesIn(path, true)
    if (files.length > 0) return files
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new StartError(`${path} cannot be read (${code}). Check the path and its permissions.`)
  }
  throw new StartError(`The folder ${path} has no .toml or .js files. Name the folder that holds the agents.`)
}

/** Skips hidden files, such as the `._name.js` that macOS puts into archives. */
async function filesIn(folder: string, withSubfolders: boolean): Promise<AgentFile[]> {
  const files: AgentFile[] = []
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name)
    if (isHiddenFile(entry.name)) continue
    if (entry.isDirectory()) files.push(...(withSubfolders ? await filesIn(path, false) : []))
    else if (agentPartOf(path) !== null) files.push(await agentFile(path))
  }
  return files
}

/** A broken link or a pipe counts as unreadable, so that it cannot end or block the contest. */
async function agentFile(path: string): Promise<AgentFile> {
  const stats = await stat(path).catch(() => null)
  return {
    path: join(path).replaceAll(sep, '/'),
    size: stats?.size ?? 0,
    read: () => (stats?.isFile() ? readFile(path) : Promise.reject(new Error(`${path} is not a regular file`)))
  }
}

/** The installed package has only the built page, and in a checkout that may be out of date. */
function readPresets(): Promise<Entrant[]> {
  const source = join(DIST, '..', 'public', 'agents')
  const folder = existsSync(source) ? source : join(DIST, 'agents')
  return Promise.all(
    PRESETS.map(async name => presetEntrant(name, await readFile(join(folder, `${name}.toml`), 'utf8')))
  )
}

/** @returns whether every entrant was ranked */
export async function runTry({ paths, entrants, settings, format }: TryOptions): Promise<boolean> {
  const scripts = openScripts()
  const platform = { fastVerify: createNodeFastVerifier(), scripts, nextTask: () => setImmediate() }
  const showProgress = (results: readonly EntrantResults[]): void => {
    const percent = Math.floor(100 * contestProgress(results, settings.seeds))
    process.stderr.write(`\rPlaying ${results.length} agents in ${settings.seeds} rooms each: ${percent} %\u001b[K`)
  }
  try {
    const field = [...entrants, ...(await readPresets()), IDLE_ENTRANT]
    const onProgress = process.stderr.isTTY ? showProgress : undefined
    const results = settings.together
      ? await runTournament(field, settings, (...room) => playSharedRoom(...room, platform), onProgress)
      : await runContest(field, settings, (...room) => playContestRoom(...room, platform, settings.backing), onProgress)
    if (process.stderr.isTTY) process.stderr.write('\r\u001b[K')
    printContest(results, settings, paths, format)
    return results.every(({ problem }) => problem === null)
  } finally {
    scripts.stop()
  }
}
