/**
 * Carries a server's applications and its classes in a backup. They are private, so only a backup with the key has them.
 * The teacher's secret stays out, because a restored server makes a new one. So do the offers that still wait.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { parseJson } from '#shared/parse'
import { ok } from '#core/result'
import { DATA_FILE_NAMES, DATA_FILES, readDataFile, writeDataFile } from '../data/dataFile.ts'
import { StartError } from '../startError.ts'

const CompanionFiles = v.array(v.tuple([v.picklist(DATA_FILE_NAMES), v.string()]))
/** The name and the text of each file. */
export type CompanionFiles = v.InferOutput<typeof CompanionFiles>

export function readCompanionFiles(dataDirectory: string): CompanionFiles {
  return DATA_FILE_NAMES.flatMap(name => {
    const text = readDataFile(dataDirectory, name, ok)
    return text === null ? [] : [[name, text]]
  })
}

/** It uses Node's UTF-8 codec, because the core's takes seconds for files of many megabytes. */
export const encodeCompanionFiles = (files: CompanionFiles): Uint8Array => Buffer.from(JSON.stringify(files))

/** @throws StartError if the frame holds anything else */
export function decodeCompanionFiles(frame: Uint8Array): CompanionFiles {
  const files = parseJson(CompanionFiles, new TextDecoder().decode(frame))
  if (files.ok) return files.value
  throw new StartError(`The backup's applications and class cannot be read (${files.detail}). Export the node again.`)
}

/** @returns sentences for the operator */
export function describeCompanionFiles(files: CompanionFiles, isSealed: boolean): string {
  if (files.length === 0) return ''
  const contents = files.map(([name]) => ` It also holds ${DATA_FILES[name]}.`).join('')
  return isSealed
    ? `${contents} The passphrase encrypts all of this too.`
    : `${contents} Anyone who has the file can read the students’ names, answers and code in it. To encrypt them, set QUORUMBLE_PASSPHRASE and export again.`
}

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
