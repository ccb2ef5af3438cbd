import type { ChildProcess } from 'node:child_process'
import { askToStop } from '../cli/stopSignals.mjs'

/**
 * Asks a server to shut down, with SIGTERM where that is possible. On Windows every signal kills at
 * once, so the server must have been spawned with an IPC channel.
 */
export function stopCleanly(server: ChildProcess): void {
  if (process.platform === 'win32') askToStop(server)
  else server.kill('SIGTERM')
}
