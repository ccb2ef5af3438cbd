/** Opens the database in a data folder, after setting a room aside or bringing one back if the options ask for that. */
import { join } from 'node:path'
import { StoreError } from '#node/ports'
import type { NodeStore } from '#node/ports'
import { watermarkFileName } from '#node/storage/watermarkFileName'
import { openLevelStore } from '#platform/server/levelStore'
import { watermarksInFolder } from '#platform/server/watermarkFiles'
import type { RoomOptions } from '../serverOptions.ts'
import { DamageError, StartError } from '../startError.ts'
import { reopenRoom, setRoomAside, storeDirectory, WATERMARKS_FOLDER } from './dataDirectory.ts'
import { refuseLostDatabase } from './lostDatabase.ts'
import type { Reporter } from '../reporter.ts'

const START_AFRESH = 'To set aside what is left and start with a new key, add --new-network.'

/**
 * The caller must have locked the data folder.
 * @param isImport whether a backup will fill the store, which may then replace a lost one
 */
export async function openStore(options: RoomOptions, report: Reporter, isImport = false): Promise<NodeStore> {
  if (options.newNetwork) {
    const name = await setRoomAside(options.dataDirectory, new Date())
    if (name !== null) report.warn(`The old room is set aside. To bring it back, start with --reopen ${name}`)
  } else if (options.reopen != null) await reopenRoom(options.dataDirectory, options.reopen, new Date())
  const directory = storeDirectory(options.dataDirectory)
  try {
    if (!options.newNetwork && !isImport) await refuseLostDatabase(options.dataDirectory, directory, 'mark-')
    return await openStoreIn(options.dataDirectory)
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    throw error.code === 'damaged' ? new DamageError(`${error.message} ${START_AFRESH}`) : new StartError(error.message)
  }
}

/**
 * Opens the store as it is, and creates one if there is none.
 * @throws StoreError
 */
export const openStoreIn = (dataDirectory: string): Promise<NodeStore> =>
  openLevelStore(
    storeDirectory(dataDirectory),
    watermarksInFolder(join(dataDirectory, WATERMARKS_FOLDER), watermarkFileName)
  )
