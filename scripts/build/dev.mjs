// @ts-check
/**
 * `npm run dev` serves the page from source with hot reload on port 5173, and proxies to a real
 * server on port 8080. Ctrl-C stops both.
 */
import { spawn } from 'node:child_process'
import { ensureInstalled } from './setup.mjs'
import { root, toolCommand } from './runCommand.mjs'

const SERVER_PORT = 8080

await ensureInstalled()

/** @param {string[]} command @param {Record<string, string>} env */
function start([file = '', ...args], env) {
  return spawn(file, args, { cwd: root, env: { ...process.env, ...env }, stdio: ['ignore', 'inherit', 'inherit'] })
}

const children = [
  start([process.execPath, '--import', 'tsx', 'server/main.ts'], { PORT: String(SERVER_PORT) }),
  start([...toolCommand('vite')], { QUORUMBLE_DEV_SERVER: `http://127.0.0.1:${SERVER_PORT}` })
]

let stopping = false
/**
 * Stops both processes, because neither is useful alone.
 * @param {number} code
 */
function stopAll(code) {
  if (stopping) return
  stopping = true
  process.exitCode = code
  for (const child of children) child.kill('SIGTERM')
}

for (const child of children) {
  child.once('error', error => {
    console.error(error.message)
    stopAll(1)
  })
  child.once('exit', code => stopAll(code ?? 0))
}
process.once('SIGINT', () => stopAll(130))
process.once('SIGTERM', () => stopAll(143))
