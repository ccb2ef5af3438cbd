/**
 * Parses and validates the JSON settings file of `quorumble mine`. The eleven setting names come
 * from the original design of the proof-of-space miner.
 */
import { cleanPastedHex } from '../../src/core/encoding/pastedText'
import { StartError } from './startError'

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
  /**
   * The time limit for searching the plots for a proof that matches one block's random challenge.
   * When the time is up, the miner skips that challenge.
   */
  proofGenerationTimeoutSeconds: number
  /** The delay before the first retry to reach the server. It doubles with each further retry. */
  connectionRetryIntervalSeconds: number
  maxConnectionRetries: number
  /** Whether the miner logs statistics every minute. */
  enablePerformanceMonitoring: boolean
}

type SettingName = keyof MinerSettings
type SettingValue = string | number | boolean

interface SettingSpec {
  /** A setting without a default is required. */
  default?: SettingValue
  /** The inclusive range of a numeric setting. */
  range?: readonly [min: number, max: number]
  /** A valid value to show in error messages. */
  example: string
}

/**
 * One hour in seconds, which is the maximum for duration settings. A longer duration is assumed to
 * be a typo.
 */
const HOUR_S = 3600

const SETTINGS: Readonly<Record<SettingName, SettingSpec>> = {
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
const NAMES = Object.keys(SETTINGS) as SettingName[]
/**
 * A control character usually comes from an unescaped Windows path: JSON reads the \t in "D:\temp"
 * as a tab.
 */
const CONTROL_CHARACTER = /\p{Cc}/u
const BACKSLASH_HINT = 'In JSON, write a Windows path with / or with \\\\, for example "D:/plots"'
/** Common causes of invalid JSON, each with a hint for the operator. The first match is used. */
const JSON_ERROR_HINTS: readonly (readonly [pattern: RegExp, sentence: string])[] = [
  [/[“”„«»]/, 'It contains curly quotes, which word processors insert. Use straight quotes: "like this"'],
  [/^(?:[^\\]|\\["\\/bfnrtu])*\\[^"\\/bfnrtu]/, BACKSLASH_HINT],
  [/,\s*\}\s*$/, 'There is a comma after the last setting. Delete it']
]
/** The shortest accepted prefix of a network id, which is long enough to identify one room. */
const MIN_ID_DIGITS = 8

/**
 * Returns the documented spelling, such as `PlotDirectory`. Names in the file are case-insensitive.
 */
const displayName = (name: SettingName): string => name[0]!.toUpperCase() + name.slice(1)

/** @throws StartError that names the first invalid setting */
export function readMinerSettings(text: string, file: string): MinerSettings {
  const given = parse(text, file)
  for (const key of Object.keys(given))
    if (!NAMES.some(name => matchesName(name, key)))
      throw new StartError(`${file}: unknown setting "${key}". The settings are ${NAMES.map(displayName).join(', ')}.`)
  const values = Object.fromEntries(
    NAMES.map(name => [name, readSetting(name, given, file)])
  ) as unknown as MinerSettings
  const settings = { ...values, networkId: cleanPastedHex(values.networkId) }
  if (!new RegExp(`^[0-9a-f]{${MIN_ID_DIGITS},64}$`).test(settings.networkId))
    throw new StartError(
      `${file}: NetworkId is "${settings.networkId}". Give at least the first ${MIN_ID_DIGITS} hex digits of the room's id, for example ${SETTINGS.networkId.example}.`
    )
  return settings
}

const matchesName = (name: SettingName, key: string): boolean => key.toLowerCase() === name.toLowerCase()

function parse(text: string, file: string): Record<string, unknown> {
  try {
    const given = JSON.parse(text) as unknown
    if (typeof given === 'object' && given !== null && !Array.isArray(given)) return given as Record<string, unknown>
  } catch (error) {
    const cause = JSON_ERROR_HINTS.find(([pattern]) => pattern.test(text))?.[1]
    throw new StartError(
      `${file} is not valid JSON${cause === undefined ? `: ${(error as Error).message}` : `. ${cause}`}.`
    )
  }
  throw new StartError(`${file} must contain one JSON object with the miner's settings.`)
}

function readSetting(name: SettingName, given: Record<string, unknown>, file: string): SettingValue {
  const { default: defaultValue, range, example } = SETTINGS[name]
  const key = Object.keys(given).find(each => matchesName(name, each))
  const value = key === undefined ? defaultValue : given[key]
  if (value === undefined)
    throw new StartError(
      `${file}: ${displayName(name)} is missing. Add it, for example "${displayName(name)}": ${example.split(',')[0]}.`
    )
  const kind = range === undefined ? typeof (defaultValue ?? '') : 'number'
  const isValid =
    typeof value === kind &&
    value !== '' &&
    (range === undefined || (Number.isInteger(value) && (value as number) >= range[0] && (value as number) <= range[1]))
  if (isValid && typeof value === 'string' && CONTROL_CHARACTER.test(value))
    throw new StartError(`${file}: ${displayName(name)} is ${JSON.stringify(value)}. ${BACKSLASH_HINT}.`)
  if (isValid) return value as SettingValue
  const expected =
    range === undefined
      ? { string: 'a non-empty string', boolean: 'true or false' }[kind as 'string']
      : `an integer from ${range[0]} to ${range[1]}`
  throw new StartError(
    `${file}: ${displayName(name)} is ${JSON.stringify(value)}. It must be ${expected}, for example ${example}.`
  )
}
