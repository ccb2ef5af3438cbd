/**
 * Saves and loads a class (names, removed students, hidden memes, questions and answers), so that a
 * host can resume a lesson after a restart.
 */
import * as v from 'valibot'
import { OwnQuestion } from '#bridge/classroom/classRequests'
import { Finite, parseJson } from '#bridge/parse'
import type { Result } from '#core/result'
import { SavedClass } from '../../classroom/savedClass'

/** The version of the saved format. */
const VERSION = 1

const ClassRecord = v.pipe(
  v.object({
    version: v.literal(VERSION),
    taughtAt: Finite,
    class: SavedClass,
    prepared: v.optional(v.array(OwnQuestion))
  }),
  v.transform(({ version: _, ...record }) => record)
)
/** A saved class, with the time of the last request from a teacher or a projector view, and the prepared questions. */
export type ClassRecord = v.InferOutput<typeof ClassRecord>

/** Where a host keeps its class. */
export interface ClassStorage {
  read(): ClassRecord | null
  write(record: ClassRecord): void
  /** A sentence for the teacher while the latest write has failed, because the lesson continues. */
  readonly failure?: string | undefined
}

/**
 * Returns a function that writes records one at a time, skipping unchanged and superseded ones. A
 * failed write is repeated at the next call. The function resolves when its record needs no more work.
 * @param onWritten called after each write, with its error or with null
 */
export function createClassRecordWriter(
  write: (text: string) => Promise<unknown>,
  onWritten: (error: Error | null) => void
): (record: ClassRecord) => Promise<void> {
  let newest = ''
  let stored: string | null = ''
  let writing = Promise.resolve()
  const writeNewest = async (): Promise<void> => {
    const text = newest
    if (text === stored) return
    try {
      await write(text)
      stored = text
      onWritten(null)
    } catch (error) {
      stored = null
      onWritten(error as Error)
    }
  }
  return record => {
    const text = JSON.stringify({ version: VERSION, ...record })
    if (text === newest && stored !== null) return writing
    newest = text
    return (writing = writing.then(writeNewest))
  }
}

export const parseClassRecord = (text: string): Result<ClassRecord> => parseJson(ClassRecord, text)
