/** Reads the stored document of a class's match. */
import * as v from 'valibot'
import { Finite, parseJson } from '#shared/parse'
import type { Result } from '#core/result'
import { SavedClassMatch } from '../savedClassMatch.ts'
import { MATCH_VERSION } from './classRecord.ts'
import type { ClassRecord } from './classRecord.ts'

/** `startedAt` names the class, in case a crash has left the match of an earlier one. */
const MatchRecord = v.object({
  version: v.picklist([1, MATCH_VERSION]),
  startedAt: Finite,
  match: v.nullable(SavedClassMatch)
})
type MatchRecord = v.InferOutput<typeof MatchRecord>

export const parseMatchRecord = (text: string): Result<MatchRecord> => parseJson(MatchRecord, text)

/** Gives a class its stored match. */
export function withMatch(record: ClassRecord | null, stored: MatchRecord | null): ClassRecord | null {
  if (record === null || stored === null) return record
  return { ...record, match: stored.startedAt === record.startedAt ? stored.match : null }
}
