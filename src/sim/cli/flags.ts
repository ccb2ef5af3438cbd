/** The simulator's flags. Parsing, validation and `--help` all come from the `FLAGS` table. */
import { FAMILIES } from '#core/families/registry'
import { LAB_RULES_VERSION } from '#shared/lab/lab'
import { HIGHEST_UPGRADE, RULES_VERSION, STATE_VERSION } from '#core/state/version'
import { MUTANTS } from '../checkers/mutants.ts'
import { RECOVERY_MUTANTS } from '../checkers/recoveryMutants.ts'
import { ALL_ADVERSARY_KINDS } from '../engine/scenario.ts'
import { FLAWED_RULES } from '../flawedRules/index.ts'
import { supportedFamilies } from '../flawedRules/report.ts'
import { HABIT_NAMES, habitLines } from '../workloads/visits.ts'

/** A mistake on the command line. The message is written for the user. */
export class UsageError extends Error {}

export function reject(message: string): never {
  throw new UsageError(message)
}

/** Converts the text given for `flag`, or throws a `UsageError`. */
type Parser<T> = (text: string, flag: string) => T

interface Flag {
  type: 'string' | 'boolean'
  help: string
  placeholder?: string
  parse?: Parser<unknown>
  default?: string
}

/** Maximum seeds per family, because all jobs are listed before the first one runs. */
const MAX_SEEDS = 10_000_000

const anyText: Parser<string> = text => text

const integer =
  (min: number, max = Infinity): Parser<number> =>
  (text, flag) => {
    const value = Number(text)
    if (Number.isSafeInteger(value) && value >= min && value <= max) return value
    const range = max === Infinity ? `of at least ${min}` : `from ${min} to ${max}`
    return reject(`${flag} must be a whole number ${range}, got "${text}".`)
  }

const seconds: Parser<number> = (text, flag) =>
  text.trim() !== '' && Number(text) >= 0
    ? Number(text)
    : reject(`${flag} must be a number of at least 0, got "${text}".`)

const oneOf =
  <T>(noun: string, choices: readonly T[], nameOf: (choice: T) => string = String): Parser<T> =>
  text =>
    choices.find(choice => nameOf(choice) === text) ??
    reject(`Unknown ${noun} "${text}". Choose one of: ${choices.map(nameOf).join(', ')}.`)

const listOf =
  <T>(parse: Parser<T>): Parser<T[]> =>
  (text, flag) =>
    text.split(',').map(item => parse(item, flag))

const toggle = (help: string): { type: 'boolean'; help: string } => ({ type: 'boolean', help })
const valued = <T>(
  placeholder: string,
  parse: Parser<T>,
  help: string
): { type: 'string'; placeholder: string; parse: Parser<T>; help: string } => ({
  type: 'string',
  placeholder,
  parse,
  help
})

const ALL_MUTANTS = [...MUTANTS, ...RECOVERY_MUTANTS]
const behaviour = oneOf('Byzantine behaviour', ALL_ADVERSARY_KINDS)
const family = oneOf('family', FAMILIES, ({ name }) => name)
const mutant = oneOf('mutant', ALL_MUTANTS, ({ name }) => name)
const flawedRule = oneOf('flawed rule', FLAWED_RULES, ({ id }) => id)
const mix = oneOf<'room' | 'fixed' | 'hall' | 'lecture' | 'wifi'>('mix', ['room', 'fixed', 'hall', 'lecture', 'wifi'])
const weighting = oneOf<'stake' | 'space'>('weighting', ['stake', 'space'])
const habit = oneOf('visitor habit', HABIT_NAMES)

/**
 * The table of all command-line flags. It is also passed to `parseArgs` as `options`, which reads
 * only `type` and `default` from each entry.
 */
export const FLAGS = {
  family: valued('NAME,NAME', listOf(family), 'the families to run, one after another'),
  mode: valued('NAME', anyText, 'the mode of the family'),
  mix: valued(
    'NAME',
    mix,
    'room (default): a realistic room; fixed: a fixed validator set; hall: more members than seats; lecture: phones that lock; wifi: slow links and devices'
  ),
  weights: valued('NAME', weighting, 'weight the votes of --mix hall by stake or by space'),
  nodes: valued('N', integer(1), 'the number of nodes (default: 4; by seed, 4 to 7 in a room and 10 to 23 in a hall)'),
  byzantine: valued(
    'N',
    integer(0),
    'how many are Byzantine (default: 1; in a room or a hall, none on odd seeds and up to all but two on every fourth)'
  ),
  committee: valued(
    'N',
    integer(0),
    'how many members vote at once, or 0 for all (default: 32; by seed, 4 to 7 in a small hall)'
  ),
  adversaries: valued('KIND,KIND', listOf(behaviour), 'the behaviours that Byzantine nodes choose from'),
  seeds: { ...valued('N', integer(1, MAX_SEEDS), 'how many seeds to run'), default: '20' },
  'seed-start': valued('N', integer(0), "the first seed (default: 1, or a flawed rule's stored seed)"),
  'max-seconds': valued('N', seconds, 'start no further seed after this much real time'),
  minutes: { ...valued('N', integer(2), 'virtual minutes per run'), default: '10' },
  interval: valued('N', integer(1), 'seconds between blocks (default: 2)'),
  rules: valued(
    'N',
    integer(STATE_VERSION, RULES_VERSION),
    `the rules version, to repeat an older run (default: ${LAB_RULES_VERSION}, or ${RULES_VERSION} with --channels); those below ${HIGHEST_UPGRADE} imply --mix fixed`
  ),
  mutant: valued('NAME', mutant, 'inject a deliberate bug; most imply --mix fixed'),
  plots: toggle("register the founders' plots before the first block; implies --mix fixed"),
  channels: toggle('users post to channels and read them from nodes that lie, from rules 9'),
  'by-space': toggle('like --plots, and weight each vote by recently proved space, in any family'),
  breaks: toggle('inject only group absences and forced checkpoints; implies --mix fixed; use --byzantine 0'),
  leaks: toggle('like --breaks, with an inactivity leak instead of checkpoints; also works with --attack'),
  visitors: valued('HABIT,HABIT', listOf(habit), 'simulate a permanent server and visitors who join and leave'),
  attack: valued('KIND', behaviour, 'run one Byzantine behaviour in an otherwise fault-free room'),
  shrink: toggle('minimise each failing run and save it to a file'),
  export: valued('FILE', anyText, 'write the event log of a single run (JSON lines)'),
  replay: valued('FILE', anyText, 'replay a saved run, and compare its event log if it has one'),
  flawed: valued('ID', flawedRule, 'compare a flawed rule with the sound one (docs/reference/flawed-rules.md)'),
  explore: valued('N', integer(0), 'model-check two heights of four nodes, with up to N schedule deviations'),
  lab: valued('LINK', anyText, 'replay a lab link block by block, and print the digest of its history'),
  society: toggle('simulate agents with mixed personalities, and report on the health of the chain'),
  agents: { ...valued('N', integer(2), 'the number of agents for --society'), default: '30' },
  heights: { ...valued('N', integer(1), 'the number of heights for --society'), default: '2000' },
  'real-vrf': toggle('use the RFC 9381 VRF instead of its model; slower, with the bytes of a live network'),
  'trust-own': toggle('skip verifying signatures made in this process; faster, with the same history'),
  json: toggle('print only one JSON object per seed'),
  verbose: toggle('print one line per seed, plus the faults and node states of each failing seed'),
  help: toggle('print this text')
} satisfies Record<string, Flag>

type Flags = typeof FLAGS
type ValueOf<F> = F extends { parse: Parser<infer T> } ? (F extends { default: string } ? T : T | undefined) : boolean

/** The validated value of every flag. */
export type Options = { [K in keyof Flags]: ValueOf<Flags[K]> }

/** Validates the values that `parseArgs` returned. */
export function readOptions(values: Readonly<Record<string, string | boolean | undefined>>): Options {
  const options: Record<string, unknown> = {}
  for (const [name, { type, parse }] of Object.entries<Flag>(FLAGS)) {
    const given = values[name]
    if (type === 'boolean') options[name] = given === true
    if (typeof given === 'string') options[name] = parse?.(given, `--${name}`)
  }
  return options as Options
}

export function helpText(): string {
  return [
    'npm run sim -- [options]',
    ...Object.entries<Flag>(FLAGS).map(([name, flag]) => {
      const suffix = flag.default === undefined ? '' : ` (default: ${flag.default})`
      return `  ${`--${name} ${flag.placeholder ?? ''}`.padEnd(24)}${flag.help}${suffix}`
    }),
    `families: ${FAMILIES.map(({ name, modes }) => `${name} (${modes.join(', ')})`).join('; ')}`,
    `mutants: ${ALL_MUTANTS.map(({ name }) => name).join(', ')}`,
    `adversaries: ${ALL_ADVERSARY_KINDS.join(', ')}`,
    'visitor habits:',
    ...habitLines().map(line => `  ${line}`),
    'flawed rules (families; stored seed):',
    ...FLAWED_RULES.map(entry => `  ${entry.id} (${supportedFamilies(entry).join(', ')}; ${entry.storedSeed})`)
  ].join('\n')
}
