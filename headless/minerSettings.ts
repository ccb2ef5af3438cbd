/**
 * Parses and validates the JSON settings file of `quorumble mine`. The eleven setting names come
 * from the original design of the spacetime miner.
 */
import { pastedHex } from '../src/core/pasted'
import { StartError } from './options'

export interface MinerSettings {
  /** The folder that holds the plots. */
  plotDirectory: string
  /** The file in which the miner lists its plots, so that it can detect a missing one. */
  plotMetadataPath: string
  /** The address of a server, or a comma-separated list of servers of the same room. */
  nodeAddress: string
  nodePort: number
  /** The key file, which is created if it does not exist. */
  privateKeyPath: string
  /** The room's network id (64 hex digits) or a prefix of it. */
  networkId: string
  /** The number of threads that create and read plots. */
  maxConcurrentProofs: number
  /** The miner abandons a challenge that takes longer than this to answer. */
  proofGenerationTimeoutSeconds: number
  /** The delay before the first retry to reach the server. It doubles with each further retry. */
  connectionRetryIntervalSeconds: number
  maxConnectionRetries: number
  /** Whether the miner logs statistics every minute. */
  enablePerformanceMonitoring: boolean
}

type Name = keyof MinerSettings
type Value = string | number | boolean

interface Rule {
  /** A setting without a default is required. */
  default?: Value
  /** The inclusive range of a numeric setting. */
  range?: readonly [least: number, most: number]
  /** A valid value to show in error messages. */
  example: string
}

/** Upper limit for durations. A longer one is assumed to be a typo. */
const HOUR_S = 3600

const SETTINGS: Readonly<Record<Name, Rule>> = {
  plotDirectory: { example: '"./plots"' },
  plotMetadataPath: { example: '"./plots.json"' },
  nodeAddress: { example: '"127.0.0.1"' },
  nodePort: { range: [1, 65_535], example: '8080' },
  privateKeyPath: { example: '"./miner.key"' },
  networkId: { example: '"5c8b3115", as shown on the Node screen or by /api/status' },
  maxConcurrentProofs: { default: 1, range: [1, 64], example: '4' },
  proofGenerationTimeoutSeconds: { default: 60, range: [1, HOUR_S], example: '60' },
  connectionRetryIntervalSeconds: { default: 5, range: [1, HOUR_S], example: '5' },
  maxConnectionRetries: { default: 10, range: [0, 1000], example: '10' },
  enablePerformanceMonitoring: { default: true, example: 'true' }
}
const NAMES = Object.keys(SETTINGS) as Name[]
/**
 * A control character usually comes from an unescaped Windows path: JSON reads the \t in "D:\temp"
 * as a tab.
 */
const CONTROL = /\p{Cc}/u
const BACKSLASHES = 'In JSON, write a Windows path with / or with \\\\, for example "D:/plots"'
/** Common causes of invalid JSON, each with a hint for the operator. The first match is used. */
const CAUSES: readonly (readonly [pattern: RegExp, sentence: string])[] = [
  [/[“”„«»]/, 'It contains curly quotes, which word processors insert. Use straight quotes: "like this"'],
  [/^(?:[^\\]|\\["\\/bfnrtu])*\\[^"\\/bfnrtu]/, BACKSLASHES],
  [/,\s*\}\s*$/, 'There is a comma after the last setting. Delete it']
]
/** The shortest accepted prefix of a network id, which is long enough to identify one room. */
const LEAST_ID_DIGITS = 8

/**
 * Returns the documented spelling, such as `PlotDirectory`. Names in the file are case-insensitive.
 */
const written = (name: Name): string => name[0]!.toUpperCase() + name.slice(1)

/** @throws StartError that names the first invalid setting */
export function readMinerSettings(text: string, file: string): MinerSettings {
  const given = parse(text, file)
  for (const key of Object.keys(given))
    if (!NAMES.some(name => isCalled(name, key))) throw new StartError(`${file}: unknown setting "${key}". The settings are ${NAMES.map(written).join(', ')}.`)
  const values = Object.fromEntries(NAMES.map(name => [name, valueOf(name, given, file)])) as unknown as MinerSettings
  const settings = { ...values, networkId: pastedHex(values.networkId) }
  if (!new RegExp(`^[0-9a-f]{${LEAST_ID_DIGITS},64}$`).test(settings.networkId))
    throw new StartError(
      `${file}: NetworkId is "${settings.networkId}". Give at least the first ${LEAST_ID_DIGITS} hex digits of the room's id, for example ${SETTINGS.networkId.example}.`
    )
  return settings
}

const isCalled = (name: Name, key: string): boolean => key.toLowerCase() === name.toLowerCase()

function parse(text: string, file: string): Record<string, unknown> {
  try {
    const given = JSON.parse(text) as unknown
    if (typeof given === 'object' && given !== null && !Array.isArray(given)) return given as Record<string, unknown>
  } catch (error) {
    const cause = CAUSES.find(([pattern]) => pattern.test(text))?.[1]
    throw new StartError(`${file} is not valid JSON${cause === undefined ? `: ${(error as Error).message}` : `. ${cause}`}.`)
  }
  throw new StartError(`${file} must contain one JSON object with the miner's settings.`)
}

function valueOf(name: Name, given: Record<string, unknown>, file: string): Value {
  const { default: usual, range, example } = SETTINGS[name]
  const key = Object.keys(given).find(each => isCalled(name, each))
  const value = key === undefined ? usual : given[key]
  if (value === undefined) throw new StartError(`${file}: ${written(name)} is missing. Add it, for example "${written(name)}": ${example.split(',')[0]}.`)
  const kind = range === undefined ? typeof (usual ?? '') : 'number'
  const fits =
    typeof value === kind &&
    value !== '' &&
    (range === undefined || (Number.isInteger(value) && (value as number) >= range[0] && (value as number) <= range[1]))
  if (fits && typeof value === 'string' && CONTROL.test(value)) throw new StartError(`${file}: ${written(name)} is ${JSON.stringify(value)}. ${BACKSLASHES}.`)
  if (fits) return value as Value
  const wanted = range === undefined ? { string: 'a non-empty string', boolean: 'true or false' }[kind as 'string'] : `an integer from ${range[0]} to ${range[1]}`
  throw new StartError(`${file}: ${written(name)} is ${JSON.stringify(value)}. It must be ${wanted}, for example ${example}.`)
}
