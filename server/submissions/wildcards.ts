/** Expands wildcards in paths, which the shells of Windows leave to the program. */
import { existsSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { escapePath, glob } from 'tinyglobby'
import { hasWildcard, isClutter } from './submittedFiles.ts'

/**
 * `*` and `?` match within one name, in any case, and `**` matches any number of folders. They skip what
 * the search of a folder skips, such as hidden files.
 * @returns the sorted matches, or the path itself if it exists or nothing matches, as in a POSIX shell
 */
export async function expandWildcards(path: string): Promise<string[]> {
  if (!hasWildcard(path) || existsSync(path)) return [path]
  let folder = path
  while (hasWildcard(folder)) folder = dirname(folder)
  // Brackets and braces are common in the names of downloads, so they stand for themselves.
  const pattern = relative(folder, path)
    .replaceAll(sep, '/')
    .replaceAll(/[^*?/]+/g, text => escapePath(text))
  const onlyDirectories = join(path).endsWith(sep)
  const found = await glob(pattern, {
    cwd: folder,
    caseSensitiveMatch: false,
    dot: true,
    expandDirectories: false,
    ignore: '**/node_modules/**',
    onlyDirectories,
    onlyFiles: false
  })
  const matches = found
    .filter(match => !match.split('/').some(isClutter))
    .map(match => join(folder, onlyDirectories ? match : match.replace(/\/$/, '')))
  return matches.length === 0 ? [path] : matches.sort()
}
