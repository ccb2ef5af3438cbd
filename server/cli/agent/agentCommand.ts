/**
 * The `quorumble agent` command, which runs an agent from its TOML and script files without a
 * browser, or a light node.
 */
import { basename, join } from 'node:path'
import { parseConfig } from '#agent/config/toml'
import type { AgentProgram } from '#agent/config/config'
import { formatFlags, HELP_FLAG, readFlags } from '../options/flags.ts'
import type { Environment, FlagTable, FlagValues } from '../options/flags.ts'
import { runLightAgent } from './lightAgent.ts'
import { warnOfIgnoredVariables } from '../options/ignoredVariables.ts'
import { printLog } from '../../node/nodeLog.ts'
import { printEvents } from '../terminal/nodeEvents.ts'
import { LOG_FLAG, readLogLevel } from '../options/logOption.ts'
import type { LogLevel } from '../../serverOptions.ts'
import { StartError } from '../../startError.ts'
import type { LightPeerOptions } from '../../peer/lightPeer.ts'
import { shortenedNameNotice } from '../../library/warnings/shortenedName.ts'
import { openPeer } from '../../peer/peer.ts'
import { readTextFile } from '../options/textFile.ts'
import { requireUserFolder } from '../options/userFolder.ts'
import { expandHome } from '#platform/server/homePath'
import { consoleReporter, printError, printLine } from '#platform/server/output'

/** Accepts a trailing `.txt`, because Notepad appends it and Windows hides it from the user. */
const TOML_FILE = /\.toml(?:\.txt)?$/i
const SCRIPT_FILE = /\.m?js(?:\.txt)?$/i

const DEFAULT_SERVER = 'http://127.0.0.1:8080'

const AGENT_FLAGS = {
  join: {
    value: '<address>',
    env: 'QUORUMBLE_JOIN',
    help: `server address or invitation link (default: ${DEFAULT_SERVER})`
  },
  name: { value: '<name>', help: 'name of a new agent (default: the name in the TOML file, or a generated one)' },
  data: {
    value: '<folder>',
    env: 'QUORUMBLE_DATA',
    help: 'folder for the key and chain (default: a folder named after the file)'
  },
  role: { value: '<role>', help: 'full (default), or light to verify final blocks without storing them or voting' },
  key: { value: '<file>', help: 'key file of a light node (default: the key in the data folder, or a new one)' },
  log: { ...LOG_FLAG, env: 'QUORUMBLE_LOG' },
  help: HELP_FLAG
} as const satisfies FlagTable

export const AGENT_HELP = `Runs an agent without a browser. It joins a server's room, proposes blocks and follows its TOML and script files.
With --role light it takes no files, and prints each final block and balance that it verifies.

  quorumble agent [file.toml] [file.js] [options]     (options can also be set by the environment variables below)

${formatFlags(AGENT_FLAGS)}`

export interface AgentOptions {
  join: string
  name: string | null
  dataDirectory: string
  program: AgentProgram
  /** The path of the script, which its errors name. */
  scriptFile?: string
  log?: LogLevel | undefined
}

type LightAgentOptions = LightPeerOptions & { role: 'light'; log?: LogLevel | undefined }

/**
 * Parses the command line and reads the agent's files.
 * @param home the user's Quorumble data folder, or null if there is none
 * @returns null if --help was given
 * @throws StartError if an option or a file is invalid
 */
export async function readAgentOptions(
  args: readonly string[],
  env: Environment,
  home: string | null
): Promise<AgentOptions | LightAgentOptions | null> {
  const { flags, positionals } = readFlags(AGENT_FLAGS, args, env, {
    helpCommand: 'quorumble agent --help',
    allowPositionals: true
  })
  if (flags.help) return null
  warnOfIgnoredVariables({ name: 'agent', flags: AGENT_FLAGS, args }, env)
  if (flags.role === 'light') return readLightOptions(flags, positionals, home)
  if (flags.role !== undefined && flags.role !== 'full')
    throw new StartError(`--role is "${flags.role}". Give full or light.`)
  if (flags.key !== undefined)
    throw new StartError('--key is only for a light node. Add --role light, or let the agent keep its key in --data.')
  const files = positionals.map(file => expandHome(file))
  const [tomlFile, ...moreToml] = files.filter(file => TOML_FILE.test(file))
  const [scriptFile, ...moreScripts] = files.filter(file => SCRIPT_FILE.test(file))
  const unexpected = [
    ...moreToml,
    ...moreScripts,
    ...files.filter(file => !TOML_FILE.test(file) && !SCRIPT_FILE.test(file))
  ][0]
  if (unexpected !== undefined)
    throw new StartError(`Unexpected file "${unexpected}". Give one .toml file, one .js file, or one of each.`)
  const toml = tomlFile === undefined ? '' : await readTextFile(tomlFile)
  const { config, problems } = parseConfig(toml)
  for (const { severity, line, message } of problems) {
    const report = `${tomlFile}${line === null ? '' : `, line ${line}`}: ${message}`
    if (severity === 'error') throw new StartError(report)
    printError(report)
  }
  const folderName = basename(tomlFile ?? scriptFile ?? 'agent').replace(/\.\w+(?:\.txt)?$/, '')
  return {
    join: flags.join || DEFAULT_SERVER,
    name: flags.name ?? config?.name ?? null,
    dataDirectory: flags.data || join(requireUserFolder(home), 'agents', folderName),
    program: { toml, script: scriptFile === undefined ? null : await readTextFile(scriptFile) },
    scriptFile,
    log: readLogLevel(flags.log)
  }
}

async function readLightOptions(
  flags: FlagValues<typeof AGENT_FLAGS>,
  [file]: readonly string[],
  home: string | null
): Promise<LightAgentOptions> {
  if (file !== undefined)
    throw new StartError(
      `A light node proposes no blocks, so it cannot run "${file}". Leave out the file, or leave out --role light.`
    )
  const key = flags.key === undefined ? undefined : await readTextFile(flags.key)
  const folderName = flags.key === undefined ? 'light' : basename(flags.key).replace(/\.\w+(?:\.txt)?$/, '')
  return {
    role: 'light',
    join: flags.join || DEFAULT_SERVER,
    name: flags.name ?? null,
    dataDirectory: flags.data || join(requireUserFolder(home), 'agents', folderName),
    key,
    log: readLogLevel(flags.log)
  }
}

/** Joins the room and logs the node's events until `stop` is called. */
export async function runAgent(options: AgentOptions | LightAgentOptions): Promise<{ stop(): Promise<void> }> {
  if ('role' in options) return runLightAgent(options, options.log)
  const { dataDirectory, log } = options
  const { node, stop } = await openPeer(options)
  const { name, networkId } = node.status()
  printLine(`${name} is in room ${networkId.slice(0, 16)}, data in ${dataDirectory}. Press Ctrl-C to stop.`)
  const notice = shortenedNameNotice(options.name, name)
  if (notice !== null) printLine(notice)
  printLog(node.log, consoleReporter, log)
  node.subscribe(({ events }) => printEvents(events, node.log, log))
  return { stop }
}
