/** The `quorumble page <folder>` command, which copies the built page for static hosting. */
import { cp, readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { declareServer } from '../../src/bridge/serverUrl'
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
    if (existingFiles.length > 0 && !QUORUMBLE_TITLE.test(index))
      throw new StartError(`${to} contains other files. Choose a new folder or an empty one.`)
    // Skip dotfiles, such as the build manifest, which should not be published.
    await cp(from, to, { recursive: true, filter: path => !/(^|[\\/])\./.test(relative(from, path)) })
    if (room !== null)
      await writeFile(
        join(to, 'index.html'),
        declareServer(await readFile(join(from, 'index.html'), 'utf8'), room.href)
      )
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
