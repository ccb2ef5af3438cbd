/**
 * The part of a class that survives a restart of its host: the room's group, and its latest lesson. Experiments are
 * not saved, because their network commands expire on their own. A field that a release did not write must be optional.
 */
import * as v from 'valibot'
import { AnsweredQuestionSchema, AskedQuestion } from '#shared/classroom/classQuestions'
import type { Hex } from '#shared/hex'
import { Integer } from '#shared/parse'

/** The most keys from earlier lessons that keep their right to one place. Safari can need a new key every week. */
export const MAX_FORMER_KEYS = 64

const Name = v.nullable(v.string())
const Flag = v.optional(v.boolean())

/** `Member` in roster.ts describes the fields. */
const PLACE_FIELDS = {
  isNameLocked: Flag,
  isRemoved: v.boolean(),
  isAbsent: Flag,
  hasAnswered: Flag,
  keys: v.optional(v.array(v.string())),
  isSameDevice: Flag,
  /** Before version 3, a place also held its answer to the open question. The oldest files have it nowhere else. */
  option: v.nullish(Integer)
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

const SavedRequest = v.object({
  publicKey: v.string(),
  name: v.string(),
  state: v.picklist(['offered', 'waiting', 'refused']),
  deniedBy: v.array(v.string())
})

export const SavedClass = v.object({
  networkId: v.string(),
  members: v.array(SavedMember),
  /** Each key from an earlier lesson, with the key that held its place when this lesson began. Oldest first. */
  formerKeys: v.optional(v.array(v.tuple([v.string(), v.string()]))),
  requests: v.optional(v.array(SavedRequest)),
  invitation: v.optional(v.object({ code: v.string(), secret: v.string() })),
  isClosed: Flag,
  question: v.nullable(v.object({ ...AskedQuestion.entries, isRevealed: v.boolean(), correct: v.optional(Integer) })),
  history: v.optional(v.array(AnsweredQuestionSchema)),
  /** The ids of the questions in `history` that count for nobody. */
  withdrawn: v.optional(v.array(v.number())),
  hidden: v.array(v.string()),
  order: v.object({ studioLocked: v.boolean(), namesHidden: v.boolean() }),
  isOver: v.boolean()
})
export type SavedClass = v.InferOutput<typeof SavedClass>

/** Returns the group as it is before its next lesson: everyone is absent, and nothing has been asked. */
export function beforeNextLesson(saved: SavedClass): SavedClass {
  return {
    ...saved,
    members: saved.members.map(([key, { name, isNameLocked, isRemoved, hasAnswered }]) => [
      key,
      { name, isNameLocked, isRemoved, hasAnswered, isAbsent: true }
    ]),
    formerKeys: saved.members.flatMap(([holder, { keys = [holder] }]) =>
      formerKeysOf(holder, keys, saved).map((key): [Hex, Hex] => [key, holder])
    ),
    question: null,
    history: [],
    withdrawn: [],
    order: { ...saved.order, studioLocked: false },
    isOver: false
  }
}

function formerKeysOf(holder: Hex, lessonKeys: readonly Hex[], { formerKeys = [] }: SavedClass): Hex[] {
  const earlier = formerKeys.flatMap(([key, place]) => (lessonKeys.includes(place) ? key : []))
  return [...earlier, ...lessonKeys].filter(key => key !== holder).slice(-MAX_FORMER_KEYS)
}

/** Returns a saved group without the student who holds this key. It must be between two lessons. */
export const withoutMember = (saved: SavedClass, holder: Hex): SavedClass => ({
  ...saved,
  members: saved.members.filter(([key]) => key !== holder),
  formerKeys: saved.formerKeys?.filter(([, place]) => place !== holder),
  requests: saved.requests?.filter(({ publicKey }) => publicKey !== holder)
})
