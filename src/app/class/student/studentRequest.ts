/** Sends a student's requests to the class, with timeouts that suit a classroom's Wi-Fi. */
import { NOT_STORED_STATUS } from '#shared/classroom/classCall'
import type { ClassCall, ClassReply } from '#shared/classroom/classroom'
import { askClass } from '../classTransport.ts'

/** A request that gets no reply within this time is retried. */
const REQUEST_TIMEOUT_MS = 8000
/** The retry needs a new connection, which with TLS takes 9 to 12 s on slow Wi-Fi. */
const RETRY_TIMEOUT_MS = 15_000

let hasTimedOut = false

/** Rejects if there is no reply. A server that is still starting returns a 5xx status, which counts as none. */
export async function request(call: ClassCall): Promise<ClassReply> {
  const reply = await askClass(call, hasTimedOut ? RETRY_TIMEOUT_MS : REQUEST_TIMEOUT_MS).catch((error: unknown) => {
    hasTimedOut = (error as Error).name === 'TimeoutError'
    throw error
  })
  hasTimedOut = false
  if (reply.status >= 500 && reply.status !== NOT_STORED_STATUS)
    throw new Error(`the class server responded with status ${reply.status}`)
  return reply
}

/** Why the class has refused a request. */
export interface Rejection {
  code: string
  message: string
}

export const rejectionOf = (reply: ClassReply | null): Rejection | null =>
  reply !== null && reply.status >= 300 ? (reply.body as Rejection | null) : null
