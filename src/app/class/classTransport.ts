/**
 * Sends the page's classroom requests to the host of the class. If the page came from a server,
 * requests go to that server over HTTP. Otherwise they go to the browser tab that founded the room.
 */
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { PAGE_URL_HEADER } from '#shared/classroom/classAddress'
import { ClassChannelMessage, isClassMessage, NOT_STORED_STATUS } from '#shared/classroom/classCall'
import type { ClassQuery, TabClassEvent } from '#shared/classroom/classCall'
import { ClassFrames, ClassRefusal, ClassUpdateSchema } from '#shared/classroom/classReplies'
import { CLASS_CHANNEL } from '#shared/classroom/classroom'
import type { ClassCall, ClassReply } from '#shared/classroom/classroom'
import { parse } from '#shared/parse'
import { isTemporaryStatus } from '#shared/serverUrl'
import { declaredServer } from '../session/declaredServer.ts'
import { newRequestId } from '../session/repeatRequest.ts'
import { noteResponse } from '../session/thisRoom.svelte.ts'

/** The reply used when the host has no class API. */
const NOT_FOUND: ClassReply = { status: 404, body: null }

/** Shows the server that a request comes from its own page, since no other origin may send it. */
const SAME_ORIGIN_PROOF = { 'x-requested-with': 'quorumble' }

/**
 * Whether the page has a server, or null if not yet known. This holds for as long as the page is
 * open.
 */
let hasServer: boolean | null = null

/**
 * Records whether the page has a server, as soon as this tab's node knows. This module then needs
 * no HTTP request to find out.
 */
export function setHasServer(has: boolean): void {
  hasServer = has
}

let resolveServerAbsent = (): void => undefined
/**
 * Resolves once the page is known to have no server. A teacher's class must then be hosted by
 * another server or by a tab of this browser.
 */
export const serverAbsent = new Promise<void>(resolve => (resolveServerAbsent = resolve))

/**
 * Sends a request to the class. The promise rejects if no well-formed reply arrives in time.
 * @returns the reply; status 404 means that the host has no class API
 */
export async function askClass(call: ClassCall, timeoutMs: number): Promise<ClassReply> {
  const { body, status } = await requestFromHost(call, timeoutMs)
  if (status === 404) return NOT_FOUND
  const schema = status >= 300 ? ClassRefusal : call.kind === 'history' ? ClassFrames : ClassUpdateSchema
  const parsed = parse<unknown>(schema, body)
  if (!parsed.ok) throw new Error(`the reply of the class is malformed: ${parsed.detail}`)
  return { status, body: parsed.value }
}

async function requestFromHost(call: ClassCall, timeoutMs: number): Promise<ClassReply> {
  const { kind } = declaredServer()
  // A default room's class is not available to this page, because it belongs to another origin.
  if (kind !== 'unknown') hasServer = kind === 'own'
  if (hasServer !== false) {
    const reply = await requestOverHttp(call, timeoutMs, kind === 'own')
    if (hasServer === true || reply.status !== 404) {
      hasServer = true
      return reply
    }
  }
  resolveServerAbsent()
  const reply = await requestOverChannel(call, timeoutMs)
  hasServer = false
  return reply
}

/** A secret travels in a header, which a proxy does not log. */
function routeOf(query: ClassQuery): { path: string; credential?: string } {
  switch (query.kind) {
    case 'board':
      return { path: `api/class?${query.brief ? 'brief&' : ''}since=${query.since}` }
    case 'projector':
      return { path: `api/class?wall&since=${query.since}`, credential: query.key }
    case 'history':
      return { path: `api/class/past?${query.packed ? 'packed&' : ''}after=${query.after}`, credential: query.key }
    case 'arrival':
      return { path: 'api/class?arrival', credential: query.code }
    case 'own-results':
      return { path: 'api/class?own-results', credential: query.token }
  }
}

/** Whether the page sends this by itself. The refusal of anything else is shown where the user has asked for it. */
const isRoutine = (call: ClassCall): boolean =>
  call.kind === 'teacher' ? call.do === undefined : ['arrival', 'board', 'projector'].includes(call.kind)

async function requestOverHttp(call: ClassCall, timeoutMs: number, isServed: boolean): Promise<ClassReply> {
  const { origin, pathname } = new URL('.', document.baseURI)
  const { credential, path } = isClassMessage(call) ? { path: 'api/class', credential: '' } : routeOf(call)
  const headers = { [PAGE_URL_HEADER]: `${origin}${pathname}`, ...(credential && { [CREDENTIAL_HEADER]: credential }) }
  const init = isClassMessage(call)
    ? { method: 'POST', body: JSON.stringify(call), headers: { ...headers, ...SAME_ORIGIN_PROOF } }
    : { headers }
  const response = await fetch(new URL(path, document.baseURI), { ...init, signal: AbortSignal.timeout(timeoutMs) })
  if (isServed && isRoutine(call)) await noteResponse(response)
  // A static host responds to an unknown path with a 404 or with a fallback page, and neither is
  // JSON.
  const isJson = response.headers.get('content-type')?.startsWith('application/json') === true
  // A server that is starting answers 503, and some proxies report their own errors as JSON.
  const isFromClass = response.status <= 500 || response.status === NOT_STORED_STATUS
  if (isJson && isFromClass) return { status: response.status, body: await response.json() }
  // A reverse proxy sends its own error page when the server behind it is down. Some use 404.
  if (isServed || response.status >= 500 || isTemporaryStatus(response.status))
    throw new Error(`the class server responded with status ${response.status}`)
  return NOT_FOUND
}

function requestOverChannel(call: ClassCall, timeoutMs: number): Promise<ClassReply> {
  const id = newRequestId()
  const channel = new BroadcastChannel(CLASS_CHANNEL)
  return new Promise<ClassReply>((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('no tab replied to the class request in time')), timeoutMs)
    channel.onmessage = ({ data }: MessageEvent<unknown>) => {
      const message = parse(ClassChannelMessage, data)
      if (!message.ok || message.value.say !== 'answer' || message.value.id !== id) return
      clearTimeout(timer)
      resolve(message.value.reply)
    }
    // A call may hold a component's state, which is a proxy and cannot be cloned.
    const copy = JSON.parse(JSON.stringify(call)) as ClassCall
    channel.postMessage({ say: 'ask', id, call: copy } satisfies ClassChannelMessage)
  }).finally(() => channel.close())
}

/**
 * Calls `listener` with each announcement of the tab that hosts a browser-only class.
 * @returns a function that stops listening
 */
export function onTabClassEvent(listener: (event: TabClassEvent) => void): () => void {
  let channel: BroadcastChannel
  try {
    channel = new BroadcastChannel(CLASS_CHANNEL)
  } catch {
    // Firefox throws here when cookies are blocked. A class on a server works without a channel.
    return () => undefined
  }
  channel.onmessage = ({ data }: MessageEvent<unknown>) => {
    const message = parse(ClassChannelMessage, data)
    if (message.ok && message.value.say !== 'ask' && message.value.say !== 'answer') listener(message.value.say)
  }
  return () => channel.close()
}
