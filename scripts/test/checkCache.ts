/** Keeps the caches of the checks and tests from hiding a failure. Deleting a cache is always safe. */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { CODE, projectFiles, SETTINGS } from './projectFiles.ts'
import type { CommandResult } from '../build/runCommand.ts'

const digest = (value: unknown) => createHash('sha256').update(JSON.stringify(value)).digest('hex')

/** @returns empty if the file is missing */
const readText = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : '')

/** Identifies the tools and their configuration. */
function settingsKey(root: string) {
  const settings = [...projectFiles(root).filter(path => SETTINGS.test(path)), 'node_modules/.package-lock.json']
  return digest([process.version, root, settings.map(path => [path, readText(join(root, path))])])
}

/**
 * Empties a tool's cache after a change that the tool itself might not notice.
 * @param folder the cache
 * @param inputs `timed` are files that the tool takes to be
 * unchanged while their size and modification time are. `resolved` are files that it takes to stay
 * where they are.
 */
export function prepareCache(
  folder: string,
  root: string,
  { timed = [], resolved = [] }: { timed?: string[]; resolved?: string[] } = {}
) {
  const record = join(folder, 'inputs.txt')
  const key = digest([settingsKey(root), resolved])
  const stamps = timed.map(path => {
    const { size, mtimeMs } = statSync(join(root, path))
    return [digest([path, size, mtimeMs]), digest(readText(join(root, path)))].join(' ')
  })
  const [oldKey, ...oldStamps] = readText(record).split('\n')
  const oldByTime = new Map(oldStamps.map(stamp => [stamp.split(' ')[0], stamp]))
  const hasHiddenChange = stamps.some(stamp => (oldByTime.get(stamp.split(' ')[0]) ?? stamp) !== stamp)
  if (key !== oldKey || hasHiddenChange) rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  writeFileSync(record, [key, ...stamps].join('\n'))
}

/** Matches whatever may be an import, up to the end of the line that names the module. */
const IMPORT = /(?:\b(?:import|require|from)\s*(?=['"(/])|\/\/\/)[^'"`]*['"`].*/g

/**
 * A value that changes whenever the import graph may have. Each file counts up to its last import,
 * because the text before an import decides whether it is code or a comment.
 */
export function importsFingerprint(root: string) {
  const files = projectFiles(root)
  const heads = files
    .filter(path => CODE.test(path))
    .map(path => {
      const text = readText(join(root, path))
      const last = [...text.matchAll(IMPORT)].at(-1)
      return last ? text.slice(0, last.index + last[0].length) : ''
    })
  return digest([settingsKey(root), files, heads])
}

/**
 * Runs a check, unless it has passed with the same fingerprint. A failure is never remembered.
 * @param record the file that holds the fingerprint
 */
export async function rememberSuccess(
  record: string,
  fingerprint: () => string,
  check: () => Promise<CommandResult>
): Promise<CommandResult> {
  const before = fingerprint()
  if (readText(record) === before)
    return { ok: true, seconds: 0, timedOut: false, output: 'Its input is unchanged since it last passed.' }
  const result = await check()
  // If a file was edited meanwhile, it is unknown which version the check saw.
  if (result.ok && fingerprint() === before) {
    mkdirSync(dirname(record), { recursive: true })
    writeFileSync(record, before)
  }
  return result
}
