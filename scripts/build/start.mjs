// @ts-check
/**
 * `npm start` installs missing packages, rebuilds the page if it is stale, and runs the server in
 * the foreground.
 */
import { spawn } from 'node:child_process'
import { onNpmExit } from './npmExit.mjs'
import { ensurePageBuilt } from './buildPage.mjs'
import { ensureInstalled } from './setup.mjs'
import { root } from './runCommand.mjs'

await ensureInstalled()

const args = process.argv.slice(2)
const onlyPrintsInfo = ['--help', '-h', '--version', '--teacher-url'].some(flag => args.includes(flag))
if (!onlyPrintsInfo) ensurePageBuilt('npm start')

// The server detects that this process was killed when the IPC channel closes.
const server = spawn(process.execPath, ['--import', 'tsx', 'server/main.ts', ...args], {
  cwd: root,
  stdio: ['inherit', 'inherit', 'inherit', 'ipc']
})
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']))
  process.on(signal, () => server.kill(signal === 'SIGHUP' ? 'SIGTERM' : signal))
onNpmExit(() => server.kill('SIGTERM'))
server.once('error', error => {
  console.error(`The server could not be started: ${error.message}`)
  process.exit(1)
})
server.once('exit', (code, signal) => process.exit(code ?? (signal === null ? 1 : 128)))
