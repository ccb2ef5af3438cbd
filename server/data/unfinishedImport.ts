/** Marks a store while an import writes to it, so that no server starts on a part of a backup. */
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describeWriteFailure } from '#platform/server/atomicFile'
import { removeWithRetry } from '#platform/server/lockedFiles'
import { StartError } from '../startError.ts'
import { storeDirectory } from './dataDirectory.ts'

/** The mark is in the store's own folder, so it is set aside with its room. */
const markOf = (dataDirectory: string): string => join(storeDirectory(dataDirectory), 'import-unfinished')

export async function beginImport(dataDirectory: string): Promise<void> {
  const mark = markOf(dataDirectory)
  await writeFile(mark, '').catch((error: unknown) => {
    throw new StartError(describeWriteFailure(mark, error, 'Choose another folder with --data.'))
  })
}

export const endImport = (dataDirectory: string): Promise<void> => removeWithRetry(markOf(dataDirectory))

export const isImportUnfinished = (dataDirectory: string): boolean => existsSync(markOf(dataDirectory))

/** @throws StartError if an import has failed or was stopped */
export function refuseUnfinishedImport(dataDirectory: string): void {
  if (isImportUnfinished(dataDirectory))
    throw new StartError(
      `An import into ${dataDirectory} did not finish, so its key or its history may be missing. Import the file again. To start with what is there, delete ${markOf(dataDirectory)}.`
    )
}
