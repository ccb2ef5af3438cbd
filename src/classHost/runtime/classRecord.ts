/** The formats of a host's stored documents: its latest class, that class's match, and the results of the earlier ones. */
import * as v from 'valibot'
import { OwnQuestion } from '#shared/classroom/classRequests'
import { Finite, parseJson } from '#shared/parse'
import type { Result } from '#core/result'
import { PastClass } from '../pastClass'
import { SavedClass } from '../savedClass'
import type { SavedClassMatch } from '../savedClassMatch'

/** The versions that are written. CONTRIBUTING lists the earlier ones. */
const CLASS_VERSION = 2
const RESULTS_VERSION = 1
export const MATCH_VERSION = 1

const ClassRecord = v.pipe(
  v.object({
    version: v.picklist([1, CLASS_VERSION]),
    startedAt: v.optional(Finite),
    taughtAt: Finite,
    class: SavedClass,
    prepared: v.optional(v.array(OwnQuestion))
  }),
  v.transform(({ version: _, startedAt, ...record }) => ({ startedAt: startedAt ?? record.taughtAt, ...record }))
)
/** A saved class, with the time of the last request from a teacher or a projector view, and the prepared questions. */
export type ClassRecord = v.InferOutput<typeof ClassRecord> & {
  /** It can take megabytes, so it has a document of its own. Null erases that of an earlier class. */
  match?: SavedClassMatch | null | undefined
}

const PastClasses = v.pipe(
  v.object({ version: v.literal(RESULTS_VERSION), classes: v.array(PastClass) }),
  v.transform(({ classes }) => classes)
)

/** The results come first, because a new class may replace the old one only once its results are stored. */
const DOCUMENTS = ['results', 'class', 'match'] as const
export type ClassDocument = (typeof DOCUMENTS)[number]

/** Where a host keeps its classes. */
export interface ClassStorage {
  read(): ClassRecord | null
  readPast(): PastClass[]
  /** @param past all earlier classes, if they have changed since the last call */
  write(record: ClassRecord, past?: readonly PastClass[]): void
  /** A sentence for the teacher while the latest write has failed, because the lesson continues. */
  readonly failure?: string | undefined
}

/**
 * Returns a function that writes records one at a time, skipping unchanged and superseded ones. A
 * failed write is repeated at the next call. The function resolves when its record needs no more work.
 * @param onWritten called after each write, with its error or with null
 */
export function createClassRecordWriter(
  write: (document: ClassDocument, text: string) => Promise<unknown>,
  onWritten: (error: Error | null) => void
): (...stored: Parameters<ClassStorage['write']>) => Promise<void> {
  const newest = { results: '', class: '', match: '' }
  const stored = { ...newest }
  let newestMatch: ClassRecord['match']
  let hasFailed = false
  let writing = Promise.resolve()
  const writeNewest = async (): Promise<void> => {
    const texts = { ...newest }
    const changed = DOCUMENTS.filter(name => texts[name] !== stored[name])
    if (changed.length === 0 && !hasFailed) return
    try {
      for (const name of changed) {
        await write(name, texts[name])
        stored[name] = texts[name]
      }
      hasFailed = false
      onWritten(null)
    } catch (error) {
      hasFailed = true
      onWritten(error as Error)
    }
  }
  return ({ match, ...record }, past) => {
    const text = JSON.stringify({ version: CLASS_VERSION, ...record })
    const isNewMatch = match !== undefined && match !== newestMatch
    if (text === newest.class && past === undefined && !isNewMatch && !hasFailed) return writing
    newestMatch = match
    if (isNewMatch) newest.match = JSON.stringify({ version: MATCH_VERSION, startedAt: record.startedAt, match })
    newest.class = text
    if (past !== undefined) newest.results = JSON.stringify({ version: RESULTS_VERSION, classes: past })
    return (writing = writing.then(writeNewest))
  }
}

export const parseClassRecord = (text: string): Result<ClassRecord> => parseJson(ClassRecord, text)
export const parsePastClasses = (text: string): Result<PastClass[]> => parseJson(PastClasses, text)
