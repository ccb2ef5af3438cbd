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
import { PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { readDataFile } from '../../node/dataFile'
import { StartError } from '../startError'

const CONTENTS = {
  'apps.json': 'the hosted applications',
  'class.json': 'the class and its questions',
  'class-match.json': 'the class’s match',
  'results.json': 'the results of past classes'
}
type Name = keyof typeof CONTENTS

const CompanionFiles = v.array(v.tuple([v.picklist(Object.keys(CONTENTS) as Name[]), v.string()]))
/** The name and the text of each file. */
export type CompanionFiles = v.InferOutput<typeof CompanionFiles>

export function readCompanionFiles(dataDirectory: string): CompanionFiles {
  return (Object.keys(CONTENTS) as Name[]).flatMap(name => {
    const text = readDataFile(join(dataDirectory, name), CONTENTS[name], ok)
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
  files.map(([name]) => ` It also holds ${CONTENTS[name]}.`).join('')

/**
 * A file that the folder already has stays, because it may be newer.
 * @returns sentences for the operator
 */
export async function restoreCompanionFiles(files: CompanionFiles, dataDirectory: string): Promise<string> {
  let notes = ''
  for (const [name, text] of files) {
    const path = join(dataDirectory, name)
    const isKept = existsSync(path)
    if (!isKept) await writeAtomically(path, text, PRIVATE_MODE)
    notes += isKept ? ` The folder keeps its own ${name}.` : ` It has restored ${CONTENTS[name]}.`
  }
  return notes
}
