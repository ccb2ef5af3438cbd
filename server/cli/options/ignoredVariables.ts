/** Warns about environment variables that are set, but that a command does not read. */
import { printError } from '#platform/server/output'
import { closestName } from '#platform/server/argumentErrors'
import type { FlagTable } from './flags.ts'
import { SERVER_FLAGS } from './serverFlags.ts'
import { readVariable } from './variables.ts'
import type { Environment } from './variables.ts'

const PREFIX = 'QUORUMBLE_'
const SECRET_VARIABLES = ['PASSPHRASE', 'PASSPHRASE_FILE', 'TURN_SECRET', 'TURN_SECRET_FILE'].map(name => PREFIX + name)

/** The flag of each of the server's variables, or null for a secret, which has none. */
const SERVER_VARIABLES = new Map<string, string | null>([
  ...Object.entries(SERVER_FLAGS as FlagTable).flatMap(([flag, { env }]) => (env ? [[env, flag] as const] : [])),
  ...SECRET_VARIABLES.map(name => [name, null] as const)
])

/** Variables of the project's tests and benchmarks, which the commands that they start inherit. */
const OF_TOOLS =
  /^QUORUMBLE_(?:CLASS|DEV_SERVER|FAULT|HALLS|LECTURE|PACE|RELEASE|REQUIRE|ROOMS|SCREENSHOTS|STAGE|TESTS|TEST_\w+|WINE)$/
/** What Kubernetes sets in every container if a service's name starts with "quorumble". */
const OF_KUBERNETES = /_SERVICE_(?:HOST|PORT)|_PORT_\d+_(?:TCP|UDP)/

export interface Command {
  /** The subcommand, or null for the server. */
  name: string | null
  flags: FlagTable
  args: readonly string[]
}

export function warnOfIgnoredVariables(command: Command, env: Environment): void {
  for (const warning of ignoredVariableWarnings(command, env)) printError(`Warning: ${warning}`)
}

/** The warnings never quote a value, since a misspelt variable may hold a secret. */
export function ignoredVariableWarnings(command: Command, env: Environment): string[] {
  // Windows looks names up in any case, so there a name in lower case is read.
  const names = Object.keys(env).map(name => (env[name.toUpperCase()] === env[name] ? name.toUpperCase() : name))
  return [...new Set(names)]
    .filter(name => readVariable(env, name))
    .flatMap(name => (SERVER_VARIABLES.has(name) ? unreadWarning(name, command, env) : unknownWarning(name, env)) ?? [])
}

function unreadWarning(variable: string, { name, flags, args }: Command, env: Environment): string | null {
  if (name === null || Object.values(flags).some(flag => flag.env === variable)) return null
  const flag = SERVER_VARIABLES.get(variable) ?? null
  const ignores = `quorumble ${name} ignores ${variable}`
  if (flag === null || !Object.hasOwn(flags, flag)) {
    // HOST and PORT are often set for other programs, and mean nothing to a command that does not listen.
    if (!variable.startsWith(PREFIX)) return null
    return variable.includes('PASSPHRASE') ? `${ignores}, and does not encrypt its keys.` : `${ignores}.`
  }
  if (args.some(arg => arg === `--${flag}` || arg.startsWith(`--${flag}=`))) return null
  if (variable !== 'HOST') return `${ignores}. Give --${flag} instead.`
  if (['127.0.0.1', 'localhost'].includes(readVariable(env, variable)!)) return null
  return (
    `${ignores} and listens on 127.0.0.1 only, because anyone can derive its funded keys. ` +
    "To reach it from elsewhere, as through a container's published port, give --host 0.0.0.0."
  )
}

function unknownWarning(variable: string, env: Environment): string | null {
  const upperCase = variable.toUpperCase()
  const prefix = upperCase.slice(0, upperCase.indexOf('_') + 1)
  // The prefix may have the mistake, as in QUORUMBEL_DATA.
  const isOurs = closestName(prefix, [PREFIX]) !== undefined
  const isOfKubernetes = OF_KUBERNETES.test(variable) || /^(?:tcp|udp):\/\//.test(env[variable]!)
  if (!isOurs || isOfKubernetes || OF_TOOLS.test(variable)) return null
  return `${variable} is not a variable that Quorumble reads.${hintFor(upperCase.slice(prefix.length))}`
}

/** @param setting the part of the variable's name after the prefix */
function hintFor(setting: string): string {
  const known = [...SERVER_VARIABLES.keys()]
  const settings = known.map(name => name.replace(PREFIX, ''))
  const flag = setting.toLowerCase().replaceAll('_', '-')
  if (!settings.includes(setting) && Object.hasOwn(SERVER_FLAGS, flag)) return ` Give --${flag} instead.`
  const meant = closestName(setting, settings) ?? settings.find(each => setting.startsWith(`${each}_`))
  return meant === undefined ? ' --help lists them.' : ` Did you mean ${known[settings.indexOf(meant)]}?`
}
