/**
 * The actions that students send while the room is split. The host's node is in neither half and sees none of them,
 * so the students' pages report them for the projector. Nothing here is verified, or reaches the chain.
 */
import * as v from 'valibot'
import type { MAX_CHANNEL_NAME_BYTES, MAX_POST_BYTES } from '#core/limits'
import { AppId } from '../apps/appSchemas.ts'
import { Integer } from '../parse.ts'

/** The most actions that one student's page reports. A student who taps without a pause sends about this many in a split. */
export const MAX_REPORTED_ACTIONS = 128
/** The most characters of JSON that those actions take, which is half of a message to the class. */
export const MAX_REPORTED_ACTIONS_LENGTH = 8192
/** The most actions that the projector shows for one half. It applies them all again after each change. */
export const MAX_HALF_ACTIONS = 1024
/** The most characters of JSON that those actions take. The projector may download them twice a second. */
export const MAX_HALF_ACTIONS_LENGTH = 128 * 1024

/** The chain's limit on a channel's name. The bridge imports only the core's types, which keep the two equal. */
const MAX_CHANNEL_LENGTH: typeof MAX_CHANNEL_NAME_BYTES = 64
/** The chain's limit on a message in a channel, kept equal in the same way. */
const MAX_TEXT_LENGTH: typeof MAX_POST_BYTES = 512

const ReportedAction = v.object({
  /** The application's own name for the channel. */
  channel: v.pipe(v.string(), v.maxLength(MAX_CHANNEL_LENGTH, 'is too long')),
  text: v.pipe(v.string(), v.maxLength(MAX_TEXT_LENGTH, 'is too long')),
  /** Set once the action is signed. */
  nonce: v.optional(Integer),
  /** Set once the action is final in the student's half: its block, and its position there. */
  final: v.optional(v.object({ height: Integer, position: Integer }))
})
export type ReportedAction = v.InferOutput<typeof ReportedAction>

/** One student's actions since the split, oldest first. */
export const ActionReport = v.object({
  launch: AppId,
  actions: v.pipe(
    v.array(ReportedAction),
    v.maxLength(MAX_REPORTED_ACTIONS, 'has too many actions'),
    v.check(actions => JSON.stringify(actions).length <= MAX_REPORTED_ACTIONS_LENGTH, 'is too long')
  )
})
export type ActionReport = v.InferOutput<typeof ActionReport>

/** The host adds the sender, which it knows from the student's session. */
const HalfAction = v.object({ ...ReportedAction.entries, sender: v.string() })
export type HalfAction = v.InferOutput<typeof HalfAction>

export const HalfActions = v.pipe(v.array(HalfAction), v.maxLength(MAX_HALF_ACTIONS, 'has too many actions'))

/** Returns the longest start of a list that has at most `maxCount` items and `maxLength` characters as JSON. */
export function leadingItems<T>(items: readonly T[], maxCount: number, maxLength: number): T[] {
  const taken: T[] = []
  // The opening bracket. A comma or the closing bracket follows each item.
  let length = 1
  for (const item of items.slice(0, maxCount)) {
    length += JSON.stringify(item).length + 1
    if (length > maxLength) break
    taken.push(item)
  }
  return taken
}
