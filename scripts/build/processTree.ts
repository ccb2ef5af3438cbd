/** Ends a child process together with everything that it has started. */
import { spawnSync } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'

/**
 * The options for `spawn` that `signalTree` needs. Windows has no process groups, and there a
 * detached child would only lose the console and its Ctrl-C.
 */
export const AS_TREE = { detached: process.platform !== 'win32' }

/** On Windows every signal kills at once, and the descendants of a child that has exited are not found. */
export function signalTree(
  { pid, exitCode, signalCode }: Pick<ChildProcess, 'pid' | 'exitCode' | 'signalCode'>,
  signal: NodeJS.Signals
) {
  if (pid === undefined) return
  if (process.platform === 'win32') {
    // After the child has exited, its id may belong to another process.
    if (exitCode === null && signalCode === null)
      spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], { stdio: 'ignore' })
    return
  }
  try {
    process.kill(-pid, signal)
  } catch {
    // The process group has already exited.
  }
}
