/** Parses the requests about rooms, and sends their answers. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import * as v from 'valibot'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { parseJson, RequestId } from '#shared/parse'
import { BLOCK_INTERVALS_MS, ROOM_FAMILIES } from '#shared/rooms/roomSettings'
import { checkDisplayName } from '#core/text/displayName'
import { isNoSpace } from '#platform/server/diskSpace'
import { CORS_HEADERS } from '../../http/cors.ts'
import { clientNetwork } from '../../http/requestAddress.ts'
import { readRequestBody } from '../../http/requestBody.ts'
import { sendError, sendJson } from '../../http/responses.ts'
import type { Reporter } from '../../reporter.ts'
import { StartError } from '../../startError.ts'
import { done, notHere, refusal } from '../refusal.ts'
import type { Outcome, Refusal } from '../refusal.ts'

/** The largest request, which has a title and a passphrase. */
const MAX_BODY_BYTES = 8192
/** The shortest request id, so that no other visitor can guess it and get the same room. */
const MIN_REQUEST_ID_LENGTH = 8

/** With this header, a proxy says that it will try another server if this one answers with status 421. */
const NEXT_SERVER_HEADER = 'x-quorumble-next-server'

export const NOT_OPERATOR = notHere(
  403,
  'not-operator',
  'This is not the operator’s link of this server. The command quorumble --operator-url prints it.'
)
const CROSS_ORIGIN = refusal(403, 'cross-origin', 'Only this server’s own page can manage its rooms. Reload the page.')
const TOO_LARGE = refusal(413, 'body-too-large', `The request is larger than ${MAX_BODY_BYTES} bytes.`)

export const Settings = v.object({
  title: v.string(),
  family: v.exactOptional(v.picklist(ROOM_FAMILIES)),
  blockIntervalMs: v.exactOptional(v.picklist(BLOCK_INTERVALS_MS)),
  isAnchored: v.exactOptional(v.boolean())
})
export const OrderId = v.pipe(RequestId, v.minLength(MIN_REQUEST_ID_LENGTH, 'is too short to be unguessable'))

/** Who has sent a request. */
export interface Caller {
  /** Empty if the request has none. */
  credential: string
  network: string
}

/** Returns a title or a label as it is stored, by the rules for a typed name. */
export function checkTitle(typed: string, noun: 'title' | 'label' = 'title'): Outcome<string> {
  const checked = checkDisplayName(typed)
  if (checked.ok) return done(checked.value)
  const problem = checked.detail.replaceAll(/\bname\b/g, noun)
  return refusal(400, 'bad-title', `${problem.charAt(0).toUpperCase()}${problem.slice(1)}.`)
}

export const hasNextServer = ({ headers }: IncomingMessage): boolean => NEXT_SERVER_HEADER in headers

export const statusOf = (request: IncomingMessage, { mayBeElsewhere, status }: Refusal): number =>
  mayBeElsewhere && hasNextServer(request) ? 421 : status

export function sendRefusal(request: IncomingMessage, response: ServerResponse, refused: Refusal): void {
  const isTemporary = refused.status === 429 || refused.status === 503
  const headers = { ...CORS_HEADERS, ...(isTemporary && { 'retry-after': '5' }) }
  sendError(request, response, statusOf(request, refused), refused, headers)
}

/** Answers a POST whose body has this schema. */
export async function answerCall<Call>(
  { request, response, report }: { request: IncomingMessage; response: ServerResponse; report: Reporter },
  schema: v.GenericSchema<unknown, Call>,
  execute: (call: Call, caller: Caller) => Promise<Outcome<unknown>>
): Promise<void> {
  const { headers } = request
  // A page of another origin can send neither header, because its preflight request is refused.
  const isOwnPage = headers.origin === undefined || 'x-requested-with' in headers || CREDENTIAL_HEADER in headers
  if (!isOwnPage) return sendRefusal(request, response, CROSS_ORIGIN)
  const text = await readRequestBody(request, MAX_BODY_BYTES)
  if (text === null) return sendError(request, response, TOO_LARGE.status, TOO_LARGE, { connection: 'close' })
  const call = parseJson(schema, text)
  if (!call.ok)
    return sendRefusal(request, response, refusal(400, 'malformed', `The request is malformed: ${call.detail}.`))
  const caller = { credential: String(headers[CREDENTIAL_HEADER] ?? ''), network: clientNetwork(request) }
  const outcome = await execute(call.value, caller).catch((error: unknown) => notStored(error, report))
  if (outcome.ok) sendJson(request, response, 200, outcome.value ?? null)
  else sendRefusal(request, response, outcome)
}

/** Turns the failure of a file or a database into a refusal. Its own message names the server's folders, so it goes to the log. */
export function notStored(error: unknown, report: Reporter): Refusal {
  if (!(error instanceof StartError) && typeof (error as NodeJS.ErrnoException).code !== 'string') throw error
  report.warn((error as Error).message)
  const cause = isNoSpace(error) ? 'its disk is full' : 'one of its files cannot be used'
  return refusal(
    507,
    'not-saved',
    `The server could not do this, because ${cause}. Its operator finds the details in its log.`
  )
}
