/** Lists the project's files. It needs no git, so the checks also work in an exported tree. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'

export const SOURCE_FOLDERS = ['src', 'workers', 'server', 'e2e', 'bench', 'scripts']
/** The files that can import others. */
export const CODE = /\.([cm]?[jt]s|svelte)$/
/**
 * The files that can change any result although nothing imports them: the configuration,
 * global declarations, and the parts of the test tools that live in scripts/test.
 */
export const SETTINGS =
  /^(?!.*\.(md|html|log)$)[^/]+$|^config\/|\.d\.ts$|^scripts\/test\/(staticChecks|synchronousLintRule|fixedSeed)\.ts$/
/** The most paths to pass to a tool, because Windows limits a command line to 32,767 characters. */
export const MAX_LISTED_FILES = 400

/** The entries of the root that git or a tool writes. */
const GENERATED = /^(node_modules|dist|program|data|coverage|test-results|\.(git|cache|svelte-check))$/
/** What Finder and Explorer add to a folder. */
const SYSTEM_FILE = /^(\.DS_Store|\._.*|Thumbs\.db|desktop\.ini)$/

/** @returns sorted paths, relative to the root and with forward slashes */
export function projectFiles(root: string): string[] {
  const list = (prefix: string): string[] =>
    readdirSync(join(root, prefix), { withFileTypes: true }).flatMap(entry => {
      const path = prefix + entry.name
      if (GENERATED.test(path) || entry.name === 'node_modules' || SYSTEM_FILE.test(entry.name)) return []
      if (entry.isDirectory()) return list(`${path}/`)
      return entry.isFile() ? [path] : []
    })
  return list('').sort()
}
