/** Parses the untrusted JSON of class requests and builds the replies. */
import * as v from 'valibot'
import type { ClassReply } from '#shared/classroom/classroom'
import { parseJson } from '#shared/parse'

export const reply = (body: unknown): ClassReply => ({ status: 200, body })

export const errorReply = (status: number, code: string, message: string): ClassReply => ({
  status,
  body: { code, message }
})

export const INTERNAL_ERROR = errorReply(500, 'internal', 'The class failed with an internal error. Try again.')

export const malformed = (problem: string): ClassReply =>
  errorReply(400, 'malformed', `The message is malformed: ${problem}.`)

const JsonObject = v.pipe(
  v.unknown(),
  v.check(value => !Array.isArray(value), 'must not be a list'),
  v.looseObject({})
)

/** Reads just enough of a message to tell who sent it. */
export function parseJsonObject(text: string): Record<string, unknown> | null {
  const parsed = parseJson(JsonObject, text)
  return parsed.ok ? parsed.value : null
}
