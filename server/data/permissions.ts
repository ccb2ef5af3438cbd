/** Reports the files that the server's user may not use, so that none passes for damaged, locked or copied. */
import { accessSync, constants, globSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { currentUser, ownerOf } from '#platform/server/folderOwner'
import { StartError } from '../startError.ts'
import { storeDirectory, WATERMARKS_FOLDER } from './dataDirectory.ts'
import { DATA_FILE_NAMES, REQUIRED_FOLDER } from './dataFile.ts'

/** What every start uses. The folder may also hold the operator's own files, or `lost+found`. */
const ENTRIES = [
  'lock',
  WATERMARKS_FOLDER,
  REQUIRED_FOLDER,
  'offers',
  'teacher',
  'operator',
  'address',
  ...DATA_FILE_NAMES
]

/** @throws StartError, which names the first file that the server needs and may not use */
export function refuseDeniedFiles(dataDirectory: string): void {
  const entries = [storeDirectory(dataDirectory), ...ENTRIES.map(name => join(dataDirectory, name))]
  const check = (path: string): void => {
    try {
      const isFolder = statSync(path).isDirectory()
      // Other files are only read, or are replaced as a whole.
      const isWritten = isFolder || basename(path) === 'LOCK'
      accessSync(path, isWritten ? constants.R_OK | constants.W_OK : constants.R_OK)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EACCES') throw denial(path, dataDirectory)
    }
  }
  check(dataDirectory)
  for (const entry of entries) {
    check(entry)
    for (const name of globSync('*', { cwd: entry })) check(join(entry, name))
  }
}

/** Turns the error of a failed read into a StartError. */
export function refuseUnreadable(error: unknown): never {
  const { code, path = 'A file' } = error as NodeJS.ErrnoException
  if (code === 'EACCES') throw denial(path, dirname(path))
  throw new StartError(`${path} cannot be read (${code}). Check the file and its disk, and start again.`)
}

function denial(path: string, folder: string): StartError {
  const [owner, folderOwner] = [path, folder].map(each => ownerOf(each)?.uid)
  const user = currentUser()
  const problem = `${path} cannot be used: permission denied.`
  if (owner === undefined || user === undefined || owner === user)
    return new StartError(`${problem} Give the server's user access to it, and to the folders around it.`)
  const remedy =
    folderOwner === user
      ? `Give the files back with: sudo chown -R ${user} "${folder}/"`
      : 'Run the command as that user, or change the owner of the folder.'
  return new StartError(`${problem} It belongs to ${owner === 0 ? 'root' : `user ${owner}`}. ${remedy}`)
}
