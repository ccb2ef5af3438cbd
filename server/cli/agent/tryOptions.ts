/** The command line of `quorumble try`. */
import { MATCH_LEVELS } from '#agent/script/tasteMap'
import type { MatchLevel } from '#agent/script/tasteMap'
import {
  DEFAULT_CONTEST,
  MAX_AGENT_FILE_BYTES,
  MAX_CONTEST_BLOCKS,
  MAX_ENTRANTS,
  MAX_SEEDS
} from '#shared/contest/contest'
import { DEFAULT_MATCH, turnsIn } from '#shared/match/rules'
import { expandHome } from '#platform/server/homePath'
import { formatFlags, HELP_FLAG, readFlags } from '../options/flags.ts'
import type { FlagTable, FlagValues } from '../options/flags.ts'
import { repairWindowsQuoting } from '../options/windowsQuoting.ts'
import { StartError } from '../../startError.ts'
import { LAYOUT_NAMES } from '../../submissions/layouts.ts'

/** The simulator's generator uses 32 bits of a seed, so much larger seeds would repeat games. */
export const MAX_FIRST_SEED = 1_000_000_000

const TRY_FLAGS = {
  new: { value: '<file>', help: 'write a starter script and its types, and play nothing' },
  watch: { help: 'play again whenever a file is saved, and compare with the previous version' },
  compare: { value: '<file>', help: 'also play this earlier version of your agent, and say which is better' },
  level: { value: '<n>', help: '1, or 2 for slow memes, where a strong ally lends more (default: 1)' },
  field: { value: '<n>', help: `add house agents until the match has this many entries, at most ${MAX_ENTRANTS}` },
  log: { help: 'print what your script logged in the first seed, and its fuel in each turn' },
  turn: { value: '<n>', help: 'print your script’s view, log, decision and fuel in this turn of the first seed' },
  entry: { value: '<name>', help: 'the entry that --log and --turn show, if there are several' },
  save: { value: '<file>', help: 'save the match, with its entries’ code, as a .json file' },
  house: { help: 'add the house agents to a folder’s entries; --no-house leaves them out for files' },
  layout: { value: '<name>', help: `how a folder is arranged: ${LAYOUT_NAMES.join(', ')} (default: guessed)` },
  seeds: { value: '<n>', help: `number of games, at most ${MAX_SEEDS} (default: ${DEFAULT_MATCH.seeds})` },
  'seed-start': {
    value: '<n>',
    help: `seed of the first game (default: ${DEFAULT_MATCH.firstSeed}; for a folder, drawn at random)`
  },
  blocks: {
    value: '<n>',
    help: `length of each game in blocks, at most ${MAX_CONTEST_BLOCKS} (default: ${DEFAULT_MATCH.blocks}, which is ${turnsIn(DEFAULT_MATCH.blocks)} turns)`
  },
  family: {
    value: 'chaos',
    help: `instead of the match, let each agent play ${DEFAULT_CONTEST.seeds} chaos rooms of ${DEFAULT_CONTEST.blocks} blocks against the bots`
  },
  json: { help: 'print the ranking and the result of every seed as JSON' },
  csv: { help: 'print the ranking as CSV, for a spreadsheet' },
  help: HELP_FLAG
} as const satisfies FlagTable

export const TRY_HELP = `Plays a match: agents place memes on a map of tastes, and a moving audience lends them its tickets.

  quorumble try --new my.js               write a starter
  quorumble try my.js --watch             play against the house agents on each save
  quorumble try my.js --field 30          practise in a field as large as a class
  quorumble try my.js --compare old.js    find out whether a change has helped
  quorumble try hand-ins                  let a folder or a zip archive play against itself
  quorumble try match.json                play a saved match again
  quorumble try my.js match.json          play against the entries of a saved match

An agent is a .toml file, a .js file, or one of each with the same name. The limits are ${MAX_ENTRANTS} agents and ${MAX_AGENT_FILE_BYTES / 1000} kB per file.
The exit code is 1 if an agent could not play, or if its script failed in every turn. docs/guides/match.md has the rules.

${formatFlags(TRY_FLAGS)}`

type Flags = FlagValues<typeof TRY_FLAGS>

export type OutputFormat = 'text' | 'json' | 'csv'

export interface TryOptions extends Pick<Flags, 'new' | 'watch' | 'log' | 'entry' | 'save' | 'house' | 'layout'> {
  /** The files and folders that the command line names. */
  paths: string[]
  isChaos: boolean
  /** Only those that the command line gives. */
  settings: { firstSeed?: number; seeds?: number; blocks?: number; level?: MatchLevel }
  /** The number of entries, including the house agents that fill it. */
  field: number | undefined
  compare: string | undefined
  turn: number | undefined
  format: OutputFormat
}

const CONFLICTS: readonly (readonly [keyof Flags, ...(keyof Flags)[]])[] = [
  ['json', 'csv', 'watch'],
  ['csv', 'watch'],
  ['family', 'watch', 'log', 'turn', 'entry', 'save', 'house', 'level', 'field', 'compare']
]

/**
 * @returns null if --help was given
 * @throws StartError if an option is invalid
 */
export function readTryOptions(args: readonly string[]): TryOptions | null {
  const syntax = { helpCommand: 'quorumble try --help', allowPositionals: true, allowNegative: true }
  const { flags, positionals } = readFlags(TRY_FLAGS, repairWindowsQuoting(args), process.env, syntax)
  if (flags.help) return null
  for (const [name, ...others] of CONFLICTS) {
    const other = others.find(each => flags[each])
    if (flags[name] && other !== undefined) throw new StartError(`Give either --${name} or --${other}, not both.`)
  }
  if (flags.family !== undefined && flags.family !== 'chaos')
    throw new StartError(`--family is "${flags.family}". Give chaos, or leave it out to play the match.`)
  if (flags.field !== undefined && flags.house === false)
    throw new StartError('Give either --field or --no-house, not both.')
  if (flags.watch && positionals.length === 0)
    throw new StartError('--watch needs a file to watch. Write one with: quorumble try --new my.js')

  const firstSeed = readCount('seed-start', flags['seed-start'], MAX_FIRST_SEED)
  const seeds = readCount('seeds', flags.seeds, MAX_SEEDS)
  const blocks = readCount('blocks', flags.blocks, MAX_CONTEST_BLOCKS)
  const level = MATCH_LEVELS.find(each => String(each) === flags.level)
  if (flags.level !== undefined && level === undefined)
    throw new StartError(`--level is "${flags.level}". Give ${MATCH_LEVELS.join(' or ')}.`)
  return {
    ...flags,
    paths: positionals.map(path => expandHome(path)),
    isChaos: flags.family !== undefined,
    settings: {
      ...(firstSeed && { firstSeed }),
      ...(seeds && { seeds }),
      ...(blocks && { blocks }),
      ...(level && { level })
    },
    field: readCount('field', flags.field, MAX_ENTRANTS),
    compare: flags.compare === undefined ? undefined : expandHome(flags.compare),
    turn: readCount('turn', flags.turn, turnsIn(blocks ?? DEFAULT_MATCH.blocks)),
    format: flags.json ? 'json' : flags.csv ? 'csv' : 'text'
  }
}

function readCount(flag: string, text: string | undefined, max: number): number | undefined {
  if (text === undefined) return undefined
  if (/^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= max) return Number(text)
  throw new StartError(`--${flag} is "${text}". Give a whole number from 1 to ${max}.`)
}
