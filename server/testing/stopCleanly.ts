/** Asks a server to shut down: with SIGTERM, or on Windows, where every signal kills at once, over IPC. */
import type { ChildProcess } from 'node:child_process'
import { askToStop } from '../cli/process/stopSignals.ts'

const IS_WINDOWS = process.platform === 'win32'

/** Append this to the `stdio` of a server that `stopCleanly` will stop. */
export const STOP_CHANNEL: readonly 'ipc'[] = IS_WINDOWS ? ['ipc'] : []

export function stopCleanly(server: ChildProcess): void {
  if (IS_WINDOWS) askToStop(server)
  else server.kill('SIGTERM')
}
