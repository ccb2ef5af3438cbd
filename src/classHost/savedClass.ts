/**
 * The part of a class that survives a restart of its host: the room's group, and its latest lesson. Experiments are
 * not saved, because their network commands expire on their own. A field that a release did not write must be optional.
 */
import * as v from 'valibot'
import { AnsweredQuestionSchema, AskedQuestion } from '#shared/classroom/classQuestions'
import type { Hex } from '#shared/hex'
import { Integer } from '#shared/parse'
import { FormerKeys, MAX_FORMER_KEYS } from './formerKeys.ts'

const Name = v.nullable(v.string())
const Flag = v.optional(v.boolean())
const Keys = v.array(v.string())

/** An entry that has been merged into a place. `into` is the key that held the place until then. */
const MergedEntry = v.object({ keys: Keys, into: v.string(), name: Name, isNameLocked: Flag })
export type MergedEntry = v.InferOutput<typeof MergedEntry>

/** `Member` in roster.ts describes the fields. */
const PLACE_FIELDS = {
  isNameLocked: Flag,
  isRemoved: v.boolean(),
  isAbsent: Flag,
  hasAnswered: Flag,
  keys: v.optional(Keys),
  merged: v.optional(v.array(MergedEntry)),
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
  deniedBy: Keys
})

export const SavedClass = v.object({
  networkId: v.string(),
  members: v.array(SavedMember),
  formerKeys: v.optional(v.array(v.tuple([v.string(), Keys]))),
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
  const earlier = new FormerKeys(saved.formerKeys)
  return {
    ...saved,
    members: saved.members.map(([key, { name, isNameLocked, isRemoved, hasAnswered }]) => [
      key,
      { name, isNameLocked, isRemoved, hasAnswered, isAbsent: true }
    ]),
    formerKeys: saved.members.map(([holder, { keys = [holder] }]) => [
      holder,
      [...earlier.of(keys), ...keys].filter(key => key !== holder).slice(-MAX_FORMER_KEYS)
    ]),
    question: null,
    history: [],
    withdrawn: [],
    order: { ...saved.order, studioLocked: false },
    isOver: false
  }
}

/** Returns a group that is set aside without the student who has used these keys. */
export function withoutMember(group: SavedClass, keys: readonly Hex[]): SavedClass {
  const isOther = ([holder]: [Hex, unknown]): boolean => !keys.includes(holder)
  if (group.members.every(isOther)) return group
  // A request can hold the student's name under any key.
  return {
    ...group,
    members: group.members.filter(isOther),
    formerKeys: group.formerKeys?.filter(isOther),
    requests: []
  }
}
