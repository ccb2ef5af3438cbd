/**
 * The `quorumble agent` command, which runs an agent from its TOML and script files without a
 * browser.
 */
import { basename, join } from 'node:path'
import { parseArgs } from 'node:util'
import { parseConfig } from '../../src/agent/config/toml'
import type { AgentProgram } from '../../src/agent/config/config'
import { trimmedEnv, StartError } from './options'
import { openPeer } from '../node/peer'
import { readTextFile } from './textFile'

/** Accepts a trailing `.txt`, because Notepad appends it and Windows hides it from the user. */
const TOML_FILE = /\.toml(?:\.txt)?$/i
const SCRIPT_FILE = /\.m?js(?:\.txt)?$/i

export const AGENT_HELP = `Runs an agent without a browser. It joins a server's room, proposes blocks and follows its TOML and script files.

  quorumble agent [file.toml] [file.js] [options]     (options can also be set by the environment variables below)

  --join <address>              QUORUMBLE_JOIN        server address or invitation link (default: http://127.0.0.1:8080)
  --name <name>                                       name of a new agent (default: the name in the TOML file, or a generated one)
  --data <folder>               QUORUMBLE_DATA        folder for the key and chain (default: a folder named after the file)
  --help                        show this help`

export interface AgentOptions {
  join: string
  name: string | null
  dataDirectory: string
  program: AgentProgram
}

/**
 * Parses the command line and reads the agent's files.
 * @param home the user's Quorumble data folder
 * @returns null if --help was given
 * @throws StartError if an option or a file is invalid
 */
export async function readAgentOptions(
  args: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
  home: string
): Promise<AgentOptions | null> {
  const { values, positionals } = readArgs(args)
  const { QUORUMBLE_DATA, QUORUMBLE_JOIN } = trimmedEnv(env)
  if (values.help) return null
  const [tomlFile, ...moreToml] = positionals.filter(file => TOML_FILE.test(file))
  const [scriptFile, ...moreScripts] = positionals.filter(file => SCRIPT_FILE.test(file))
  const unexpected = [
    ...moreToml,
    ...moreScripts,
    ...positionals.filter(file => !TOML_FILE.test(file) && !SCRIPT_FILE.test(file))
  ][0]
  if (unexpected !== undefined)
    throw new StartError(`Unexpected file "${unexpected}". Give one .toml file, one .js file, or one of each.`)
  const toml = tomlFile === undefined ? '' : await readTextFile(tomlFile)
  const { config, problems } = parseConfig(toml)
  for (const { severity, line, message } of problems) {
    const report = `${tomlFile}${line === null ? '' : `, line ${line}`}: ${message}`
    if (severity === 'error') throw new StartError(report)
    console.error(report)
  }
  const folderName = basename(tomlFile ?? scriptFile ?? 'agent').replace(/\.\w+(?:\.txt)?$/, '')
  return {
    join: (values.join ?? QUORUMBLE_JOIN) || 'http://127.0.0.1:8080',
    name: values.name ?? config?.name ?? null,
    dataDirectory: (values.data ?? QUORUMBLE_DATA) || join(home, 'agents', folderName),
    program: { toml, script: scriptFile === undefined ? null : await readTextFile(scriptFile) }
  }
}

function readArgs(args: readonly string[]) {
  const options = {
    join: { type: 'string' },
    name: { type: 'string' },
    data: { type: 'string' },
    help: { type: 'boolean', short: 'h' }
  } as const
  try {
    return parseArgs({ args: [...args], allowPositionals: true, options })
  } catch (error) {
    throw new StartError(`${(error as Error).message.split('. ')[0]}. Run "quorumble agent --help" for the options.`)
  }
}

/** Joins the room and logs the node's events until `stop` is called. */
export async function runAgent({ dataDirectory, ...options }: AgentOptions): Promise<{ stop(): Promise<void> }> {
  const { node, stop } = await openPeer({ ...options, dataDirectory })
  const { name, networkId } = node.status()
  console.log(`${name} is in room ${networkId.slice(0, 16)}, data in ${dataDirectory}. Press Ctrl-C to stop.`)
  node.subscribe(({ events }) => {
    for (const { text } of events) console.log(text)
  })
  return { stop }
}
