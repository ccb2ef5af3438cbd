/** Parses an HTTP request into a call to the class's host. */
import type { IncomingMessage } from 'node:http'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { MAX_MESSAGE_LENGTH, parseClassMessage } from '#shared/classroom/classCall'
import type { ClassQuery } from '#shared/classroom/classCall'
import type { ClassCall, ClassReply } from '#shared/classroom/classroom'
import { errorReply, malformed } from '#classHost/runtime/classMessages'
import { CLASS_PATH } from '../http/endpoints.ts'
import { readRequestBody } from '../http/requestBody.ts'

const BODY_TOO_LARGE = errorReply(
  413,
  'body-too-large',
  `The request is too large. A class message can have at most ${MAX_MESSAGE_LENGTH} characters.`
)

/** @returns the call, or the reply that refuses the request */
export async function readClassCall(request: IncomingMessage, path = CLASS_PATH): Promise<ClassCall | ClassReply> {
  if (request.method !== 'POST') return queryOf(request, path)
  const text = await readRequestBody(request, MAX_MESSAGE_LENGTH)
  if (text === null) return BODY_TOO_LARGE
  const message = parseClassMessage(text)
  return message.ok ? message.value : malformed(message.detail)
}

function queryOf({ headers, url }: IncomingMessage, path: string): ClassQuery {
  const query = new URLSearchParams(url!.split('?')[1])
  const credential = String(headers[CREDENTIAL_HEADER] ?? '')
  const since = Number(query.get('since') ?? 0)
  if (path !== CLASS_PATH)
    return { kind: 'history', after: Number(query.get('after') ?? 0), packed: query.has('packed'), key: credential }
  if (query.has('arrival')) return { kind: 'arrival', code: credential }
  if (query.has('own-results')) return { kind: 'own-results', token: credential }
  if (query.has('wall')) return { kind: 'projector', since, key: credential }
  return { kind: 'board', since, brief: query.has('brief') }
}
