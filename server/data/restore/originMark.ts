/**
 * The file by which an authority recognises its own database, or remembers that it has been restored. It is in the
 * store's own folder, so it is set aside and reopened with its room.
 */
import { join } from 'node:path'
import * as v from 'valibot'
import { describeWriteFailure } from '#platform/server/atomicFile'
import { readStamped, writeStamped } from '#platform/server/stampedFile'
import { StartError } from '../../startError.ts'
import { storeDirectory } from '../dataDirectory.ts'
import { refuseUnreadable } from '../permissions.ts'
import { RESTORE_KINDS } from './restoreEvidence.ts'
import type { OriginMark, RestoreKind } from './restoreEvidence.ts'

const MARK_FILE = 'origin'

const Fields = v.object({
  restore: v.fallback(v.nullable(v.picklist(RESTORE_KINDS)), null),
  branch: v.fallback(v.number(), 0),
  nextBranch: v.fallback(v.optional(v.number()), undefined),
  stateDirectory: v.fallback(v.optional(v.string()), undefined)
})

const markOf = (dataDirectory: string): string => join(storeDirectory(dataDirectory), MARK_FILE)

/** @throws StartError if the mark cannot be read */
export async function readOriginMark(dataDirectory: string): Promise<OriginMark | null> {
  const file = await readStamped(markOf(dataDirectory)).catch(refuseUnreadable)
  if (file === null) return null
  const isOriginal = file.isOriginal || file.fields['ignoresStamp'] === true
  return { ...v.parse(Fields, file.fields), isOriginal }
}

/**
 * Makes every earlier copy of the folder recognisable as one.
 * @throws StartError if the mark cannot be written, in which case the old one remains
 */
export async function writeOriginMark(dataDirectory: string, fields: Omit<OriginMark, 'isOriginal'>): Promise<void> {
  const mark = markOf(dataDirectory)
  try {
    // A stamp that never matches would turn every restart into a restore.
    if (!(await writeStamped(mark, fields))) await writeStamped(mark, { ...fields, ignoresStamp: true })
  } catch (error) {
    throw new StartError(describeWriteFailure(mark, error, 'Choose another folder with --data.'))
  }
}

/** @throws StartError if the mark cannot be written */
export async function markAsRestored(dataDirectory: string, restore: RestoreKind): Promise<void> {
  const { branch = 0, stateDirectory } = (await readOriginMark(dataDirectory)) ?? {}
  await writeOriginMark(dataDirectory, { restore, branch, stateDirectory })
}
