/** Validates the options and arguments that a script passes to a testnet. */
import { inspect } from 'node:util'
import { CONFLICT_RULES } from '#shared/views/room'
import type { ConflictRule } from '#shared/views/room'
import { expandHome } from '#platform/server/homePath'
import { LOG_LEVELS } from '../serverOptions.ts'
import { warnOfUnknownOptions } from '../library/warnings/unknownOptions.ts'
import { badOption } from './testnetError.ts'
import type { TestnetOptions } from './types.ts'

/** The most validators. They share one thread, and their traffic grows quadratically. */
const MAX_TESTNET_NODES = 32
/** The most funded accounts. Their registrations fit in one block. */
const MAX_TESTNET_ACCOUNTS = 100
/** The longest block interval. Starting takes up to two intervals. */
const MAX_INTERVAL_MS = 60_000
/** The protocol's shortest block interval. */
const MIN_INTERVAL_MS = 100
/** The largest initial balance. A thousand of them fit in the chain's 64-bit amounts. */
const MAX_BALANCE = 10n ** 15n
/** The largest amount that the chain can encode. */
const MAX_AMOUNT = 2n ** 64n - 1n
/** The longest delay that a timer supports. */
const MAX_TIMEOUT_MS = 0x7fff_ffff
/** The highest TCP port number. */
const MAX_PORT = 65_535

/** The options that determine the chain. A `data` folder stores them. */
export interface ChainSettings {
  nodes: number
  accounts: number
  balance: string
  seed: string
  blockIntervalMs: number
  family: string
  mode: string | null
  parameters: Record<string, number>
  recovery: boolean
  conflicts: ConflictRule
  /** Undefined follows `recovery`. */
  anchor: boolean | undefined
}

export const DEFAULT_SETTINGS: ChainSettings = {
  nodes: 4,
  accounts: 10,
  balance: '1000000000',
  seed: '1',
  blockIntervalMs: 200,
  family: 'midnight',
  mode: null,
  parameters: {},
  recovery: false,
  conflicts: 'majority',
  anchor: undefined
}

type CheckedOptions = Partial<ChainSettings> & Pick<TestnetOptions, 'data' | 'host' | 'port' | 'log' | 'timeoutMs'>

const READERS: { [K in keyof TestnetOptions]-?: (value: unknown, name: string) => CheckedOptions[K] } = {
  nodes: (value, name) => readInteger(value, name, 1, MAX_TESTNET_NODES),
  accounts: (value, name) => readInteger(value, name, 0, MAX_TESTNET_ACCOUNTS),
  balance: (value, name) => readAmount(value, name, MAX_BALANCE),
  seed: (value, name) =>
    Number.isSafeInteger(value) ? String(value) : readText(value, name, 'an integer or a non-empty string'),
  blockIntervalMs: (value, name) => readInteger(value, name, MIN_INTERVAL_MS, MAX_INTERVAL_MS),
  family: readText,
  mode: readText,
  parameters: (value, name) => ({ ...(readObject(value, name) as Record<string, number>) }),
  recovery: readBoolean,
  conflicts: (value, name) => readChoice(value, name, CONFLICT_RULES),
  anchor: readBoolean,
  data: (value, name) => expandHome(readText(value, name)),
  host: readText,
  port: (value, name) => readInteger(value, name, 0, MAX_PORT),
  log: (value, name) => readChoice(value, name, LOG_LEVELS),
  timeoutMs: readTimeout
}

/**
 * @returns the known options that were given, without defaults
 * @throws TestnetError if one is invalid
 */
export function readOptions(options: unknown): CheckedOptions {
  const given = readObject(options, 'The options')
  warnOfUnknownOptions('startTestnet()', given, Object.keys(READERS))
  return Object.fromEntries(
    Object.entries(given)
      .filter(([name, value]) => value !== undefined && Object.hasOwn(READERS, name))
      .map(([name, value]) => [name, READERS[name as keyof typeof READERS](value, name)])
  )
}

export const show = (value: unknown): string =>
  inspect(value, { depth: 1, maxStringLength: 70, maxArrayLength: 8, breakLength: Infinity })

function refuse(name: string, expected: string, value: unknown): never {
  throw badOption(`${name} must be ${expected} (got ${show(value)}).`)
}

export function readObject(value: unknown, name: string): object {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : refuse(name, 'an object', value)
}

function readBoolean(value: unknown, name: string): boolean {
  return typeof value === 'boolean' ? value : refuse(name, 'true or false', value)
}

function readChoice<T>(value: unknown, name: string, choices: readonly T[]): T {
  return choices.find(choice => choice === value) ?? refuse(name, `one of ${choices.join(', ')}`, value)
}

function readText(value: unknown, name: string, expected = 'a non-empty string'): string {
  return typeof value === 'string' && value !== '' ? value : refuse(name, expected, value)
}

export function readInteger(value: unknown, name: string, min: number, max: number): number {
  return typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max
    ? value
    : refuse(name, `an integer from ${min} to ${max}`, value)
}

export function readTimeout(value: unknown): number {
  return readInteger(value, 'timeoutMs', 1, MAX_TIMEOUT_MS)
}

/** @returns the amount in decimal */
export function readAmount(value: unknown, name: string, max = MAX_AMOUNT): string {
  const isNumeric = typeof value === 'string' || typeof value === 'bigint' || Number.isSafeInteger(value)
  const text = isNumeric ? String(value) : ''
  return /^\d{1,20}$/.test(text) && BigInt(text) <= max
    ? String(BigInt(text))
    : refuse(name, `a whole number of thousandths from 0 to ${max}`, value)
}

/** @returns the public key of an account, a node or a hex string, in lower case */
export function readAddress(value: unknown, name: string): string {
  const key = typeof value === 'object' && value !== null && 'publicKey' in value ? value.publicKey : value
  return typeof key === 'string' && /^[\da-f]{64}$/i.test(key)
    ? key.toLowerCase()
    : refuse(name, 'an account, a node or a public key of 64 hex digits', value)
}

/** @returns the side of the partition for each node. Unlisted nodes share a side. */
export function readPartition(groups: readonly unknown[], nodes: number): number[] {
  const sides = Array.from({ length: nodes }, () => groups.length)
  for (const [side, group] of groups.entries()) {
    for (const node of readIndices(group, 'Each group', nodes)) {
      if (sides[node] !== groups.length) throw badOption(`Node ${node} is listed twice. Put each node in one group.`)
      sides[node] = side
    }
  }
  if (new Set(sides).size < 2)
    throw badOption('A partition needs nodes on at least two sides, as in partition([0, 1], [2, 3]).')
  return sides
}

export function readIndices(value: unknown, name: string, nodes: number): number[] {
  if (!Array.isArray(value)) refuse(name, 'an array of node indices', value)
  return value.map(index => readInteger(index, 'A node index', 0, nodes - 1))
}
