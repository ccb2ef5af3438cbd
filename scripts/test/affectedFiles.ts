/**
 * Finds the files that a change can affect, from the paths that each file mentions. Vitest's
 * `--changed` would compile the whole project first, and cannot see what a test reads or starts.
 * A string that only looks like a path selects a file too many, which is harmless.
 */
import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { packageImportPath } from '../build/packageImports.ts'
import { CODE, projectFiles } from './projectFiles.ts'

/**
 * Matches the start of a string that could be a path. The groups are a sign that it is resolved from
 * the file's own folder, the path, and the character after it.
 */
const QUOTED_PATH = /(URL\(\s*|dirname,\s*)?['"`]([\w./-]+)(?=(['"`?$*]))/g
const PACKAGE_IMPORT = /(?<=')#\w[\w./-]+(?=')/g
const RELATIVE = /^\.\.?(\/|$)/
/** The signs that a file's strings may name files or folders that it reads or runs. */
const READS_FILES = /'node:(fs|child_process)|import\.meta\.(url|glob|dirname)|from 'vitest'/
/** What an import may leave out. */
const ENDINGS = ['', '.ts', '.js', '.mjs', '/index.ts']

/**
 * @returns paths from the root, of which many do not exist.
 * A folder ends with a slash.
 */
function mentionedPaths(path: string, text: string): { imports: string[]; reads: string[] } {
  const readsFiles = READS_FILES.test(text)
  const imports = (text.match(PACKAGE_IMPORT) ?? []).flatMap(specifier => packageImportPath(specifier) ?? [])
  const reads: string[] = []
  for (const [, base, start = '', end] of text.matchAll(QUOTED_PATH)) {
    // A pattern or a template stands for the whole folder before its variable part.
    const isPattern = end === '$' || end === '*'
    const name = isPattern ? start.slice(0, start.lastIndexOf('/') + 1) : start
    const besideFile = posix.join(posix.dirname(path), name).replace(/\/$/, '')
    if (RELATIVE.test(name)) imports.push(...ENDINGS.map(ending => besideFile + ending))
    const isPunctuation = !/\w/.test(name) && base === undefined && !(isPattern && RELATIVE.test(name))
    if (!readsFiles || isPunctuation) continue
    reads.push(besideFile)
    if (!RELATIVE.test(name)) reads.push(name.replaceAll(/^\/|\/$/g, ''))
  }
  return { imports, reads: reads.flatMap(each => [each, `${each}/`]) }
}

/** @returns the folders that contain it, including the root as "./" */
const foldersOf = (path: string): string[] =>
  path === '.' ? [] : [`${posix.dirname(path)}/`, ...foldersOf(posix.dirname(path))]

export type Mentions = { path: string; imports: string[]; reads: string[] }

const mentionsIn = (root: string, files: string[]): Mentions[] =>
  files
    .filter(path => CODE.test(path))
    .map(path => ({ path, ...mentionedPaths(path, readFileSync(join(root, path), 'utf8')) }))

/** @returns the files that mention each path */
function usersByPath(mentions: Mentions[], kinds: ('imports' | 'reads')[]): Map<string, string[]> {
  const users: Map<string, string[]> = new Map()
  for (const file of mentions) {
    for (const used of kinds.flatMap(kind => file[kind])) {
      if (!users.has(used)) users.set(used, [])
      users.get(used)?.push(file.path)
    }
  }
  return users
}

/** @returns the files that import or read that very file */
export function directUsers(root: string): (path: string) => string[] {
  const users = usersByPath(mentionsIn(root, projectFiles(root)), ['imports', 'reads'])
  return path => [...new Set(users.get(path))]
}

/**
 * @param changed paths from the root, which may have been deleted
 * @returns the changed files that exist, together with
 * those that import one, or use one in any way, directly or not
 */
export function affectedFiles(root: string, changed: string[]): { byImport: string[]; byAnyUse: string[] } {
  const files = projectFiles(root)
  const mentions = mentionsIn(root, files)

  function usersOf(kinds: ('imports' | 'reads')[], start: string[]) {
    const users = usersByPath(mentions, kinds)
    // Iterating over a set also visits the entries that are added meanwhile.
    const reached = new Set(start)
    for (const path of reached) for (const user of users.get(path) ?? []) reached.add(user)
    return files.filter(path => reached.has(path))
  }

  return {
    byImport: usersOf(['imports'], changed),
    byAnyUse: usersOf(['imports', 'reads'], [...changed, ...changed.flatMap(foldersOf)])
  }
}
