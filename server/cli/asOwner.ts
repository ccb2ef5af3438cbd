/** Makes a command that root runs in a service's data folder, as with `sudo`, count as one of that service. */
import { becomeOwner, giveToOwner, giveToOwnerAtEnd, otherOwnerOf, ownerOf } from '#platform/server/folderOwner'
import { readOriginMark } from '../data/restore/originMark.ts'
import type { ServerOptions } from '../serverOptions.ts'

/** Only root may listen on a port below this one. */
const FIRST_UNPRIVILEGED_PORT = 1024

/**
 * Root becomes the folder's owner before it opens any data. It stays root if it needs its access: for a low port, for
 * a file that the operator has named, or for a folder that systemd hides from its owner. The owner then gets the files at the end.
 * @param programFolder holds the code that is loaded later
 * @returns the options, with the owner's state folder in place of root's if the data folder names it
 */
export async function actAsOwner(given: ServerOptions, programFolder: string): Promise<ServerOptions> {
  const { dataDirectory, appFiles = [], backupFolder, port, record, replay, transfer } = given
  const owner = otherOwnerOf(dataDirectory)
  if (owner === null) return given

  const isOwned = (folder = ''): boolean => ownerOf(folder)?.uid === owner.uid
  const usualState = (await readOriginMark(dataDirectory))?.stateDirectory
  const stateDirectory = isOwned(usualState) ? usualState : given.stateDirectory
  const folders = [dataDirectory, stateDirectory].filter(folder => folder !== undefined)
  const ownedFolders = folders.filter(isOwned)
  // Root may have restored a backup here with `cp`.
  giveToOwner(ownedFolders, owner)

  const namesFile = appFiles.length > 0 || record !== null || replay !== null || transfer !== null
  const needsRoot = namesFile || backupFolder !== undefined || port < FIRST_UNPRIVILEGED_PORT
  if (needsRoot || !becomeOwner(owner, [programFolder, ...folders])) giveToOwnerAtEnd(ownedFolders, owner)
  return { ...given, stateDirectory }
}
