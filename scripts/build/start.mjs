// @ts-check
/**
 * `npm start` installs missing packages, rebuilds the page if it is stale, and runs the server in
 * the foreground. `npm start -- testnet` runs a local testnet instead, and `npm start -- check`
 * checks a protocol.
 */
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { onNpmExit } from './npmExit.mjs'
import { ensurePageBuilt } from './buildPage.mjs'
import { ensureInstalled } from './setup.mjs'
import { root } from './runCommand.mjs'
import { askToStop, exitCodeFor, STOP_SIGNALS, surviveClosedTerminal } from './stopSignals.mjs'

await ensureInstalled()

const args = process.argv.slice(2)
const onlyPrintsInfo = ['--help', '-h', '--version', '--teacher-url'].some(flag => args.includes(flag))
const isCheck = args[0] === 'check'
if (!onlyPrintsInfo && !isCheck) ensurePageBuilt('npm start')

const entryPoint = join(root, isCheck || args[0] === 'testnet' ? 'server/cli/command.ts' : 'server/main.ts')
// The server shuts down when the IPC channel closes, so also if this process is killed.
const server = spawn(process.execPath, ['--import', import.meta.resolve('tsx'), entryPoint, ...args], {
  // The paths of protocols are relative to the folder in which the user ran npm.
  cwd: isCheck ? process.env.INIT_CWD : root,
  stdio: ['inherit', 'inherit', 'inherit', 'ipc']
})
surviveClosedTerminal()
// This process must outlive the server, because Windows kills a child when its parent exits.
for (const signal of STOP_SIGNALS) process.on(signal, () => askToStop(server))
onNpmExit(() => askToStop(server))
server.once('error', error => {
  console.error(`The server could not be started: ${error.message}`)
  process.exit(1)
})
server.once('exit', (code, signal) => process.exit(signal === null ? (code ?? 1) : exitCodeFor(signal)))
