/** Expands wildcards in paths, which the shells of Windows leave to the program. */
import { existsSync } from 'node:fs'
import { readdir, stat } from 'node:fs/promises'
import { join, parse, sep } from 'node:path'
import { hasWildcard, isClutter } from './submissions/submittedFiles'

/** Windows accepts both kinds of slash. Elsewhere a backslash is part of a name. */
const SEPARATOR = sep === '/' ? '/' : /[\\/]/
const WILDCARDS: Record<string, string> = { '*': '.*', '?': '.' }

/**
 * `*` and `?` match within one name, in any case, and `**` matches any number of folders. They skip what
 * the search of a folder skips, such as hidden files.
 * @returns the sorted matches, or the path itself if it exists or nothing matches, as in a POSIX shell
 */
export async function expandWildcards(path: string): Promise<string[]> {
  if (!hasWildcard(path) || existsSync(path)) return [path]
  const { root } = parse(path)
  const parts = path.slice(root.length).split(SEPARATOR)
  const matches = await matchesBelow(root || '.', parts)
  return matches.length === 0 ? [path] : [...new Set(matches)].sort()
}

async function matchesBelow(folder: string, [part, ...rest]: readonly string[]): Promise<string[]> {
  if (part === undefined) return existsSync(folder) ? [folder] : []
  // An empty part comes from a final slash, which only a folder can have. Windows also finds a file with one.
  if (part === '' && !(await isFolder(folder))) return []
  if (!hasWildcard(part)) return matchesBelow(join(folder, part || sep), rest)

  const listed = await readdir(folder, { withFileTypes: true }).catch(() => [])
  const entries = listed.filter(({ name }) => !isClutter(name))
  const matches: string[][] = []
  if (part === '**' && rest.length > 0) {
    matches.push(await matchesBelow(folder, rest))
    // A symbolic link does not count as a folder here, so a cycle of links cannot trap the search.
    const subfolders = entries.filter(entry => entry.isDirectory())
    for (const { name } of subfolders) matches.push(await matchesBelow(join(folder, name), [part, ...rest]))
  } else {
    const pattern = namePattern(part)
    const matching = entries.filter(({ name }) => pattern.test(name.normalize()))
    for (const { name } of matching) matches.push(await matchesBelow(join(folder, name), rest))
  }
  return matches.flat()
}

async function isFolder(path: string): Promise<boolean> {
  const stats = await stat(path).catch(() => null)
  return stats?.isDirectory() ?? false
}

function namePattern(part: string): RegExp {
  const source = part.normalize().replaceAll(/[*?.+^$()[\]{}|\\]/g, sign => WILDCARDS[sign] ?? `\\${sign}`)
  return new RegExp(`^${source}$`, 'isu')
}
