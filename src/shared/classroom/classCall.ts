/** Everything that a page can ask the host of a class. Each transport parses a request into a `ClassCall`, once. */
import * as v from 'valibot'
import type { Result } from '#core/result'
import { Finite, Integer, parse, parseJson } from '../parse.ts'
import { MatchMessage } from './classMatch.ts'
import { SignedGreeting, StudentMessage, TeacherMessage } from './classRequests.ts'

/** The most characters in a message. It is enough for a student's report of recent blocks, or for a few questions. */
export const MAX_MESSAGE_LENGTH = 16 * 1024

const call = <const Kind extends string, Fields extends v.ObjectEntries>(kind: Kind, fields: Fields) =>
  v.object({ kind: v.literal(kind), ...fields })

/** The calls that travel as the body of a POST request. */
const ClassMessage = v.variant('kind', [
  call('teacher', TeacherMessage.entries),
  call('greeting', SignedGreeting.entries),
  // An unknown field could be an input of the student's, which a reply would seem to acknowledge.
  v.strictObject({ kind: v.literal('student'), ...StudentMessage.entries }),
  call('match', MatchMessage.entries)
])
export type ClassMessage = v.InferOutput<typeof ClassMessage>

/** The calls that only read, and travel as GET requests. */
const ClassQuery = v.variant('kind', [
  // The board that anyone may read, with the names on the chain.
  call('board', { since: Finite, brief: v.optional(v.boolean()) }),
  // With the `key` from the teacher's screen, the reply has the typed names and the class's code.
  call('projector', { since: Finite, key: v.string() }),
  // The teacher's own questions need the projector's key, or a student's cookie.
  call('history', { after: Finite, packed: v.boolean(), key: v.optional(v.string()) }),
  // A page that has no node yet asks whether it would be admitted. `code` is empty, or has only the letters A to Z.
  call('arrival', { code: v.string() }),
  // `token` is empty outside a lesson, where only the cookie identifies a student.
  call('own-results', { token: v.string() })
])
export type ClassQuery = v.InferOutput<typeof ClassQuery>

const ClassCall = v.variant('kind', [ClassMessage, ClassQuery])
export type ClassCall = v.InferOutput<typeof ClassCall>
export type CallOf<Kind extends ClassCall['kind']> = Extract<ClassCall, { kind: Kind }>

/** A body needs no `kind`, because each kind of message has its own proof of who sent it. */
const KINDS_BY_PROOF = { teacher: 'teacher', signature: 'greeting', credential: 'match', token: 'student' } as const

export const isClassMessage = (each: ClassCall): each is ClassMessage =>
  Object.values<string>(KINDS_BY_PROOF).includes(each.kind)

export function parseClassMessage(text: string): Result<ClassMessage> {
  const body = parseJson(v.looseObject({}), text)
  if (!body.ok) return body
  const kind = Object.entries(KINDS_BY_PROOF).find(([proof]) => proof in body.value)?.[1] ?? 'student'
  return parse(ClassMessage, { ...body.value, kind })
}

/**
 * The reply to a call, with an HTTP status. If the status is below 300, the body is a `ClassUpdate` or a list of
 * `ClassFrame`. Otherwise the body holds an error code and a message.
 */
const ClassReply = v.object({ status: Integer, body: v.unknown() })
export type ClassReply = v.InferOutput<typeof ClassReply>

/** The status of a reply to a change that the host holds in memory, but has failed to store. */
export const NOT_STORED_STATUS = 507

/**
 * What the tab that hosts a class announces:
 * - `hosting`: it has started to answer requests.
 * - `open`: a lesson has opened.
 * - `next`: a new room will replace this one.
 */
const TabClassEvent = v.picklist(['hosting', 'open', 'next'])
export type TabClassEvent = v.InferOutput<typeof TabClassEvent>

/** A message on CLASS_CHANNEL. */
export const ClassChannelMessage = v.variant('say', [
  v.object({ say: v.literal('ask'), id: v.string(), call: ClassCall }),
  v.object({ say: v.literal('answer'), id: v.string(), reply: ClassReply }),
  v.object({ say: TabClassEvent })
])
export type ClassChannelMessage = v.InferOutput<typeof ClassChannelMessage>
