/** Runs the scripted students of `scripts/test/fixtures/crowd.ts` in a process of their own. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import type { RunningServer } from './server'

const SCRIPT = fileURLToPath(new URL('../../scripts/test/fixtures/crowd.ts', import.meta.url))

/**
 * @param flags the script's options, such as `--students`
 * @returns a function that ends the students
 */
export function startCrowd({ url }: Pick<RunningServer, 'url'>, flags: readonly string[]): () => Promise<void> {
  // The IPC channel closes if this process is killed, which ends the crowd too.
  const child = spawn(process.execPath, ['--import', 'tsx', SCRIPT, url, ...flags], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc']
  })
  const exit = once(child, 'exit')
  return async () => {
    child.kill()
    await exit
  }
}
