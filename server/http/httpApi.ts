/**
 * The server's HTTP API. Errors have the form `{code, message}`, and `ENDPOINTS` describes the
 * routes for docs/API.md.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Registry } from 'prom-client'
import type { BlockCheck } from '../../src/bridge/audit'
import type { IceServer } from '../../src/bridge/iceServers'
import type { Candidate, Hex, ListName, MiningStatus, ReasonCode } from '../../src/bridge/views'
import { fromHex } from '../../src/core/encoding/bytes'
import { relayMultiaddr, requestedAddress } from './requestAddress'
import type { ClassService } from '../classroom/classService'
import type { ClassAccess } from './classAccess'
import { CORS_HEADERS } from './cors'
import { CLASS_PATH, ENDPOINTS, LIST_NAMES } from './endpoints'
import type { Handler } from './frontServer'
import type { ServerNode } from '../node/serverNode'
import { readRequestBody } from './requestBody'
import { send, sendError, sendJson } from './responses'
import { streamSpace, wantsEvents } from './spaceStream'

/**
 * `/healthz` returns 503 if the node's periodic timer (tick) has not fired for this long. The timer
 * fires several times per second, so a gap this long means that the node hangs.
 */
export const MAX_TICK_AGE_MS = 10_000

/**
 * The length of the cooldown after a block witness request, as a multiple of that request's
 * duration. The server rejects further witness requests during the cooldown, because verifying a
 * witness occupies the main thread.
 */
const WITNESS_COOLDOWN_FACTOR = 4
/** A witness request that finishes faster than this causes no cooldown. */
const MIN_COOLDOWN_WORK_MS = 10

/**
 * Response of `GET /api/mining/status`: why this node may or may not propose a block, and the
 * candidates of the current round.
 */
export interface MiningAnswer extends MiningStatus {
  reason: string
  reasonCode: ReasonCode
  candidates: Candidate[]
}

/** Response of `GET /api/bootstrap`: what a page needs to join this server's network. */
export interface Bootstrap {
  networkId: Hex
  genesis: Hex
  relays: string[]
  version: string
  /** The room's rules version. A page that does not support it must be reloaded. */
  rules: number
  /** The STUN and TURN servers for direct links. Omitted unless the operator names some. */
  iceServers?: IceServer[]
}

/** Response of `GET /api/witness/<height or hash>`. */
export interface WitnessAnswer {
  networkId: Hex
  check: BlockCheck
  /** An encoded `BlockWitness`. */
  witness: Hex
}

export interface HttpApiInit {
  /** Returns null until the node has started. */
  node: () => ServerNode | null
  metrics: Registry
  /** Returns the current Unix time in milliseconds. */
  now: () => number
  /** If omitted, the class endpoints are not served. */
  classroom?: ClassService
  /** Decides which requests reach the class. If omitted, all do. */
  classAccess?: ClassAccess
  /** Returns the STUN and TURN servers, with current credentials. If omitted, there are none. */
  iceServers?: () => IceServer[]
}

type Route = (context: {
  request: IncomingMessage
  response: ServerResponse
  node: ServerNode
  parameter: string
  limiter: WitnessRateLimiter
  init: HttpApiInit
}) => void | Promise<void>

/** Prevents a stream of witness requests from stalling the room. */
interface WitnessRateLimiter {
  /**
   * The `performance.now()` time from which the next request is accepted. Infinity while a request
   * is running.
   */
  freeAt: number
}

/** Creates the handler for /api/…, /metrics and /healthz. */
export function createHttpApi(init: HttpApiInit): Handler {
  const limiter: WitnessRateLimiter = { freeAt: 0 }
  return async (request, response, path) => {
    if (path === '/healthz') return health(init, request, response)
    if (path === '/metrics') {
      send(
        request,
        response,
        200,
        { 'content-type': init.metrics.contentType, 'cache-control': 'no-store' },
        await init.metrics.metrics()
      )
      return true
    }
    if (path !== '/api' && !path.startsWith('/api/')) return false
    const isClass = init.classroom !== undefined && (path === CLASS_PATH || path === `${CLASS_PATH}/past`)
    const route = request.method === 'POST' ? submitTransaction : ROUTES[path]
    const block = /^\/api\/blocks\/([^/]*)$/.exec(path)
    const proof = /^\/api\/proof\/([\w/]+)$/.exec(path)
    const witness = /^\/api\/witness\/([^/]*)$/.exec(path)
    const lookup = /^\/api\/transactions\/([^/]*)$/.exec(path)
    const node = init.node()
    if (!isClass && !route && !block && !proof && !witness && !lookup) {
      sendError(
        request,
        response,
        404,
        {
          code: 'no-such-endpoint',
          message: `Unknown endpoint. The API has ${API_PATHS.join(', ')}.`
        },
        CORS_HEADERS
      )
    } else if (node === null) {
      sendError(
        request,
        response,
        503,
        { code: 'starting', message: 'The node is still starting. Try again in a second.' },
        { ...CORS_HEADERS, 'retry-after': '1' }
      )
    } else if (isClass) {
      const refusal = await init.classAccess?.refusalOf(request)
      // The body of a refused request may be unread, so the connection cannot be reused.
      if (refusal) sendError(request, response, 403, refusal, { connection: 'close' })
      else await init.classroom!.answer(request, response, path, node)
    } else {
      await (route ?? (lookup ? transactionStatus : proof ? proofFile : witness ? blockWitness : blockDetail))({
        request,
        response,
        node,
        limiter,
        init,
        parameter: (block ?? proof ?? witness ?? lookup)?.[1] ?? ''
      })
    }
    return true
  }
}

const BAD_BLOCK_ID = {
  ok: false,
  code: 'bad-block-id',
  message: 'Invalid block id. Give a decimal height, a hash of 64 hex digits, or "final" for the latest final block.'
} as const

const API_PATHS = [...new Set(ENDPOINTS.map(({ path }) => path))].filter(path => path.startsWith('/api/'))

/** Creates a route that returns one page of a list. The `?after=` cursor selects the next page. */
const listRoute =
  (name: ListName): Route =>
  async ({ request, response, node }) => {
    const found = await node.list(name, new URLSearchParams(request.url!.split('?')[1]).get('after'))
    if (!found.ok) return sendError(request, response, 400, found, CORS_HEADERS)
    sendJson(request, response, 200, found.value, CORS_HEADERS)
  }

/**
 * Maximum body length: the largest transaction that peers accept, in hex digits, plus a line
 * ending.
 */
const MAX_TRANSACTION_DIGITS = 2 * 17 * 1024 + 2

/** `POST /api/transactions`: submits a signed, hex-encoded transaction. */
const submitTransaction: Route = async ({ request, response, node }) => {
  const text = await readRequestBody(request, MAX_TRANSACTION_DIGITS)
  if (text === null)
    return sendError(
      request,
      response,
      413,
      { code: 'body-too-large', message: 'The request body is larger than any valid transaction.' },
      { ...CORS_HEADERS, connection: 'close' }
    )
  const bytes = fromHex(text.trim())
  if (bytes === null || bytes.length === 0)
    return sendError(
      request,
      response,
      400,
      { code: 'bad-hex', message: 'The body must contain only a signed transaction, encoded as hex digits.' },
      CORS_HEADERS
    )
  const result = await node.handIn(bytes)
  if (!result.ok) return sendError(request, response, 400, result, CORS_HEADERS)
  sendJson(request, response, 202, result.value, CORS_HEADERS)
}

const ROUTES: Readonly<Record<string, Route>> = {
  ...Object.fromEntries(LIST_NAMES.map(name => [`/api/${name}`, listRoute(name)])),
  '/api/status': ({ request, response, node }) => sendJson(request, response, 200, node.status(), CORS_HEADERS),
  '/api/mining/status': ({ request, response, node }) =>
    sendJson(request, response, 200, miningStatus(node), CORS_HEADERS),
  '/api/space': async ({ request, response, node }) => {
    if (wantsEvents(request)) {
      if (streamSpace(response, node)) return
      return sendError(
        request,
        response,
        503,
        {
          code: 'too-many-listeners',
          message: 'Too many event streams are open. Send the request without text/event-stream.'
        },
        CORS_HEADERS
      )
    }
    const found = await node.space(null)
    if (!found.ok) return sendError(request, response, 404, found, CORS_HEADERS)
    sendJson(request, response, 200, found.value, CORS_HEADERS)
  },
  '/api/bootstrap': ({ request, response, node, init }) => bootstrap(request, response, node, init.iceServers?.() ?? [])
}

function miningStatus(node: ServerNode): MiningAnswer {
  const { reason, reasonCode } = node.status()
  return { ...node.mining(), reason, reasonCode, candidates: node.slices().round?.candidates ?? [] }
}

function bootstrap(
  request: IncomingMessage,
  response: ServerResponse,
  node: ServerNode,
  iceServers: IceServer[]
): void {
  const address = requestedAddress(request.headers)
  if (address === null) {
    return sendError(
      request,
      response,
      400,
      {
        code: 'bad-host',
        message: 'The Host header is not a valid host and port, so the relay address cannot be derived from it.'
      },
      CORS_HEADERS
    )
  }
  const { peerId, room, version } = node.status()
  const genesis = Buffer.from(node.genesisBytes).toString('hex')
  const answer: Bootstrap = {
    networkId: node.networkId,
    genesis,
    relays: [relayMultiaddr(address, peerId)],
    version,
    rules: room.rules,
    ...(iceServers.length > 0 && { iceServers })
  }
  sendJson(request, response, 200, answer, CORS_HEADERS)
}

const transactionStatus: Route = async ({ request, response, node, parameter }) => {
  const found = await node.transaction(parameter)
  if (found.ok) return sendJson(request, response, 200, found.value, CORS_HEADERS)
  sendError(request, response, found.code === 'bad-transaction-id' ? 400 : 404, found, CORS_HEADERS)
}

const blockDetail: Route = async ({ request, response, node, parameter }) => {
  const id = blockId(parameter, node.status().finalHeight)
  if (id === null) {
    return sendError(request, response, 400, BAD_BLOCK_ID, CORS_HEADERS)
  }
  const found = await node.block(id)
  if (!found.ok) return sendError(request, response, 404, found, CORS_HEADERS)
  sendJson(request, response, 200, found.value, CORS_HEADERS)
}

/**
 * `GET /api/proof/<subject>`: returns a proof file that links a value to validator signatures
 * (docs/LIGHT.md).
 */
const proofFile: Route = async ({ request, response, node, parameter }) => {
  // Use local data only, so that an anonymous request cannot put load on the room's peers, which
  // may be phones.
  const found = await node.prove(parameter, false)
  if (!found.ok) return sendError(request, response, found.code === 'bad-subject' ? 400 : 404, found, CORS_HEADERS)
  send(
    request,
    response,
    200,
    { ...CORS_HEADERS, 'content-type': 'application/json; charset=utf-8', 'cache-control': 'no-store' },
    found.value
  )
}

/**
 * `GET /api/witness/<height or hash>`: returns the result of verifying a block without its state,
 * and the witness with which the client can repeat that (docs/LIGHT.md).
 */
const blockWitness: Route = async ({ request, response, node, parameter, limiter }) => {
  // Here `final` means the parent of the newest final block. A block can be verified only once its
  // successor exists, because the successor holds the expected result.
  const id = blockId(parameter, Math.max(0, node.status().finalHeight - 1))
  if (id === null) return sendError(request, response, 400, BAD_BLOCK_ID, CORS_HEADERS)
  const startedAt = performance.now()
  if (startedAt < limiter.freeAt) {
    // Tell the client when to retry. If another request is still running, its duration is unknown,
    // so suggest one second.
    const seconds = limiter.freeAt === Infinity ? 1 : Math.ceil((limiter.freeAt - startedAt) / 1000)
    return sendError(
      request,
      response,
      429,
      {
        code: 'busy',
        message: `The server verifies one block at a time, so that the room is not slowed down. Try again in ${seconds} s.`
      },
      { ...CORS_HEADERS, 'retry-after': String(seconds) }
    )
  }
  limiter.freeAt = Infinity
  const found = await node.witness(id).finally(() => {
    const now = performance.now()
    limiter.freeAt = now - startedAt < MIN_COOLDOWN_WORK_MS ? 0 : now + WITNESS_COOLDOWN_FACTOR * (now - startedAt)
  })
  if (!found.ok) return sendError(request, response, 404, found, CORS_HEADERS)
  const { check, bytes } = found.value
  const answer: WitnessAnswer = { networkId: node.networkId, check, witness: Buffer.from(bytes).toString('hex') }
  sendJson(request, response, 200, answer, CORS_HEADERS)
}

/**
 * Parses a height, a hash or `final`, an alias that works however long the chain is.
 * @param newest the height to which `final` resolves
 * @returns null if the text is malformed
 */
function blockId(text: string, newest: number): number | string | null {
  if (text === 'final') return newest
  if (/^[0-9a-f]{64}$/i.test(text)) return text.toLowerCase()
  const height = Number(text)
  return /^\d{1,16}$/.test(text) && Number.isSafeInteger(height) ? height : null
}

/**
 * Responds with 200 if the node is running and ticking, otherwise with 503 and the reason. A paused
 * room also gets 200, because restarting the server would not bring its validators back.
 */
function health({ classroom, node, now }: HttpApiInit, request: IncomingMessage, response: ServerResponse): true {
  const currentNode = node()
  const age = currentNode ? now() - currentNode.lastTickAt : 0
  if (currentNode === null)
    sendError(request, response, 503, { code: 'starting', message: 'The node is still starting.' })
  else if (age > MAX_TICK_AGE_MS && classroom?.isSuspended !== true)
    sendError(request, response, 503, {
      code: 'stalled',
      message: `The node has not ticked for ${Math.round(age / 1000)} s. Restart the server.`
    })
  else {
    const { height, finalHeight, paused } = currentNode.status()
    sendJson(request, response, 200, { ok: true, height, finalHeight, paused: paused !== null })
  }
  return true
}
