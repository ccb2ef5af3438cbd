/**
 * Verifies a LevelDB directory before it is opened. LevelDB itself takes a directory without `CURRENT` for a new one
 * and deletes its tables, does not miss a log, skips broken records, and reads tables without their checksums.
 */
import { open, readdir, readFile, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { StoreError } from '#node/ports'
import { writeAtomically } from './atomicFile.ts'
import { inUseError } from './levelDatabase.ts'
import { isSoundTable, readLog, readManifest } from './levelFormat.ts'
import type { Table } from './levelFormat.ts'
import { retryWhileLocked } from './lockedFiles.ts'

/**
 * Records how long the manifest and the logs have been. They only grow, so this tells a file that was cut short from
 * one whose last write a crash has torn.
 */
const LENGTHS_FILE = 'lengths'
const CURRENT_FILE = 'CURRENT'
/** The manifest of a database that is still being created. */
const FIRST_MANIFEST = 'MANIFEST-000001'
const MANIFEST_NAME = /^MANIFEST-\d+$/
const LOG_NAME = /^\d+\.log$/
const TABLE_NAME = /^\d+\.(?:ldb|sst)$/

/**
 * The rows that no peer can supply again: the key with the other single values, and the vote records. Only the
 * tables that may hold them are read in full, because an archive has gigabytes of others.
 */
const IRREPLACEABLE_PREFIXES = ['m/', 'v/']

type Lengths = Partial<Record<string, number>>

interface Damage {
  file: string
  fault: 'missing' | 'damaged'
}

const numbered = (number: number, extension: string): string => `${String(number).padStart(6, '0')}.${extension}`

/**
 * Lets LevelDB open the directory only if it holds a whole database, or has never held any data.
 * @throws StoreError 'damaged', which names the file, with nothing changed
 */
export async function refuseDamagedDatabase(directory: string): Promise<void> {
  if (await isUnused(directory)) return clearTornCreation(directory)
  const damage = await findDamage(directory)
  if (damage === null) return
  // A process that has the database open replaces its files now and then.
  if ((await findDamage(directory))?.file !== damage.file) throw inUseError(directory)
  throw new StoreError(
    'damaged',
    `The database cannot be opened, because ${join(directory, damage.file)} is ${damage.fault}. Nothing has been changed. Put that file back, or restore a backup into a new data folder.`
  )
}

/** Returns whether the directory is missing, or holds no more than a crash during the database's creation leaves. */
export async function isUnused(directory: string): Promise<boolean> {
  const names = await readdir(directory).catch(orIfMissing<string[]>([]))
  if (names.some(name => name === LENGTHS_FILE || TABLE_NAME.test(name))) return false
  for (const name of names) if (LOG_NAME.test(name) && (await sizeOf(join(directory, name))) !== 0) return false
  const current = await readCurrent(directory)
  if (current !== null) return current === FIRST_MANIFEST
  return names.every(name => name === FIRST_MANIFEST || !MANIFEST_NAME.test(name))
}

/** LevelDB does not flush its first manifest, so a power cut can leave `CURRENT` pointing at nothing. */
async function clearTornCreation(directory: string): Promise<void> {
  if ((await readCurrent(directory)) === null) return
  const manifest = await contentsOf(join(directory, FIRST_MANIFEST))
  if (manifest === null || readLog(manifest).records.length === 0) await rm(join(directory, CURRENT_FILE))
}

async function findDamage(directory: string): Promise<Damage | null> {
  const lengths = await readLengths(directory)
  const manifestName = await readCurrent(directory)
  if (manifestName === null) return { file: CURRENT_FILE, fault: 'missing' }
  if (!MANIFEST_NAME.test(manifestName)) return { file: CURRENT_FILE, fault: 'damaged' }
  const records = await recordsOf(directory, manifestName, lengths)
  if (!Array.isArray(records)) return records
  const { log, tables } = readManifest(records)
  if (log === null) return { file: manifestName, fault: 'damaged' }

  const known = [numbered(log, 'log'), ...Object.keys(lengths), ...(await readdir(directory))]
  const logNames = known.filter(name => LOG_NAME.test(name) && parseInt(name) >= Math.max(1, log))
  for (const name of new Set(logNames)) {
    const found = await recordsOf(directory, name, lengths)
    if (!Array.isArray(found)) return found
  }
  return (await Promise.all(tables.map(table => damageOfTable(directory, table)))).find(Boolean) ?? null
}

async function recordsOf(directory: string, file: string, lengths: Lengths): Promise<Buffer[] | Damage> {
  const contents = await contentsOf(join(directory, file))
  if (contents === null) return { file, fault: 'missing' }
  const { records, soundBytes, hasGap } = readLog(contents)
  return hasGap || soundBytes < (lengths[file] ?? 0) ? { file, fault: 'damaged' } : records
}

async function damageOfTable(directory: string, { number, bytes, firstKey, lastKey }: Table): Promise<Damage | null> {
  const file = numbered(number, 'ldb')
  const size = await sizeOf(join(directory, file))
  if (size !== bytes) return { file, fault: size === null ? 'missing' : 'damaged' }
  const mayHold = (prefix: string): boolean => firstKey.slice(0, prefix.length) <= prefix && prefix <= lastKey
  if (!IRREPLACEABLE_PREFIXES.some(mayHold)) return null
  const contents = await contentsOf(join(directory, file))
  return contents !== null && isSoundTable(contents) ? null : { file, fault: 'damaged' }
}

/**
 * Notes the present lengths of the manifest and the logs. No write may be under way. It never rejects, because the
 * earlier note remains true.
 */
export async function recordLengths(directory: string): Promise<void> {
  try {
    const lengths: Lengths = {}
    for (const name of await readdir(directory))
      if (MANIFEST_NAME.test(name) || LOG_NAME.test(name)) lengths[name] = await flushedLength(join(directory, name))
    await writeAtomically(join(directory, LENGTHS_FILE), `${JSON.stringify(lengths)}\n`)
  } catch {
    // The store reports a full or failing disk.
  }
}

/** Call it before the database is deliberately destroyed. */
export const forgetLengths = (directory: string): Promise<void> => rm(join(directory, LENGTHS_FILE), { force: true })

async function flushedLength(path: string): Promise<number> {
  const file = await open(path, 'r+')
  try {
    const { soundBytes } = readLog(await file.readFile())
    await file.datasync()
    return soundBytes
  } finally {
    await file.close()
  }
}

/** The file holds no data, and releases up to 0.9.0 lack it, so the database opens without it. */
async function readLengths(directory: string): Promise<Lengths> {
  try {
    return Object(JSON.parse(await readFile(join(directory, LENGTHS_FILE), 'utf8'))) as Lengths
  } catch {
    return {}
  }
}

/** @returns the name of the manifest, an empty text if the file is cut short, or null if it is missing */
async function readCurrent(directory: string): Promise<string | null> {
  const text = (await contentsOf(join(directory, CURRENT_FILE)))?.toString()
  if (text === undefined) return null
  return text.endsWith('\n') ? text.slice(0, -1) : ''
}

const contentsOf = (path: string): Promise<Buffer | null> =>
  retryWhileLocked(() => readFile(path)).catch(orIfMissing(null))

const sizeOf = (path: string): Promise<number | null> => stat(path).then(({ size }) => size, orIfMissing(null))

function orIfMissing<T>(fallback: T): (error: unknown) => T {
  return error => {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return fallback
    throw error
  }
}
