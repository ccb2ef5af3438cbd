/** Lists the project's files. It needs no git, so it also works in an exported tree. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'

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
