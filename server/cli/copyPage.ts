/** The `quorumble page <folder>` command, which copies the built page for static hosting. */
import { cp, readdir, readFile, stat } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { StartError } from './startError'

/** Recognises the index.html of an earlier copy. */
const QUORUMBLE_TITLE = /<title>Quorumble/

/**
 * Adds and overwrites files but never deletes any, so that tabs with an older version open can
 * still load its assets.
 * @returns a summary for the operator
 * @throws StartError if the page is not built, or the folder holds unrelated files or is not
 *   writable
 */
export async function copyPage(from: string, to: string): Promise<string> {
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
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (error instanceof StartError || code === undefined) throw error
    throw new StartError(`${to} cannot be written (${code}). Choose another folder.`)
  }
  return `The page is in ${to}. Upload that folder to any static host, at the root or under a subpath.`
}
