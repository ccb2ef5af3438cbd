/** Starts a checkout's server from its source, on a copy of a released data folder. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { findFreePort } from '#platform/server/freePort'
import { sourceFile, THIS_CHECKOUT } from './checkouts'

/** A room with applications, channels and transactions, and the height of its last final block. */
export const SAMPLE = { file: 'vectors/released/3deaa5f0/server/midnight-apps.tar.gz', height: 107 }
/** How long a server may take to start and finalise a block. */
const START_MS = 90_000
/** The time between two looks at a starting server. */
const POLL_MS = 250

export interface Server {
  url: string
  stop: () => Promise<void>
}

export async function startServer(checkout: string): Promise<Server> {
  const program = sourceFile(checkout, 'server/main.ts')
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-differences-'))
  execFileSync('tar', ['-xzf', sourceFile(THIS_CHECKOUT, SAMPLE.file)], { cwd: folder })
  const port = await findFreePort()
  const options = ['--data', join(folder, 'data'), '--host', '127.0.0.1', '--port', String(port), '--no-practice-nodes']
  const child = spawn(process.execPath, ['--import', 'tsx', program, ...options], { cwd: checkout })
  const exit = once(child, 'exit')
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', chunk => (output += String(chunk)))
  const url = `http://127.0.0.1:${port}`
  async function stop(): Promise<void> {
    child.kill()
    await exit
    rmSync(folder, { recursive: true })
  }
  for (const end = Date.now() + START_MS; Date.now() < end && child.exitCode === null; await sleep(POLL_MS)) {
    const response = await fetch(`${url}/healthz`).catch(() => null)
    const { finalHeight = 0 } = (response?.ok ? await response.json() : {}) as { finalHeight?: number }
    if (finalHeight > SAMPLE.height + 1) return { url, stop }
  }
  await stop()
  throw new Error(`The server of ${checkout} did not finalise a block.\n${output}`)
}
