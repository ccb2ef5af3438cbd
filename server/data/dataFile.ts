/**
 * Reads and writes the files that a server keeps in its data folder beside the database. An empty file of the same
 * name in `required/` tells a lost file from one that never existed. It is created second, so a crash cannot leave it alone.
 */
import { existsSync, readFileSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import type { Result } from '#core/result'
import { PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { DamageError } from '../startError.ts'

export const REQUIRED_FOLDER = 'required'

/** The files that a server must not lose unnoticed, and what each holds. */
export const DATA_FILES = {
  'apps.json': 'the hosted applications',
  'class.json': 'the class and its questions',
  'class-match.json': 'the class’s match',
  'results.json': 'the results of past classes'
}
export type DataFileName = keyof typeof DATA_FILES
export const DATA_FILE_NAMES = Object.keys(DATA_FILES) as DataFileName[]

type Parser<T> = (text: string) => Result<T>

const requirementOf = (path: string): string => join(dirname(path), REQUIRED_FOLDER, basename(path))

/**
 * @returns null if the folder has never had this file
 * @throws DamageError if the file is lost or cannot be used
 */
export const readDataFile = <T>(dataDirectory: string, name: DataFileName, parse: Parser<T>): T | null =>
  readStoredFile(join(dataDirectory, name), DATA_FILES[name], parse)

/**
 * @param contents what the file holds, such as "an offered application"
 * @returns null if there is no such file, and none is required
 * @throws DamageError if the file cannot be used, which then stays as it is
 */
export function readStoredFile<T>(path: string, contents: string, parse: Parser<T>): T | null {
  const requirement = requirementOf(path)
  const isRequired = existsSync(requirement)
  const refusal = (cause: string): DamageError => {
    const waiver = isRequired ? `move the file away and delete ${requirement}` : 'move the file away'
    return new DamageError(
      `${path} holds ${contents}, but ${cause}. Put a readable copy there. To start without it, ${waiver}.`
    )
  }
  let text: string
  try {
    text = readFileSync(path, 'utf8')
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code !== 'ENOENT') throw refusal(`cannot be read (${code})`)
    if (!isRequired) return null
    throw new DamageError(
      `${path} held ${contents}, but is missing. Put it back, or import a backup. To start without it, delete ${requirement}.`
    )
  }
  const record = parse(text)
  if (!record.ok) throw refusal(`is damaged or from a newer version (${record.detail})`)
  return record.value
}

/** Writes to one file must take turns. */
export async function writeDataFile(dataDirectory: string, name: DataFileName, text: string): Promise<void> {
  const path = join(dataDirectory, name)
  await writeAtomically(path, text, PRIVATE_MODE)
  await requireIfPresent(path)
}

/** Also requires the files that an earlier release wrote, or that the operator has put there. */
export async function requireDataFiles(dataDirectory: string): Promise<void> {
  for (const name of DATA_FILE_NAMES) await requireIfPresent(join(dataDirectory, name))
}

async function requireIfPresent(path: string): Promise<void> {
  const requirement = requirementOf(path)
  if (existsSync(requirement) || !existsSync(path)) return
  try {
    await mkdir(dirname(requirement), { recursive: true, mode: 0o700 })
    await writeFile(requirement, '')
  } catch {
    // The data itself is stored, and the next write or start tries again.
  }
}
