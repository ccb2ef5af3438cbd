/**
 * Reads the files that ship in the package. The relative path must also hold in the bundled program,
 * so this file has to stay one level below the package root.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isSystemFile } from '#platform/server/systemFiles'

const ROOT = fileURLToPath(new URL('../', import.meta.url))

export const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { version: string }

/** The folder of the built page. */
export const DIST = join(ROOT, 'dist')

/** Locates a folder of `public/`. The package has only its copy in the built page, which in a checkout may be out of date. */
export function publicFolder(name: string): string {
  const source = join(ROOT, 'public', name)
  return existsSync(source) ? source : join(DIST, name)
}

/** @returns the text of each reference and exercise by its path, such as `exercises/lock.solution.js` */
export function readBundledProtocols(): Map<string, string> {
  const folder = publicFolder('protocols')
  const namesIn = (part: string) => readdirSync(join(folder, part)).filter(name => !isSystemFile(name))
  const names = ['', 'exercises/'].flatMap(part => namesIn(part).map(name => part + name))
  const scripts = names.filter(name => name.endsWith('.js')).sort()
  return new Map(scripts.map(name => [name, readFileSync(join(folder, name), 'utf8')]))
}

let openApi: object | null = null

/** The address of the API is relative to `/api/openapi.json`, so it also holds below a proxy's path. */
export async function readOpenApi(): Promise<object> {
  const read = async () => JSON.parse(await readFile(join(ROOT, 'docs/openapi.json'), 'utf8')) as object
  return (openApi ??= { ...(await read()), servers: [{ url: '..' }] })
}
