/**
 * Derives a command's argument parser, environment lookup and help text from one table of flags.
 */
import { parseArgs } from 'node:util'
import { expandHome } from '#platform/server/homePath'
import { printError } from '#platform/server/output'
import { argumentErrorMessage } from '#platform/server/argumentErrors'
import { findConsumedFlag } from '#platform/server/consumedFlags'
import { StartError } from '../../startError.ts'
import { readPathVariable, readVariable } from './variables.ts'
import type { Environment } from './variables.ts'

export type { Environment }

export interface Flag {
  /**
   * The placeholder for the flag's value. A flag without one is a boolean. `<file>` and `<folder>`
   * mark a path, in which `~` is expanded.
   */
  readonly value?: string
  readonly short?: string
  /** Set for a list. The values of a repeated flag are joined with commas. */
  readonly repeatable?: true
  /** The environment variable that applies when the flag is absent. */
  readonly env?: string
  /** Set for a boolean that is on by default, so that the help shows its `--no-` form. */
  readonly negated?: true
  /** A flag without a description is accepted, but not listed in the help. */
  readonly help?: string
}

export type FlagTable = Readonly<Record<string, Flag>>
export type FlagValues<Table extends FlagTable> = {
  [Name in keyof Table]?: Table[Name] extends { value: string } ? string : boolean
}
export type HelpRow = readonly [usage: string, variable: string, description: string]

export const HELP_FLAG = { short: 'h', help: 'show this help' } as const satisfies Flag

/** The column at which the help text wraps flag descriptions. */
const HELP_WIDTH = 120

const PATH_PLACEHOLDER = /^<(?:file|folder)>$/

interface Syntax {
  /** The command that prints the help. Error messages refer to it. */
  helpCommand: string
  allowPositionals?: boolean
  allowNegative?: boolean
}

/**
 * Parses the arguments and fills in absent flags from the environment. With --help, the environment
 * is ignored, so that an invalid variable cannot hide the help.
 * @throws StartError if the arguments do not match the table, npm has consumed one of them, or a
 *   boolean variable is invalid
 */
export function readFlags<Table extends FlagTable>(
  table: Table,
  args: readonly string[],
  env: Environment,
  syntax: Syntax
): { flags: FlagValues<Table>; positionals: string[] } {
  reportConsumedFlag(flagNames(table), args, env)
  const { values, positionals } = parse(table, args, syntax)
  for (const [name, value] of Object.entries(values)) if (Array.isArray(value)) values[name] = value.join(',')
  if (!values.help)
    for (const [name, flag] of Object.entries(table))
      if (flag.env !== undefined) values[name] ??= readFlagVariable(flag, flag.env, env)
  for (const [name, value] of Object.entries(values))
    if (typeof value === 'string' && PATH_PLACEHOLDER.test(table[name]?.value ?? '')) values[name] = expandHome(value)
  return { flags: values as FlagValues<Table>, positionals }
}

const flagNames = (table: FlagTable): string[] =>
  Object.entries(table).flatMap(([name, { negated }]) => (negated ? [`no-${name}`, name] : name))

/** @throws StartError if npm has consumed a flag that was certainly meant for this command */
export function reportConsumedFlag(names: readonly string[], args: readonly string[], env: Environment): void {
  const consumed = findConsumedFlag(names, args, env)
  if (consumed?.isCertain) throw new StartError(consumed.message)
  if (consumed !== null) printError(`Warning: ${consumed.message}`)
}

function parse(table: FlagTable, args: readonly string[], { helpCommand, ...syntax }: Syntax) {
  const options: Record<string, { type: 'string' | 'boolean'; short?: string; multiple: boolean }> = {}
  for (const [name, { value, short, repeatable = false }] of Object.entries(table))
    options[name] = {
      type: value === undefined ? 'boolean' : 'string',
      multiple: repeatable,
      ...(short === undefined ? {} : { short })
    }
  try {
    return parseArgs({ args: [...args], options, ...syntax })
  } catch (error) {
    throw new StartError(argumentErrorMessage(error as Error, flagNames(table), helpCommand))
  }
}

function readFlagVariable({ value }: Flag, name: string, env: Environment): string | boolean | undefined {
  if (value === undefined) return readBooleanEnv(name, env)
  return PATH_PLACEHOLDER.test(value) ? readPathVariable(env, name) : readVariable(env, name)
}

/**
 * Reads a boolean environment variable, accepting the common spellings of true and false. An empty
 * variable counts as unset.
 */
function readBooleanEnv(name: string, env: Environment): boolean | undefined {
  const text = readVariable(env, name)
  if (!text) return undefined
  if (['1', 'true', 'yes', 'on'].includes(text.toLowerCase())) return true
  if (['0', 'false', 'no', 'off'].includes(text.toLowerCase())) return false
  throw new StartError(`${name} is "${text}". Set it to 1 for yes or 0 for no.`)
}

/**
 * Formats the flags as aligned columns.
 * @param extraRows settings that are not parsed from the table, which are listed after it
 */
export function formatFlags(table: FlagTable, extraRows: readonly HelpRow[] = []): string {
  const rows = [...Object.entries(table).flatMap(([name, flag]) => helpRows(name, flag)), ...extraRows]
  const widthOf = (column: 0 | 1): number =>
    Math.max(...rows.map(row => (row[column] === '' ? 0 : row[column].length + 2)))
  return rows
    .map(([usage, variable, description]) => {
      const start = `  ${usage.padEnd(widthOf(0))}${variable.padEnd(widthOf(1))}`
      const lines = description.match(new RegExp(`\\S.{0,${HELP_WIDTH - start.length - 1}}(?= |$)|\\S+`, 'g')) ?? []
      return start + lines.join(`\n${' '.repeat(start.length)}`)
    })
    .join('\n')
}

function helpRows(name: string, { value, env, negated, help }: Flag): HelpRow[] {
  if (help === undefined) return []
  if (value !== undefined) return [[`--${name} ${value}`, env ?? '', help]]
  return [[negated ? `--no-${name}` : `--${name}`, env === undefined ? '' : `${env}=${negated ? 0 : 1}`, help]]
}
