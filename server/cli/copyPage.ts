/** The `quorumble page <folder>` command, which copies the built page for static hosting. */
import { cp, readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { basename, join, relative } from 'node:path'
import { declareServer } from '#bridge/serverUrl'
import { retryWhileLocked } from '#platform/server/lockedFiles'
import { isHiddenFile, isSystemFile } from '#platform/server/systemFiles'
import { StartError } from './startError'

/** Recognises the index.html of an earlier copy. */
const QUORUMBLE_TITLE = /<title>Quorumble/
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
    const isEmpty = existingFiles.every(isSystemFile)
    if (!isEmpty && !QUORUMBLE_TITLE.test(index))
      throw new StartError(`${to} contains other files. Choose a new folder or an empty one.`)
    // Skip dotfiles, such as the build manifest, which should not be published.
    const filter = (path: string): boolean => relative(from, path) === '' || !isHiddenFile(basename(path))
    await retryWhileLocked(() => cp(from, to, { recursive: true, filter }))
    if (room !== null) {
      const page = declareServer(await readFile(join(from, 'index.html'), 'utf8'), room.href)
      await retryWhileLocked(() => writeFile(join(to, 'index.html'), page))
    }
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (error instanceof StartError || code === undefined) throw error
    throw new StartError(`${to} cannot be written (${code}). Choose another folder.`)
  }
  return [
    `The page is in ${to}. Upload that folder to any static host, at the root or under a subpath.`,
    ...(room === null ? [] : [`Its visitors join the room at ${room.href}.`]),
    ...(room?.protocol === 'http:' ? [MIXED_CONTENT_WARNING] : [])
  ].join('\n')
}
