/** Runs the scripted students of `scripts/test/fixtures/crowd.ts` in a process of their own. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RunningServer } from './server.ts'

const SCRIPT = join(import.meta.dirname, '../../scripts/test/fixtures/crowd.ts')

/**
 * @param flags the script's options, such as `--students`
 * @returns a function that ends the students
 */
export function startCrowd({ dataDir, url }: RunningServer, flags: readonly string[]): () => Promise<void> {
  const teacherUrl = `${url}/#/class/teacher=${readFileSync(join(dataDir, 'teacher'), 'utf8').trim()}`
  // The IPC channel closes if this process is killed, which ends the crowd too.
  const child = spawn(process.execPath, [SCRIPT, teacherUrl, ...flags], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc']
  })
  const exit = once(child, 'exit')
  return async () => {
    child.kill()
    await exit
  }
}
