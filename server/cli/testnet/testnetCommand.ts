/** `quorumble testnet`: runs `startTestnet` until the process is asked to stop. */
import { printError } from '#platform/server/output'
import { refusedPortWarnings } from '../../address/refusedPort.ts'
import { formatFlags, HELP_FLAG, readFlags } from '../options/flags.ts'
import type { FlagTable } from '../options/flags.ts'
import { warnOfIgnoredVariables } from '../options/ignoredVariables.ts'
import { LOG_FLAG } from '../options/logOption.ts'
import { readFamily, readHost } from '../options/optionValues.ts'
import { runUntilShutdown } from '../process/shutdown.ts'
import { StartError } from '../../startError.ts'
import { isStorageFailing, StorageReporter } from '../../notices/storageReporter.ts'
import { startTestnet } from '../../library/library.ts'
import { exposureWarning, formatSummary, summarise } from './testnetOutput.ts'
import type { Testnet, TestnetOptions } from '../../testnet/types.ts'

/** Unlike the library, the command has a fixed port, so that its address survives a restart. */
const DEFAULT_PORT = 8080
/** How often the state of the disk is read. */
const STORAGE_WATCH_MS = 1000

export const TESTNET_FLAGS = {
  nodes: { value: '<number>', help: 'number of validators (default: 4)' },
  accounts: { value: '<number>', help: 'number of funded accounts (default: 10)' },
  balance: { value: '<thousandths>', help: 'initial balance of each account (default: 1000000000)' },
  seed: { value: '<text>', help: 'the same seed gives the same keys (default: 1)' },
  'block-interval': { value: '<ms>', help: 'time between blocks (default: 200)' },
  family: {
    value: '<name[:mode]>',
    help: 'chaos, midnight (default), spacetime or vision. Parameters may follow: --family vision,backups=3'
  },
  recovery: {
    help: 'let nodes that join become validators, and node 0 replace those that have gone; finality then needs node 0'
  },
  anchor: {
    negated: true,
    help: 'with --recovery: finalise without node 0, but replace validators only while about two thirds remain'
  },
  conflicts: {
    value: '<rule>',
    help: 'how disputes are decided: by majority (default), or with opinions weighted by personality or influence'
  },
  data: { value: '<folder>', help: 'store the chain in this folder and resume from it (default: in memory)' },
  port: { value: '<number>', help: `TCP port; 0 picks a free one (default: ${DEFAULT_PORT})` },
  host: { value: '<address>', help: 'address to listen on (default: 127.0.0.1); 0.0.0.0 allows the local network' },
  log: LOG_FLAG,
  json: { help: 'when ready, print one line of JSON and nothing else on standard output' },
  help: HELP_FLAG
} as const satisfies FlagTable

/** The names in error messages that differ from their flags. */
const FLAG_OF_OPTION: Record<string, string> = { blockIntervalMs: 'block-interval', HOST: 'host' }

const TESTNET_HELP = `Runs a local network of validators with funded accounts, and serves the page and the HTTP API.

  npm start -- testnet [options]

${formatFlags(TESTNET_FLAGS)}
`

/**
 * Checks only the syntax of the options, and leaves their ranges and defaults to the library.
 * @returns null if the help was requested
 * @throws StartError if the arguments are invalid
 */
export function readTestnetArguments(args: readonly string[]): { options: TestnetOptions; json: boolean } | null {
  const { flags } = readFlags(TESTNET_FLAGS, args, process.env, {
    helpCommand: 'npm start -- testnet --help',
    allowNegative: true
  })
  if (flags.help) return null
  for (const [name, value] of Object.entries(flags))
    if (value === '') throw new StartError(`--${name} is empty. Give a value, or leave out the option.`)
  const digits = (name: 'nodes' | 'accounts' | 'balance' | 'block-interval' | 'port'): string | undefined => {
    const text = flags[name]
    if (text === undefined || /^\d+$/.test(text)) return text
    throw new StartError(`--${name} is "${text}". Give a whole number.`)
  }
  const numberOf = (text: string | undefined) => (text === undefined ? undefined : Number(text))
  const family = readFamily(flags.family)
  const options = {
    nodes: numberOf(digits('nodes')),
    accounts: numberOf(digits('accounts')),
    balance: digits('balance'),
    seed: flags.seed,
    blockIntervalMs: numberOf(digits('block-interval')),
    family: family?.name,
    mode: family?.mode ?? undefined,
    parameters: family?.parameters,
    recovery: flags.recovery,
    anchor: flags.anchor,
    conflicts: flags.conflicts,
    log: flags.log,
    data: flags.data,
    host: readHost(flags.host),
    port: numberOf(digits('port')) ?? DEFAULT_PORT
  }
  const given = Object.entries(options).filter(([, value]) => value !== undefined)
  return { options: Object.fromEntries(given), json: flags.json ?? false }
}

/** @throws StartError if the arguments are invalid or the testnet cannot start */
export async function runTestnetCommand(args: readonly string[]): Promise<void> {
  const request = readTestnetArguments(args)
  if (request === null) return console.log(TESTNET_HELP)
  const { options, json } = request
  warnOfIgnoredVariables({ name: 'testnet', flags: TESTNET_FLAGS, args }, process.env)
  const net = await runUntilShutdown(() => startTestnet(options).catch(rethrowWithFlagNames))
  const summary = await summarise(net, options.host!)
  console.log(json ? JSON.stringify(summary) : formatSummary(summary, options.data))
  const warning = exposureWarning(options.host!)
  if (warning !== null) printError(warning)
  for (const refusal of refusedPortWarnings(net.url)) printError(refusal)
  if (options.data !== undefined) reportStorage(net, options.data)
}

/** All the nodes share one disk, so the one with the worst news speaks for them. */
function reportStorage({ nodes }: Testnet, folder: string): void {
  const reporter = new StorageReporter(folder)
  setInterval(() => {
    const statuses = nodes.filter(({ running }) => running).map(node => node.status())
    const worst = statuses.find(isStorageFailing) ?? statuses[0]
    if (worst !== undefined) for (const line of reporter.update(worst, null)) printError(line)
  }, STORAGE_WATCH_MS).unref()
}

/** The library's messages name its own options, or the server's variables, instead of these flags. */
function rethrowWithFlagNames(error: unknown): never {
  if (!(error instanceof StartError)) throw error
  const asFlag = (option: string): string => {
    const flag = FLAG_OF_OPTION[option] ?? option
    return Object.hasOwn(TESTNET_FLAGS, flag) ? `--${flag}` : option
  }
  const message = error.message.replaceAll(/^\w+(?= must| is ")|(?<=created with |Omit )\w+/g, asFlag)
  throw new StartError(message)
}
