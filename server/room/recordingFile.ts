/** Implements `--record`, which writes every input of the node to a file, one per line. */
import { existsSync, mkdirSync, openSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { createRecorder } from '#sim/engine/recording'
import { StartError } from '../startError.ts'
import { AppendingFile } from '#platform/server/appendingFile'
import { describeDiskFull } from '#platform/server/atomicFile'
import { isNoSpace } from '#platform/server/diskSpace'
import { renameWithRetrySync } from '#platform/server/lockedFiles'
import type { Reporter } from '../reporter.ts'

/** The steps that wait in memory while the disk is full. A replay needs every step, so the recording ends there. */
const MAX_WAITING_STEP_BYTES = 32 * 1024 * 1024

/**
 * Writes each line as it occurs. An existing recording with the same name is renamed instead of overwritten,
 * since it may still be needed.
 * @param maxWaitingBytes overridden only by tests
 * @throws StartError if the file cannot be created
 */
export function recordToFile(
  file: string,
  report: Reporter,
  maxWaitingBytes = MAX_WAITING_STEP_BYTES
): Disposable & { record: ReturnType<typeof createRecorder> } {
  let hasStopped = false
  const stop = (cause: string): void => {
    hasStopped = true
    report.warn(`Recording to ${file} has stopped, because ${cause}. Restart the server to begin a new recording.`)
  }
  const output = new AppendingFile(createRecordingFile(file), maxWaitingBytes, {
    onFailure(error) {
      if (!isNoSpace(error)) return stop(`a write failed (${(error as Error).message})`)
      report.warn(`${describeDiskFull(file)} The recording waits in memory for now.`)
    },
    onRecovery: () => report.warn(`The steps that were waiting have been written to ${file}.`)
  })
  const record = createRecorder(line => {
    if (!hasStopped && !output.append(Buffer.from(`${line}\n`))) stop('the disk has been full for too long')
  })
  return {
    record,
    [Symbol.dispose]() {
      hasStopped = true
      output.close()
    }
  }
}

function createRecordingFile(file: string): number {
  try {
    mkdirSync(dirname(file), { recursive: true })
    if (existsSync(file)) renameWithRetrySync(file, `${file}.${Math.floor(statSync(file).mtimeMs)}`)
    return openSync(file, 'wx')
  } catch (error) {
    if (isNoSpace(error)) throw new StartError(describeDiskFull(file))
    throw new StartError(
      `The recording cannot be written to ${file} (${(error as NodeJS.ErrnoException).code}). Give --record another file.`
    )
  }
}
