/**
 * `npm run dev` serves the page from source with hot reload on port 5173, and proxies to a real
 * server on port 8080. Ctrl-C stops both.
 */
import { spawn } from 'node:child_process'
import { onParentExit, PARENT_EXIT_MESSAGE } from '../../server/cli/process/parentExit.ts'
import { ensureInstalled } from './setup.ts'
import { root, toolCommand } from './runCommand.ts'
import { askToStop, exitCodeFor, STOP_SIGNALS, surviveClosedTerminal } from '../../server/cli/process/stopSignals.ts'

const SERVER_PORT = 8080

ensureInstalled()

function start([file = '', ...args]: string[], env: Record<string, string>, channels: 'ipc'[] = []) {
  return spawn(file, args, {
    cwd: root,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'inherit', 'inherit', ...channels]
  })
}

const server = start([process.execPath, 'server/cli/main.ts'], { PORT: String(SERVER_PORT) }, ['ipc'])
const vite = start(toolCommand('vite'), { QUORUMBLE_DEV_SERVER: `http://127.0.0.1:${SERVER_PORT}` })

let stopping = false
/** Stops both processes, because neither is useful alone. */
function stopAll(code: number) {
  if (stopping) return
  stopping = true
  process.exitCode = code
  askToStop(server)
  vite.kill('SIGTERM')
}

for (const child of [server, vite]) {
  child.once('error', error => {
    console.error(error.message)
    stopAll(1)
  })
  child.once('exit', code => stopAll(code ?? 0))
}
surviveClosedTerminal()
// This process must outlive the server, because Windows kills a child when its parent exits.
for (const signal of STOP_SIGNALS) process.on(signal, () => stopAll(exitCodeFor(signal)))
onParentExit(() => {
  if (!stopping) console.error(PARENT_EXIT_MESSAGE)
  stopAll(exitCodeFor('SIGTERM'))
})
