/** The formats of a host's stored documents: its group with the latest lesson, that lesson's match, and the archive. */
import * as v from 'valibot'
import { OwnQuestion } from '#shared/classroom/classRequests'
import { PastClass } from '#shared/classroom/pastClass'
import { Finite, parseJson } from '#shared/parse'
import { memo } from '#core/memo'
import type { Result } from '#core/result'
import { SavedClass } from '../savedClass.ts'
import type { SavedClassMatch } from '../savedClassMatch.ts'

/** The versions that are written. CONTRIBUTING lists the earlier ones. */
const CLASS_VERSION = 3
const RESULTS_VERSION = 2
export const MATCH_VERSION = 2

const ClassRecord = v.pipe(
  v.object({
    version: v.picklist([1, 2, CLASS_VERSION]),
    startedAt: v.optional(Finite),
    taughtAt: Finite,
    class: SavedClass,
    prepared: v.optional(v.array(OwnQuestion))
  }),
  v.transform(({ version: _, startedAt, ...record }) => ({ startedAt: startedAt ?? record.taughtAt, ...record }))
)
/** A saved class, with the time of the last request from a teacher or a projector view, and the prepared questions. */
export type ClassRecord = v.InferOutput<typeof ClassRecord> & {
  /** It can take megabytes, so it has a document of its own. Null erases that of an earlier lesson. */
  match?: SavedClassMatch | null | undefined
}

const PastRecord = v.pipe(
  v.object({
    version: v.picklist([1, RESULTS_VERSION]),
    /** The past lessons, newest first. */
    classes: v.array(PastClass),
    /** The groups of the rooms that are set aside, for when one is reopened. */
    groups: v.optional(v.array(SavedClass), [])
  }),
  v.transform(({ classes, groups }) => ({ classes, groups }))
)
export type PastRecord = v.InferOutput<typeof PastRecord>

export const NO_PAST: PastRecord = { classes: [], groups: [] }

/** The results come first, because a new lesson may replace the old one only once its results are stored. */
const DOCUMENTS = ['results', 'class', 'match'] as const
export type ClassDocument = (typeof DOCUMENTS)[number]

/** Where a host keeps its classes. */
export interface ClassStorage {
  read(): ClassRecord | null
  readPast(): PastRecord
  /**
   * Resolves when the write has ended, and the next call must wait for that. It never rejects.
   * @param past the same object for as long as it is unchanged
   */
  write(record: ClassRecord, past: PastRecord): Promise<void>
  /** Set while the latest write has failed. It gives the cause and a remedy. */
  readonly failure?: string | undefined
}

const pastTextOf = memo((past: PastRecord) => JSON.stringify({ version: RESULTS_VERSION, ...past }))

/**
 * Returns a `ClassStorage.write` that writes only the documents that have changed, or whose last write has failed.
 * @param onWritten called after each attempt, with its error or with null
 */
export function createClassRecordWriter(
  write: (document: ClassDocument, text: string) => Promise<unknown>,
  onWritten: (error: Error | null) => void
): ClassStorage['write'] {
  // A host that has never had a past lesson or a match creates neither document.
  const stored = { results: '', class: '', match: '' }
  let newestMatch: { match: ClassRecord['match']; text: string } = { match: undefined, text: '' }
  return async ({ match, ...record }, past) => {
    if (match !== undefined && match !== newestMatch.match)
      newestMatch = { match, text: JSON.stringify({ version: MATCH_VERSION, startedAt: record.startedAt, match }) }
    const texts = {
      results: past === NO_PAST ? '' : pastTextOf(past),
      class: JSON.stringify({ version: CLASS_VERSION, ...record }),
      match: newestMatch.text
    }
    try {
      for (const name of DOCUMENTS.filter(each => texts[each] !== stored[each])) {
        await write(name, texts[name])
        stored[name] = texts[name]
      }
      onWritten(null)
    } catch (error) {
      onWritten(error as Error)
    }
  }
}

/** Returns the document of a room that has had no lesson yet, and has these questions prepared. */
export function firstRecordText(networkId: string, prepared: readonly OwnQuestion[]): string {
  const order = { studioLocked: false, namesHidden: false }
  const group: SavedClass = { networkId, members: [], question: null, hidden: [], order, isOver: true }
  return JSON.stringify({ version: CLASS_VERSION, taughtAt: 0, class: group, prepared })
}

export const parseClassRecord = (text: string): Result<ClassRecord> => parseJson(ClassRecord, text)
export const parsePastRecord = (text: string): Result<PastRecord> => parseJson(PastRecord, text)
