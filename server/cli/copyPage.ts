/** The `quorumble page <folder>` command, which copies the built page for static hosting. */
import { cp, mkdir, readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { basename, join, relative } from 'node:path'
import { declareServer } from '#shared/serverUrl'
import { describeWriteFailure } from '#platform/server/atomicFile'
import { isNoSpace } from '#platform/server/diskSpace'
import { removeWithRetry, renameWithRetry, retryWhileLocked } from '#platform/server/lockedFiles'
import { isHiddenFile, isSystemFile } from '#platform/server/systemFiles'
import { StartError } from '../startError.ts'

/** Recognises the index.html of an earlier copy. */
const QUORUMBLE_TITLE = /<title>Quorumble/
/** The folder within the target in which a copy is completed before it replaces anything. */
const DRAFT_FOLDER = '.quorumble-new'
const MIXED_CONTENT_WARNING =
  'That room has no TLS. Browsers block it from a page on https, so serve the page over http or the room over https.'

/**
 * Adds and overwrites files but never deletes any, so that tabs with an older version open can
 * still load its assets.
 * @param room the folder of the server whose room visitors join, or null for none
 * @returns a summary for the operator
 * @throws StartError if the page is not built, or the folder holds unrelated files or is not
 *   writable
 */
export async function copyPage(from: string, to: string, room: URL | null = null): Promise<string> {
  if (!(await stat(join(from, 'index.html')).catch(() => null)))
    throw new StartError('The page is not built. Run "npm run build".')
  try {
    const existingFiles = await readdir(to).catch((error: unknown) =>
      (error as NodeJS.ErrnoException).code === 'ENOENT' ? [] : Promise.reject(error as Error)
    )
    const index = await readFile(join(to, 'index.html'), 'utf8').catch(() => '')
    const isEmpty = existingFiles.every(name => name === DRAFT_FOLDER || isSystemFile(name))
    if (!isEmpty && !QUORUMBLE_TITLE.test(index))
      throw new StartError(`${to} contains other files. Choose a new folder or an empty one.`)
    await copyThroughDraft(from, to, room)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (error instanceof StartError || code === undefined) throw error
    throw new StartError(
      describeWriteFailure(isNoSpace(error) ? join(to, 'index.html') : to, error, 'Choose another folder.')
    )
  }
  return [
    `The page is in ${to}. Upload that folder to any static host, at the root or under a subpath.`,
    ...(room === null ? [] : [`Its visitors join the room at ${room.href}.`]),
    ...(room?.protocol === 'http:' ? [MIXED_CONTENT_WARNING] : [])
  ].join('\n')
}

/** A copy that fails, as on a full disk, leaves an earlier one as it was. */
async function copyThroughDraft(from: string, to: string, room: URL | null): Promise<void> {
  const draft = join(to, DRAFT_FOLDER)
  // Skip dotfiles, such as the build manifest, which should not be published.
  const filter = (path: string): boolean => relative(from, path) === '' || !isHiddenFile(basename(path))
  try {
    await removeWithRetry(draft)
    await retryWhileLocked(() => cp(from, draft, { recursive: true, filter }))
    if (room !== null) {
      const page = declareServer(await readFile(join(from, 'index.html'), 'utf8'), room.href)
      await retryWhileLocked(() => writeFile(join(draft, 'index.html'), page))
    }
    await moveFiles(draft, to)
  } finally {
    await removeWithRetry(draft).catch(() => undefined)
  }
}

/** Moves the subfolders' files first, so that a page never names an asset that is not there yet. */
async function moveFiles(from: string, to: string): Promise<void> {
  await mkdir(to, { recursive: true })
  const entries = await readdir(from, { withFileTypes: true })
  for (const { name } of entries.filter(entry => entry.isDirectory())) await moveFiles(join(from, name), join(to, name))
  for (const { name } of entries.filter(entry => !entry.isDirectory()))
    await renameWithRetry(join(from, name), join(to, name))
}
