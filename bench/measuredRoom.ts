/**
 * The server and the child processes of a measurement that `runInNamespace` has started. Importing this file makes
 * the process end them, and delete their data, when it or its parent ends.
 */
import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const PORT = 8400
export const SERVER_URL = `http://127.0.0.1:${PORT}`
/** The delay before the measurement, in which the last links are set up. */
export const SETTLING_MS = 10_000
/** The interval between status requests. It is long, because their cost is counted too. */
export const POLL_INTERVAL_MS = 4000

const data = mkdtempSync(join(tmpdir(), 'quorumble-room-'))
const children: ChildProcess[] = []
process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL')
  rmSync(data, { recursive: true, force: true, maxRetries: 5 })
})
for (const event of ['disconnect', 'SIGINT', 'SIGTERM']) process.on(event, () => process.exit(1))

export function giveUp(reason: string): never {
  console.error(reason)
  process.exit(1)
}

export function adopt(child: ChildProcess): ChildProcess {
  children.push(child)
  return child.on('exit', (code, signal) => giveUp(`A process of the room ended early (${code ?? signal}).`))
}

export function startServer(program: string, options: string[], env = process.env): void {
  const args = [program, '--port', String(PORT), '--data', data, ...options]
  adopt(spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'inherit'] }))
}

export const loopbackBytes = (): number => Number(/lo:\s*(\d+)/.exec(readFileSync('/proc/self/net/dev', 'utf8'))![1])
