/** Gets the teacher's address as an operator does when the server's output is redirected. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { programFile } from '#scripts/build/testPrograms.mjs'
import type { RunningServer } from './server'

export async function teacherUrlOf({ dataDir, port }: Pick<RunningServer, 'dataDir' | 'port'>): Promise<string> {
  const args = [await programFile('server'), '--teacher-url', '--data', dataDir, '--port', String(port)]
  return (await promisify(execFile)(process.execPath, args)).stdout.trim()
}
