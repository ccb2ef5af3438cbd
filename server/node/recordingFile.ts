/** Implements `--record`, which writes every input of the node to a file, one per line. */
import { createWriteStream, existsSync, mkdirSync, openSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { createRecorder } from '#sim/engine/recording'
import { StartError } from '../cli/startError'
import { renameWithRetrySync } from '#platform/server/lockedFiles'

/**
 * Streams lines to the file as they occur, so a killed server loses only the last few. An existing
 * recording with the same name is renamed instead of overwritten, since it may still be needed.
 * @throws StartError if the file cannot be created
 */
export function recordToFile(file: string): ReturnType<typeof createRecorder> {
  const stream = createWriteStream(file, { fd: createRecordingFile(file) })
  stream.on('error', error => console.error(`Recording to ${file} has stopped: ${error.message}`))
  return createRecorder(line => void stream.write(`${line}\n`))
}

function createRecordingFile(file: string): number {
  try {
    mkdirSync(dirname(file), { recursive: true })
    if (existsSync(file)) renameWithRetrySync(file, `${file}.${Math.floor(statSync(file).mtimeMs)}`)
    return openSync(file, 'wx')
  } catch (error) {
    throw new StartError(
      `The recording cannot be written to ${file} (${(error as NodeJS.ErrnoException).code}). Give --record another file.`
    )
  }
}
