/**
 * Defines the layout of the server's data folder and locks it. It also archives ("sets aside") a
 * room's data and reopens archived rooms.
 */
import { readdirSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { refuseDamagedDatabase } from '#platform/server/levelDamage'
import { inUseError, isDatabaseInUse, lockFolder } from '#platform/server/levelDatabase'
import type { Unlock } from '#platform/server/levelDatabase'
import { StartError } from '../startError.ts'
import { isLockError, renameWithRetry } from '#platform/server/lockedFiles'

/**
 * The folder that records the highest height at which each key has signed. It is outside the
 * store's folder so that it survives if the store is lost or replaced (R6).
 */
export const WATERMARKS_FOLDER = 'promises'

const STORE_FOLDER = 'node'
const ASIDE_PREFIX = `${STORE_FOLDER}-until-`

export const storeDirectory = (dataDirectory: string): string => join(dataDirectory, STORE_FOLDER)

/**
 * The folder for the databases of a room's simulated students. It is outside the store's folder,
 * so restoring a backup of the store does not roll back their votes.
 */
export const simulatedDirectory = (dataDirectory: string, networkId: string): string =>
  join(dataDirectory, 'simulated', networkId.slice(0, 16))

/**
 * Keeps other servers and commands out of the folder. The store's own lock is not enough, because it
 * is released whenever the store is replaced, and does not prevent a rename.
 * @throws StartError if the folder is in use, or is a file
 */
export async function lockDataDirectory(dataDirectory: string): Promise<Unlock> {
  if ((await stat(dataDirectory).catch(() => null))?.isFile() === true)
    throw new StartError(`${dataDirectory} is not a directory. Choose another one with --data.`)
  return lockFolder(dataDirectory).catch((error: unknown) => {
    throw new StartError((error as Error).message)
  })
}

/**
 * Archives the current room by renaming the store's folder.
 * @returns the new folder name, or null if there is no store
 * @throws StartError if the store is open or cannot be moved
 */
export async function setRoomAside(dataDirectory: string, now: Date): Promise<string | null> {
  const directory = storeDirectory(dataDirectory)
  if (!(await stat(directory).catch(() => null))) return null
  const name = `${ASIDE_PREFIX}${now.toISOString().replace(/[:.]/g, '-')}`
  await move(directory, join(dataDirectory, name))
  return name
}

/**
 * Archives the current room and puts the named archived room in its place.
 * @throws StartError
 */
export async function reopenRoom(dataDirectory: string, name: string, now: Date): Promise<void> {
  const rooms = roomsSetAside(dataDirectory)
  if (!rooms.includes(name)) {
    const remedy =
      rooms.length === 0 ? 'No room has been set aside there.' : `Give --reopen one of: ${rooms.join(', ')}.`
    throw new StartError(`${dataDirectory} has no room named "${name}". ${remedy}`)
  }
  await refuseDamagedDatabase(join(dataDirectory, name)).catch((error: unknown) => {
    throw new StartError((error as Error).message)
  })
  const previous = await setRoomAside(dataDirectory, now)
  try {
    await move(join(dataDirectory, name), storeDirectory(dataDirectory))
  } catch (error) {
    // Without a store, the next start would found an empty room.
    if (previous !== null) await move(join(dataDirectory, previous), storeDirectory(dataDirectory))
    throw error
  }
}

/** Lists the folder names of the archived rooms, oldest first. */
function roomsSetAside(dataDirectory: string): string[] {
  try {
    return readdirSync(dataDirectory)
      .filter(name => name.startsWith(ASIDE_PREFIX))
      .sort()
  } catch {
    return []
  }
}

async function move(from: string, to: string): Promise<void> {
  // A testnet's validator locks only its store.
  if (await isDatabaseInUse(from)) throw new StartError(inUseError(from).message)
  try {
    await renameWithRetry(from, to)
  } catch (error) {
    const remedy = isLockError(error)
      ? 'A virus scanner or a program such as OneDrive may be using its files. Try again in a minute. If that fails too, check the permissions or choose another folder with --data.'
      : 'Choose another folder with --data.'
    throw new StartError(`The room in ${from} cannot be moved (${(error as NodeJS.ErrnoException).code}). ${remedy}`)
  }
}
