/** Writes whole files so that a failure, such as a full disk, leaves the previous contents and nothing else. */
import { access, chmod, constants, lstat, open, realpath, stat, unlink, writeFile } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { isNoSpace } from './diskSpace.ts'
import { isLockError, renameWithRetry, retryWhileLocked } from './lockedFiles.ts'

type Contents = string | Uint8Array
type StreamedContents = Contents | AsyncIterable<Uint8Array>

/** The permissions of a file that only its owner may read. */
export const PRIVATE_MODE = 0o600
/** The bits of a file's mode that hold its permissions. */
const PERMISSION_BITS = 0o777

/**
 * Replaces or creates a file in a data folder. After a failure or a power cut, the file has either its old
 * or its new contents. Writes to one path must take turns.
 */
export const writeAtomically = (path: string, contents: Contents, mode?: number): Promise<void> =>
  replaceThrough(draftOf(path), path, contents, mode)

/** The file that `writeAtomically` fills first, and that a killed process can leave behind. */
export const draftOf = (path: string): string => `${path}.new`

/**
 * Does the same for a path that the user has named. It follows a link and keeps the file's permissions.
 * What cannot be replaced is written in place: a device, a pipe, a file that is mounted into a container, or
 * one in a read-only folder.
 */
export async function writeUserFile(path: string, contents: Contents): Promise<void> {
  const isNew = (await lstat(path).catch(() => null)) === null
  if (isNew) return replaceThrough(hiddenDraftOf(path), path, contents)
  const existing = await stat(path).catch(() => null)
  const writeInPlace = (): Promise<void> => retryWhileLocked(() => writeFile(path, contents))
  if (!existing?.isFile()) return writeInPlace()
  // A rename would replace a read-only file.
  await access(path, constants.W_OK)
  const target = await realpath(path).catch(() => path)
  const mode = existing.mode & PERMISSION_BITS
  try {
    await replaceThrough(hiddenDraftOf(target), target, contents, mode)
    // The umask may have removed some permissions.
    await chmod(target, mode).catch(() => undefined)
  } catch (error) {
    const cannotBeReplaced = isLockError(error) || (error as NodeJS.ErrnoException).code === 'EROFS'
    if (!cannotBeReplaced) throw error
    await writeInPlace()
  }
}

/**
 * Like `writeUserFile`, for contents that hold a secret and can be read only once. A file therefore never keeps
 * its old permissions, and is not written in place if it cannot be replaced.
 */
export async function writePrivateFile(path: string, contents: StreamedContents): Promise<void> {
  const isNew = (await lstat(path).catch(() => null)) === null
  const existing = await stat(path).catch(() => null)
  if (!isNew && !existing?.isFile()) return writeFile(path, contents, { mode: PRIVATE_MODE })
  const target = await realpath(path).catch(() => path)
  await replaceThrough(hiddenDraftOf(target), target, contents, PRIVATE_MODE)
}

/** Creates a file that must not exist yet, and removes it again if it cannot be completed. */
export async function writeNewFile(path: string, contents: StreamedContents, mode?: number): Promise<void> {
  const file = await open(path, 'wx', mode)
  try {
    await writeFile(file, contents)
      .then(() => file.sync())
      .finally(() => file.close())
  } catch (error) {
    await removeQuietly(path)
    throw error
  }
}

export const describeDiskFull = (path: string): string =>
  `${path} cannot be written, because the disk is full. Free some space on the disk that holds ${dirname(resolve(path))}.`

/**
 * Words a failed write: the path, the cause and the remedy.
 * @param remedy applies unless the disk is full
 */
export function describeWriteFailure(path: string, error: unknown, remedy: string): string {
  if (isNoSpace(error)) return describeDiskFull(path)
  const { code, message } = error as NodeJS.ErrnoException
  return `${path} cannot be written (${code ?? message}). ${remedy}`
}

/** The user's folder may hold a file of their own that ends in `.new`. */
const hiddenDraftOf = (path: string): string => join(dirname(path), `.${basename(path)}.new`)

const removeQuietly = (path: string): Promise<void> => unlink(path).catch(() => undefined)

async function replaceThrough(draft: string, path: string, contents: StreamedContents, mode?: number): Promise<void> {
  // A killed process may have left its draft.
  await retryWhileLocked(() => unlinkIfFile(draft))
  await writeNewFile(draft, contents, mode)
  try {
    await renameWithRetry(draft, path)
  } catch (error) {
    await removeQuietly(draft)
    throw error
  }
  await syncFolderIfPossible(dirname(path))
}

/** Makes a folder's new, renamed and deleted entries survive a power cut, except on Windows, which cannot open a folder. */
export const syncFolderIfPossible = (path: string): Promise<void> => syncFolder(path).catch(() => undefined)

async function unlinkIfFile(path: string): Promise<void> {
  if ((await stat(path).catch(() => null))?.isFile()) await unlink(path)
}

export async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, 'r')
  await folder.sync().finally(() => folder.close())
}
