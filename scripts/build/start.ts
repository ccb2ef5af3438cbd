/**
 * `npm start` installs missing packages, rebuilds the page if it is stale, and runs the server in
 * the foreground. With a subcommand, as in `npm start -- testnet`, it runs that command instead.
 */
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { onParentExit, PARENT_EXIT_MESSAGE } from '../../server/cli/process/parentExit.ts'
import { ensurePageBuilt } from './buildPage.ts'
import { ensureInstalled } from './setup.ts'
import { root } from './runCommand.ts'
import { askToStop, exitCodeFor, STOP_SIGNALS, surviveClosedTerminal } from '../../server/cli/process/stopSignals.ts'

const SUBCOMMANDS = ['agent', 'check', 'mine', 'page', 'sim', 'testnet', 'try', 'verify']
/** The subcommands that use nothing of the built page. */
const WITHOUT_PAGE = ['agent', 'check', 'mine', 'sim', 'verify']

ensureInstalled()

const args = process.argv.slice(2)
const onlyPrintsInfo = ['--help', '-h', '--version', '--teacher-url', '--operator-url', '--health'].some(flag =>
  args.includes(flag)
)
const [command = ''] = args
const isSubcommand = SUBCOMMANDS.includes(command)
if (!onlyPrintsInfo && !WITHOUT_PAGE.includes(command)) ensurePageBuilt('npm start')

const entryPoint = join(root, isSubcommand ? 'server/cli/command.ts' : 'server/cli/main.ts')
// The server shuts down when the IPC channel closes, so also if this process is killed.
const server = spawn(process.execPath, [entryPoint, ...args], {
  // Files are relative to the folder in which the user ran npm. The data folder of the server or a
  // testnet is relative to the checkout.
  cwd: isSubcommand && command !== 'testnet' ? process.env.INIT_CWD : root,
  // With the cache, later starts need not strip types from the sources and compile them again.
  env: { NODE_COMPILE_CACHE: join(root, '.cache', 'node'), ...process.env },
  stdio: ['inherit', 'inherit', 'inherit', 'ipc']
})
surviveClosedTerminal()
// The process that reads the messages may have ended with npm.
process.stderr.on('error', () => undefined)
// This process must outlive the server, because Windows kills a child when its parent exits.
for (const signal of STOP_SIGNALS) process.on(signal, () => askToStop(server))
onParentExit(() => {
  if (server.connected) console.error(PARENT_EXIT_MESSAGE)
  askToStop(server)
})
server.once('error', error => {
  console.error(`The server could not be started: ${error.message}`)
  process.exit(1)
})
server.once('exit', (code, signal) => process.exit(signal === null ? (code ?? 1) : exitCodeFor(signal)))
