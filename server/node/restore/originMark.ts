/**
 * The file by which an authority recognises its own database, or remembers that it has been restored. It is in the
 * store's own folder, so it is set aside and reopened with its room.
 */
import { join } from 'node:path'
import { describeWriteFailure, writeAtomically } from '#platform/server/atomicFile'
import { removeWithRetry } from '#platform/server/lockedFiles'
import { readStamped, writeStamped } from '#platform/server/stampedFile'
import { StartError } from '../../cli/startError'
import { storeDirectory } from '../dataDirectory'
import { RESTORE_KINDS } from './restoreEvidence'
import type { OriginMark, RestoreKind } from './restoreEvidence'

const markOf = (dataDirectory: string): string => join(storeDirectory(dataDirectory), 'origin')

export async function readOriginMark(dataDirectory: string): Promise<OriginMark | null> {
  const file = await readStamped(markOf(dataDirectory))
  if (file === null) return null
  const restore = RESTORE_KINDS.find(kind => kind === file.fields['restore']) ?? null
  return { restore, isOriginal: file.isOriginal }
}

/** Makes every earlier copy of the folder recognisable as one. It never rejects, since the old mark then remains. */
export async function markAsOriginal(dataDirectory: string): Promise<void> {
  const mark = markOf(dataDirectory)
  try {
    // A mark that never matches would turn every restart into a restore.
    if (!(await writeStamped(mark, {}))) await removeWithRetry(mark)
  } catch {
    // The store reports a full or failing disk.
  }
}

/** @throws StartError if the mark cannot be written */
export async function markAsRestored(dataDirectory: string, restore: RestoreKind): Promise<void> {
  const mark = markOf(dataDirectory)
  await writeAtomically(mark, `${JSON.stringify({ restore })}\n`).catch((error: unknown) => {
    throw new StartError(describeWriteFailure(mark, error, 'Choose another folder with --data.'))
  })
}
