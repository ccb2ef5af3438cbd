/**
 * Reads the references and exercises that ship with the page. The relative paths must also hold in the
 * bundled program, so this file has to stay one level below the package root.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { isSystemFile } from '#platform/server/systemFiles'

/** @returns each file's text by its path, such as `exercises/lock.solution.js` */
export function readBundledProtocols(): Map<string, string> {
  const root = new URL('../', import.meta.url)
  // The package has only the built page.
  const folder = new URL(existsSync(new URL('public/protocols', root)) ? 'public/protocols/' : 'dist/protocols/', root)
  const namesIn = (part: string) => readdirSync(new URL(`./${part}`, folder)).filter(name => !isSystemFile(name))
  const names = ['', 'exercises/'].flatMap(part => namesIn(part).map(name => part + name))
  const scripts = names.filter(name => name.endsWith('.js')).sort()
  return new Map(scripts.map(name => [name, readFileSync(new URL(name, folder), 'utf8')]))
}
