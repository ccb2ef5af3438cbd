/** The server's HTTP API. It finds a request's endpoint in the route table and sends the reply. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Registry } from '@prometheus-io/client'
import type { IceServer } from '#shared/iceServers'
import type { AppCommandRoute } from '../apps/appCommandRoute.ts'
import type { HostedApps } from '../apps/hostedApps.ts'
import type { ClassService } from '../classroom/classService.ts'
import type { ServerBots } from '../classroom/simulated/bots.ts'
import type { ServerNode } from '../node/serverNode.ts'
import { readOpenApi } from '../packageFiles.ts'
import type { ApiError, ApiResponses } from '../http/apiTypes.ts'
import type { ClassAccess } from './classAccess.ts'
import { BodyPart } from '../http/compression.ts'
import { CORS_HEADERS } from '../http/cors.ts'
import { COMMON_ERRORS, ENDPOINTS, OTHER_CODES } from '../http/endpoints.ts'
import type { Endpoint } from '../http/endpoints.ts'
import { askToReconnect, wantsEvents } from '../http/eventStreams.ts'
import { createNodeRoutes } from './nodeRoutes.ts'
import { logServerError, sendError, sendJson, sendParts } from '../http/responses.ts'
import type { Handler } from '../http/site.ts'
import type { Reporter } from '../reporter.ts'

/**
 * `/healthz` returns 503 if the node's periodic timer (tick) has not fired for this long. The timer
 * fires several times per second, so a gap this long means that the node hangs.
 */
export const MAX_TICK_AGE_MS = 10_000

export interface HttpApiInit {
  /** Returns null until the node has started. */
  node: () => ServerNode | null
  metrics: Registry
  /** Returns the current Unix time in milliseconds. */
  now: () => number
  report: Reporter
  /** If omitted, the class endpoints are not served. */
  classroom?: ClassService
  /** Decides which requests reach the class. If omitted, all do. */
  classAccess?: ClassAccess
  /** If omitted, the room has only the example applications. */
  apps?: HostedApps
  appCommands?: AppCommandRoute
  /** Returns the STUN and TURN servers, with current credentials. If omitted, there are none. */
  iceServers?: () => IceServer[]
  /** If omitted or null, the server runs no bots. */
  bots?: () => ServerBots | null
  /** Returns why the relay would refuse another socket, or null. */
  socketRefusal?: () => ApiError | null
  /** Returns why the room must not grow, or null. Its node is suspended for that time. */
  frozenBy?: () => ApiError | null
}

const API_PATHS = [...new Set(ENDPOINTS.map(({ path }) => path))].filter(path => path.startsWith('/api/'))
const NO_SUCH_ENDPOINT = { code: 'no-such-endpoint', message: `Unknown endpoint. The API has ${API_PATHS.join(', ')}.` }
const STARTING = { code: 'starting', message: 'The node is still starting. Try again in a second.' }
const RETRY_SOON = { 'retry-after': '1' }
/** The requests that a frozen room refuses. Those of its class are small, and the teacher needs them for the results. */
const GROWING: readonly Endpoint['id'][] = ['submitTransaction', 'addPracticeNodes', 'sendAppCommand']

/** Creates the handler for /api/…, /metrics and /healthz. */
export function createHttpApi(init: HttpApiInit): Handler {
  const { apps, bots = () => null, iceServers = () => [], socketRefusal = () => null } = init
  const routes = createNodeRoutes(iceServers, bots, apps, socketRefusal)

  async function answer(
    request: IncomingMessage,
    response: ServerResponse,
    endpoint: Endpoint,
    parameter: string
  ): Promise<void> {
    const { id } = endpoint
    if (id === 'getHealth') return health(init, request, response)
    if (id === 'getMetrics') {
      const headers = { 'content-type': init.metrics.contentType }
      return sendParts(request, response, 200, [new BodyPart(await init.metrics.metrics())], headers)
    }
    if (id === 'getOpenApi') return sendJson(request, response, 200, await readOpenApi(), CORS_HEADERS)
    const frozenBy = GROWING.includes(id) ? init.frozenBy?.() : null
    if (frozenBy) return sendError(request, response, 507, frozenBy, CORS_HEADERS)
    const node = init.node()
    const isEventSource = wantsEvents(request) && endpoint.produces?.includes('text/event-stream') === true
    if (node === null && isEventSource) return askToReconnect(response, CORS_HEADERS)
    if (node === null) return sendError(request, response, 503, STARTING, { ...CORS_HEADERS, ...RETRY_SOON })
    if (id === 'getClass' || id === 'getClassHistory' || id === 'sendClassMessage' || id === 'sendAppCommand') {
      if (init.classroom === undefined) return sendError(request, response, 404, NO_SUCH_ENDPOINT, CORS_HEADERS)
      const refusal = await init.classAccess?.refusalOf(request)
      // The body of a refused request may be unread, so the connection cannot be reused.
      if (refusal) return sendError(request, response, 403, refusal, { connection: 'close' })
      if (id !== 'sendAppCommand') return init.classroom.answer(request, response, endpoint.path, node)
      if (init.appCommands === undefined) return sendError(request, response, 404, NO_SUCH_ENDPOINT)
      const result = await init.appCommands(request, node)
      if (result.ok) return sendJson(request, response, 200, result.value)
      return sendError(request, response, errorStatus(endpoint, result.code), result, { connection: 'close' })
    }
    const query = new URLSearchParams(request.url!.split('?')[1])
    const reply = await routes[id]({ request, response, node, parameter, query })
    if (reply === null) return
    if (reply.ok) return sendJson(request, response, endpoint.status ?? 200, reply.value, CORS_HEADERS)
    if (isEventSource && COMMON_ERRORS[503]!.includes(reply.code)) return askToReconnect(response, CORS_HEADERS)
    const status = reply.status ?? errorStatus(endpoint, reply.code)
    if (status === 500) logServerError(request, `${reply.code}: ${reply.message}`, init.report)
    const retry = status === 429 && RETRY_SOON
    sendError(request, response, status, reply, { ...CORS_HEADERS, ...retry, ...reply.headers })
  }

  return async (request, response, path) => {
    const found = findEndpoint(request.method === 'POST' ? 'POST' : 'GET', path)
    if (found !== null) await answer(request, response, found.endpoint, found.parameter)
    else if (path === '/api' || path.startsWith('/api/'))
      sendError(request, response, 404, NO_SUCH_ENDPOINT, CORS_HEADERS)
    else return false
    return true
  }
}

/** A fixed path takes precedence over one with a parameter. */
function findEndpoint(method: Endpoint['method'], path: string): { endpoint: Endpoint; parameter: string } | null {
  let found = null
  for (const endpoint of ENDPOINTS) {
    if (endpoint.method !== method) continue
    const at = endpoint.path.indexOf('<')
    if (at < 0 && endpoint.path === path) return { endpoint, parameter: '' }
    if (at < 0 || !path.startsWith(endpoint.path.slice(0, at))) continue
    const parameter = path.slice(at)
    // Only a proof's subject has several segments.
    if (endpoint.id === 'getProof' || !parameter.includes('/')) found = { endpoint, parameter }
  }
  return found
}

function errorStatus({ errors = {} }: Endpoint, code: string): number {
  const statuses = [...Object.entries(COMMON_ERRORS), ...Object.entries(errors)]
  const statusOf = (wanted: string) => statuses.find(([, codes]) => codes.includes(wanted))?.[0]
  return Number(statusOf(code) ?? statusOf(OTHER_CODES) ?? 500)
}

/**
 * Responds with 200 if the node is running and ticking, otherwise with 503 and the reason. A paused
 * room also gets 200, because restarting the server would not bring its validators back.
 */
function health(init: HttpApiInit, request: IncomingMessage, response: ServerResponse): void {
  const { classroom, node, now } = init
  const isFrozen = Boolean(init.frozenBy?.())
  const currentNode = node()
  const age = currentNode ? now() - currentNode.lastTickAt : 0
  if (currentNode === null)
    sendError(request, response, 503, { code: 'starting', message: 'The node is still starting.' })
  else if (age > MAX_TICK_AGE_MS && classroom?.isSuspended !== true && !isFrozen)
    sendError(request, response, 503, {
      code: 'stalled',
      message: `The node has not ticked for ${Math.round(age / 1000)} s. Restart the server.`
    })
  else {
    const { height, finalHeight, paused, storage } = currentNode.status()
    const body: ApiResponses['getHealth'] = {
      ok: true,
      height,
      finalHeight,
      paused: paused !== null,
      storage: isFrozen ? 'full' : (storage?.state ?? 'ok')
    }
    sendJson(request, response, 200, body, CORS_HEADERS)
  }
}
