/** Builds the replies to a class's calls. */
import { NOT_STORED_STATUS } from '#shared/classroom/classCall'
import type { ClassReply } from '#shared/classroom/classroom'

export const reply = (body: unknown): ClassReply => ({ status: 200, body })

export const errorReply = (status: number, code: string, message: string): ClassReply => ({
  status,
  body: { code, message }
})

export const INTERNAL_ERROR = errorReply(500, 'internal', 'The class failed with an internal error. Try again.')

export const malformed = (problem: string): ClassReply =>
  errorReply(400, 'malformed', `The message is malformed: ${problem}.`)

export const NO_CLASS = errorReply(409, 'no-class', 'No class is open in this room at the moment.')

export const NOT_TEACHER = errorReply(
  403,
  'not-teacher',
  'This is not the teacher’s address. To get it, run the server’s command with --teacher-url added.'
)

/** @param failure has a clause as its detail */
export const refusalReply = (status: number, { code, detail }: { code: string; detail: string }): ClassReply =>
  errorReply(status, code, `${detail[0]!.toUpperCase()}${detail.slice(1)}.`)

export const notStored = (message: string): ClassReply => errorReply(NOT_STORED_STATUS, 'not-stored', message)
