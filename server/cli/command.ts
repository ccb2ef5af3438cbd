#!/usr/bin/env node
/**
 * Entry point of the installed `quorumble` command. Without a subcommand it runs the server and
 * accepts the same options as `npm start`.
 */
import { surviveClosedPipe } from '#platform/server/output'
import { suggestion, withoutPassword } from '#platform/server/argumentErrors'
import { reportConsumedFlag } from './options/flags.ts'
import { StartError } from '../startError.ts'
import { exitOnStartError } from './process/exitOnStartError.ts'
import { endWithParent, runUntilShutdown } from './process/shutdown.ts'
import { DIST } from '../packageFiles.ts'
import { runtimeObstacle } from '../library/environment/otherRuntimes.ts'
import { userFolder } from './options/userFolder.ts'

const COMMANDS_HELP = `Quorumble: consensus you can poke.

  quorumble [options]           run the server (options below)
  quorumble testnet [options]   run local validators with funded accounts; see quorumble testnet --help
  quorumble agent [files]       run an agent without a browser; see quorumble agent --help
  quorumble try [files]         play a match of agents, and rank them; see quorumble try --help
  quorumble check <files>       search for faults that break a consensus protocol; see quorumble check --help
  quorumble verify <file>       check a proof file, such as that of a payment; see quorumble verify --help
  quorumble mine <settings>     run a miner with plots on disk; see quorumble mine --help
  quorumble page <folder>       copy the web page for static hosting; see quorumble page --help
  quorumble sim [options]       run the simulator; see quorumble sim --help
`

const [command = '', ...commandArgs] = process.argv.slice(2)

async function page(): Promise<void> {
  const { PAGE_HELP, readPageOptions } = await import('./pageCommand.ts')
  const options = readPageOptions(commandArgs)
  if (options === null) return console.log(PAGE_HELP)
  console.log(await (await import('./copyPage.ts')).copyPage(DIST, options.folder, options.room))
}

async function agent(): Promise<void> {
  const { AGENT_HELP, readAgentOptions, runAgent } = await import('./agent/agentCommand.ts')
  const options = await readAgentOptions(commandArgs, process.env, userFolder())
  if (options === null) return console.log(AGENT_HELP)
  await runUntilShutdown(() => runAgent(options))
}

async function tryAgents(): Promise<void> {
  const { TRY_HELP, readTryOptions } = await import('./agent/tryOptions.ts')
  const options = readTryOptions(commandArgs)
  if (options === null) return console.log(TRY_HELP)
  endWithParent()
  const { runTry } = await import('./agent/tryCommand.ts')
  if (!(await runTry(options))) process.exitCode = 1
}

async function check(): Promise<void> {
  endWithParent()
  process.exitCode = await (await import('./check/checkCommand.ts')).runCheckCommand(commandArgs)
}

async function verify(): Promise<void> {
  const { output, exitCode } = await (await import('./verifyCommand.ts')).verifyProofFile(commandArgs)
  console.log(output)
  process.exitCode = exitCode
}

async function miner(): Promise<void> {
  const { MINE_HELP, readMineOptions } = await import('./mine/mineCommand.ts')
  const options = readMineOptions(commandArgs)
  if (options === null) return console.log(MINE_HELP)
  await runUntilShutdown(async () => (await import('./mine/miner.ts')).mine(options))
}

async function testnet(): Promise<void> {
  await (await import('./testnet/testnetCommand.ts')).runTestnetCommand(commandArgs)
}

async function simulator(): Promise<void> {
  reportConsumedFlag(Object.keys((await import('#sim/cli/flags')).FLAGS), commandArgs, process.env)
  endWithParent()
  // The simulator parses `process.argv` itself, so remove the subcommand.
  process.argv.splice(2, 1)
  await import('#sim/cli/main')
}

async function server(): Promise<void> {
  if (command !== '' && !command.startsWith('-'))
    throw new StartError(
      `Unknown command "${withoutPassword(command)}".${suggestion(command, [...COMMANDS.keys(), '--help', '--version'])} Run "quorumble --help" for the list of commands.`
    )
  if (command === '--help' || command === '-h') console.log(COMMANDS_HELP)
  const { run } = await import('./run.ts')
  await run(async (...args) => (await import('../room/openNode.ts')).openNode(...args), userFolder())
}

const COMMANDS = new Map(
  Object.entries({ agent, check, mine: miner, page, sim: simulator, testnet, try: tryAgents, verify })
)

surviveClosedPipe()
await exitOnStartError(async () => {
  const obstacle = runtimeObstacle('The quorumble command')
  if (obstacle !== null) throw new StartError(obstacle.message)
  await (COMMANDS.get(command) ?? server)()
})
