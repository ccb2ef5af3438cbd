/**
 * Parses and validates the JSON settings file of `quorumble mine`. The eleven setting names come
 * from the original design of the proof-of-space miner.
 */
import { cleanPastedHex } from '#core/encoding/pastedText'
import { parseSettingsJson } from '../options/settingsJson.ts'
import { StartError } from '../../startError.ts'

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
const PATH_SETTINGS: readonly SettingName[] = ['plotDirectory', 'plotMetadataPath', 'privateKeyPath']
/** Other systems would take such a path as the name of a single file. */
const WINDOWS_PATH = /^(?:[a-z]:[\\/]|\.{1,2}\\|\\\\)/i
const NAMES = Object.keys(SETTINGS) as SettingName[]
/** The value of `nodePort` if it is omitted because every address has its own port. */
const UNUSED_PORT = 80
/** The shortest accepted prefix of a network id, which is long enough to identify one room. */
const MIN_ID_DIGITS = 8

/**
 * Returns the documented spelling, such as `PlotDirectory`. Names in the file are case-insensitive.
 */
const displayName = (name: SettingName): string => name[0]!.toUpperCase() + name.slice(1)

/** @throws StartError that names the first invalid setting */
export function readMinerSettings(text: string, file: string): MinerSettings {
  const given = parseSettingsJson(text, file)
  for (const key of given.keys())
    if (!NAMES.some(name => matchesName(name, key)))
      throw new StartError(`${file}: unknown setting "${key}". The settings are ${NAMES.map(displayName).join(', ')}.`)
  const needsPort = !String(readSetting('nodeAddress', given, file))
    .split(',')
    .every(hasOwnPort)
  const values = Object.fromEntries(
    NAMES.map(name => [
      name,
      readSetting(name, given, file, name === 'nodePort' && !needsPort ? UNUSED_PORT : undefined)
    ])
  ) as unknown as MinerSettings
  const settings = { ...values, networkId: cleanPastedHex(values.networkId) }
  if (!new RegExp(`^[0-9a-f]{${MIN_ID_DIGITS},64}$`).test(settings.networkId))
    throw new StartError(
      `${file}: NetworkId is "${settings.networkId}". Give at least the first ${MIN_ID_DIGITS} hex digits of the room's id, for example ${SETTINGS.networkId.example}.`
    )
  return settings
}

const matchesName = (name: SettingName, key: string): boolean => key.toLowerCase() === name.toLowerCase()

/** Whether an address is a URL or includes a port, so that it needs no `NodePort`. */
const hasOwnPort = (address: string): boolean => /^https?:\/\/|^(?:[^:/]+|\[.*\]):\d+(?:\/|$)/i.test(address.trim())

/** Converts a quoted number or boolean. Anything else is returned unchanged. */
function unquote(value: unknown, kind: string): unknown {
  if (typeof value !== 'string') return value
  const text = value.trim().toLowerCase()
  if (kind === 'number' && /^\d+$/.test(text)) return Number(text)
  return kind === 'boolean' && (text === 'true' || text === 'false') ? text === 'true' : value
}

function readSetting(
  name: SettingName,
  given: ReadonlyMap<string, unknown>,
  file: string,
  defaultValue = SETTINGS[name].default
): SettingValue {
  const { range, example } = SETTINGS[name]
  const kind = range === undefined ? typeof (defaultValue ?? '') : 'number'
  const key = [...given.keys()].find(each => matchesName(name, each))
  const value = unquote((key === undefined ? null : given.get(key)) ?? defaultValue, kind)
  if (value === undefined)
    throw new StartError(
      `${file}: ${displayName(name)} is missing. Add it, for example "${displayName(name)}": ${example.split(',')[0]}.`
    )
  const isValid =
    typeof value === kind &&
    value !== '' &&
    (range === undefined || (Number.isInteger(value) && (value as number) >= range[0] && (value as number) <= range[1]))
  if (isValid && PATH_SETTINGS.includes(name) && process.platform !== 'win32' && WINDOWS_PATH.test(value as string))
    throw new StartError(
      `${file}: ${displayName(name)} is the Windows path ${value as string}. On this system, write it with /, for example ${example}.`
    )
  if (isValid) return value as SettingValue
  const expected =
    range === undefined
      ? { string: 'a non-empty string in quotes', boolean: 'true or false' }[kind as 'string']
      : `an integer from ${range[0]} to ${range[1]}`
  throw new StartError(
    `${file}: ${displayName(name)} is ${JSON.stringify(value)}. It must be ${expected}, for example ${example}.`
  )
}
