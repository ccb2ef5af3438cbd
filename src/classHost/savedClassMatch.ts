/** The part of a class's match that survives a restart of its host. It has no typed name. */
import * as v from 'valibot'
import { Draw, HandIn, Level, RankedName, RoundResults } from '#shared/classroom/classMatch'
import { Integer } from '#shared/parse'

/** The key that handed an entry in, or the name of a file that the teacher added. */
const Author = v.union([v.object({ key: v.string() }), v.object({ file: v.string() })])

const SavedEntry = v.object({
  entry: Integer,
  author: Author,
  ...HandIn.entries,
  problem: v.optional(v.nullable(v.string()))
})
export type SavedEntry = v.InferOutput<typeof SavedEntry>

export const SavedClassMatch = v.object({
  phase: v.picklist(['open', 'playing', 'replay', 'podium']),
  isShown: v.boolean(),
  level: Level,
  lastEntry: Integer,
  /** Oldest first. */
  entries: v.array(SavedEntry),
  /** Set in the phase `playing`. */
  draw: v.nullable(Draw),
  /** For each round with results, the students' places under the keys that handed in. */
  rounds: v.array(v.array(v.object({ ...RankedName.entries, key: v.string() }))),
  /** Those of the last of `rounds`. */
  results: v.nullable(RoundResults)
})
export type SavedClassMatch = v.InferOutput<typeof SavedClassMatch>
