/**
 * The part of a class that survives a restart of its host. Experiments are not saved, because their
 * network commands expire on their own. A field that a release did not write must be optional.
 */
import * as v from 'valibot'
import { AnsweredQuestionSchema, AskedQuestion } from '#shared/classroom/classQuestions'
import { Integer } from '#shared/parse'

const Name = v.nullable(v.string())

/** `Member` in roster.ts describes the fields. */
const PLACE_FIELDS = {
  isNameLocked: v.optional(v.boolean()),
  isRemoved: v.boolean(),
  option: v.nullable(Integer),
  optionKey: v.optional(v.string()),
  replacedAnswer: v.optional(v.tuple([v.string(), Integer])),
  keys: v.optional(v.array(v.string())),
  isSameDevice: v.optional(v.boolean())
}

/** Version 1 of class.json also kept the name with which a renamed student had joined. */
const FirstVersionPlace = v.pipe(
  v.object({ ...PLACE_FIELDS, chosen: Name, called: Name }),
  v.transform(({ called, chosen, ...place }) => ({ ...place, name: chosen ?? called }))
)

/** A public key with its place in the class. */
const SavedMember = v.pipe(
  v.tuple([v.string(), v.union([v.object({ ...PLACE_FIELDS, name: Name }), FirstVersionPlace])]),
  v.check(([key, { keys = [key] }]) => keys.includes(key), 'must list its own key in "keys"')
)

export const SavedClass = v.object({
  networkId: v.string(),
  members: v.array(SavedMember),
  isClosed: v.optional(v.boolean()),
  question: v.nullable(v.object({ ...AskedQuestion.entries, isRevealed: v.boolean(), correct: v.optional(Integer) })),
  history: v.optional(v.array(AnsweredQuestionSchema)),
  hidden: v.array(v.string()),
  order: v.object({ studioLocked: v.boolean(), namesHidden: v.boolean() }),
  isOver: v.boolean()
})
export type SavedClass = v.InferOutput<typeof SavedClass>
