/**
 * Carries a server's applications and its classes in a backup. They are private, so only a backup with the key has them.
 * The teacher's secret stays out, because a restored server makes a new one.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { parseJson } from '#shared/parse'
import { fromUtf8, utf8 } from '#core/encoding/bytes'
import { ok } from '#core/result'
import { DATA_FILE_NAMES, DATA_FILES, readDataFile, writeDataFile } from '../../node/dataFile'
import { StartError } from '../startError'

const CompanionFiles = v.array(v.tuple([v.picklist(DATA_FILE_NAMES), v.string()]))
/** The name and the text of each file. */
export type CompanionFiles = v.InferOutput<typeof CompanionFiles>

export function readCompanionFiles(dataDirectory: string): CompanionFiles {
  return DATA_FILE_NAMES.flatMap(name => {
    const text = readDataFile(dataDirectory, name, ok)
    return text === null ? [] : [[name, text]]
  })
}

export const encodeCompanionFiles = (files: CompanionFiles): Uint8Array => utf8(JSON.stringify(files))

/** @throws StartError if the frame holds anything else */
export function decodeCompanionFiles(frame: Uint8Array): CompanionFiles {
  const files = parseJson(CompanionFiles, fromUtf8(frame) ?? '')
  if (files.ok) return files.value
  throw new StartError(`The backup's applications and class cannot be read (${files.detail}). Export the node again.`)
}

/** @returns sentences for the operator */
export const describeCompanionFiles = (files: CompanionFiles): string =>
  files.map(([name]) => ` It also holds ${DATA_FILES[name]}.`).join('')

/**
 * A file that the folder already has stays, because it may be newer.
 * @returns sentences for the operator
 */
export async function restoreCompanionFiles(files: CompanionFiles, dataDirectory: string): Promise<string> {
  let notes = ''
  for (const [name, text] of files) {
    const isKept = existsSync(join(dataDirectory, name))
    if (!isKept) await writeDataFile(dataDirectory, name, text)
    notes += isKept ? ` The folder keeps its own ${name}.` : ` It has restored ${DATA_FILES[name]}.`
  }
  return notes
}
