/**
 * The requests and replies about a class's match. The host keeps the entries and the results, and the teacher's page
 * plays the match. An entry plays under a name that anyone may see, so no script learns a typed name.
 */
import * as v from 'valibot'
import { Finite, Integer, RequestId } from '../parse.ts'

/** The most characters of a name, a file's path or a trial's error that the host keeps. */
export const MAX_ENTRY_TEXT_LENGTH = 500
const ShortText = v.pipe(v.string(), v.maxLength(MAX_ENTRY_TEXT_LENGTH, 'is too long'))

/** Where it is left out, as in the stored match of 0.10.0, the level is 1. */
export const Level = v.optional(v.picklist([1, 2]), 1)

/** `label` says what was handed in, such as a preset's or a file's name. */
export const HandIn = v.object({
  label: ShortText,
  program: v.object({ toml: v.string(), script: v.nullable(v.string()) })
})
export type HandIn = v.InferOutput<typeof HandIn>

/** An entry's rank and score in one round, under the name with which it played. */
export const RankedName = v.object({ name: v.string(), rank: Integer, score: Finite })

/**
 * The results of a round. `shared` is a saved match without code, logs and error messages. Each of `parts` has these
 * for the entrant of that name, and goes only to its author and the teacher.
 */
export const RoundResults = v.object({
  shared: v.string(),
  parts: v.array(v.object({ name: v.string(), text: v.string() }))
})
export type RoundResults = v.InferOutput<typeof RoundResults>

export const MatchRequest = v.variant('kind', [
  v.object({ kind: v.literal('hand-in'), ...HandIn.entries }),
  // Replaces the teacher's entry of the same name.
  v.object({ kind: v.literal('add'), name: ShortText, ...HandIn.entries }),
  v.object({ kind: v.literal('list') }),
  v.object({ kind: v.literal('programs'), entries: v.array(Integer) }),
  v.object({
    kind: v.literal('tried'),
    level: Level,
    trials: v.array(v.object({ entry: Integer, problem: v.nullable(ShortText) }))
  }),
  // `firstSeed` tells this closing of the entries from an earlier one.
  v.object({ kind: v.literal('progress'), firstSeed: Integer, percent: Integer }),
  v.object({ kind: v.literal('publish'), firstSeed: Integer, ranking: v.array(RankedName), results: RoundResults }),
  v.object({ kind: v.literal('results') })
])
export type MatchRequest = v.InferOutput<typeof MatchRequest>

/** One of the `total` pieces of a `MatchRequest` in JSON, which can be longer than a class's message. */
export const MatchMessage = v.object({
  role: v.picklist(['teacher', 'student', 'projector']),
  /** The teacher's secret, a student's token or the projector's key. */
  credential: v.string(),
  match: v.object({ upload: RequestId, index: Integer, total: Integer, text: v.string() })
})
export type MatchMessage = v.InferOutput<typeof MatchMessage>

/** The entries of a round, by their numbers and the names under which they play, and its first seed. */
export const Draw = v.object({ firstSeed: Integer, field: v.array(v.object({ entry: Integer, name: v.string() })) })
export type Draw = v.InferOutput<typeof Draw>

/** The reply to `list`. A replacement has a new number. `problem` is unset until the entry has been tried. */
export const EntryList = v.object({
  entries: v.array(
    v.object({
      entry: Integer,
      student: v.nullable(v.string()),
      name: v.string(),
      label: v.string(),
      problem: v.optional(v.nullable(v.string()))
    })
  ),
  level: Level,
  /** Set while a round waits for its results. */
  draw: v.nullable(Draw),
  /** The number of rounds that have results. */
  rounds: Integer
})
export type EntryList = v.InferOutput<typeof EntryList>

/** The reply to `programs`. It leaves out an entry that has been replaced. */
export const EntryPrograms = v.array(v.object({ entry: Integer, program: HandIn.entries.program }))
export type EntryPrograms = v.InferOutput<typeof EntryPrograms>

/** The reply to `results`: the latest round, with the parts and the typed names that the reader may see. */
export const ReadableRound = v.object({
  ...RoundResults.entries,
  round: Integer,
  typedNames: v.array(v.tuple([v.string(), v.string()]))
})
export type ReadableRound = v.InferOutput<typeof ReadableRound>
