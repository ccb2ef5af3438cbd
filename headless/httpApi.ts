/**
 * The server's HTTP API. Errors have the form `{code, message}`, and `ENDPOINTS` describes the
 * routes for docs/API.md.
 */
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http'
import type { Registry } from 'prom-client'
import type { BlockCheck } from '../src/bridge/audit'
import type { Candidate, Hex, ListName, MiningStatus, ReasonCode } from '../src/bridge/views'
import { fromHex } from '../src/core/bytes'
import { relayMultiaddr, requestedAddress } from './address'
import type { ClassService } from './classService'
import { CLASS_PATH, ENDPOINTS, LISTS } from './endpoints'
import type { Handler } from './frontServer'
import type { HeadlessNode } from './node'
import { requestBody } from './requestBody'
import { send, sendError, sendJson } from './responses'
import { streamSpace, wantsEvents } from './spaceStream'

/**
 * `/healthz` returns 503 if the node has not ticked for this long. The node ticks several times per
 * second, so such a gap means that it hangs, not that the machine is busy.
 */
export const MAX_TICK_AGE_MS = 10_000

/**
 * Verifying a block from its witness blocks the main thread for a time that grows with its
 * signatures. Further witness requests are then rejected for this multiple of that time.
 */
const WITNESS_PAUSE = 4
/** A witness request that finishes faster than this causes no cooldown. */
const BRIEF_MS = 10

/** Allows any origin to read the API, which exposes only data that is public on the network. */
const OPEN: OutgoingHttpHeaders = { 'access-control-allow-origin': '*' }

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
  node: () => HeadlessNode | null
  metrics: Registry
  /** Returns the current Unix time in milliseconds. */
  now: () => number
  /** If omitted, the class endpoints are not served. */
  classroom?: ClassService
}

type Route = (context: { request: IncomingMessage; response: ServerResponse; node: HeadlessNode; parameter: string; desk: WitnessDesk }) => void | Promise<void>

/** Prevents a stream of witness requests from stalling the room. */
interface WitnessDesk {
  /**
   * The `performance.now()` time from which the next request is accepted. Infinity while a request
   * is running.
   */
  freeAt: number
}

/** Creates the handler for /api/…, /metrics and /healthz. */
export function createHttpApi(init: HttpApiInit): Handler {
  const desk: WitnessDesk = { freeAt: 0 }
  return async (request, response, path) => {
    if (path === '/healthz') return health(init, request, response)
    if (path === '/metrics') {
      send(request, response, 200, { 'content-type': init.metrics.contentType, 'cache-control': 'no-store' }, await init.metrics.metrics())
      return true
    }
    if (path !== '/api' && !path.startsWith('/api/')) return false
    const isClass = init.classroom !== undefined && (path === CLASS_PATH || path === `${CLASS_PATH}/past`)
    const route = request.method === 'POST' ? handIn : ROUTES[path]
    const block = /^\/api\/blocks\/([^/]*)$/.exec(path)
    const proof = /^\/api\/proof\/([\w/]+)$/.exec(path)
    const witness = /^\/api\/witness\/([^/]*)$/.exec(path)
    const node = init.node()
    if (!isClass && !route && !block && !proof && !witness) {
      sendError(
        request,
        response,
        404,
        {
          code: 'no-such-endpoint',
          message: `Unknown endpoint. The API has ${API_PATHS.join(', ')}.`
        },
        OPEN
      )
    } else if (node === null) {
      sendError(request, response, 503, { code: 'starting', message: 'The node is still starting. Try again in a second.' }, { ...OPEN, 'retry-after': '1' })
    } else if (isClass) await init.classroom!.answer(request, response, path, node)
    else {
      await (route ?? (proof ? proofFile : witness ? blockWitness : blockDetail))({
        request,
        response,
        node,
        desk,
        parameter: (block ?? proof ?? witness)?.[1] ?? ''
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
const listOf =
  (name: ListName): Route =>
  async ({ request, response, node }) => {
    const found = await node.list(name, new URLSearchParams(request.url!.split('?')[1]).get('after'))
    if (!found.ok) return sendError(request, response, 400, found, OPEN)
    sendJson(request, response, 200, found.value, OPEN)
  }

/**
 * Maximum body length: the largest transaction that peers accept, in hex digits, plus a line
 * ending.
 */
const MAX_TRANSACTION_DIGITS = 2 * 17 * 1024 + 2

/** `POST /api/transactions`: submits a signed, hex-encoded transaction. */
const handIn: Route = async ({ request, response, node }) => {
  const text = await requestBody(request, MAX_TRANSACTION_DIGITS)
  if (text === null)
    return sendError(request, response, 413, { code: 'body-too-large', message: 'The request body is larger than any valid transaction.' }, { ...OPEN, connection: 'close' })
  const bytes = fromHex(text.trim())
  if (bytes === null || bytes.length === 0)
    return sendError(request, response, 400, { code: 'bad-hex', message: 'The body must contain only a signed transaction, encoded as hex digits.' }, OPEN)
  const taken = await node.handIn(bytes)
  if (!taken.ok) return sendError(request, response, 400, taken, OPEN)
  sendJson(request, response, 202, taken.value, OPEN)
}

const ROUTES: Readonly<Record<string, Route>> = {
  ...Object.fromEntries(LISTS.map(name => [`/api/${name}`, listOf(name)])),
  '/api/status': ({ request, response, node }) => sendJson(request, response, 200, node.status(), OPEN),
  '/api/mining/status': ({ request, response, node }) => sendJson(request, response, 200, miningStatus(node), OPEN),
  '/api/space': async ({ request, response, node }) => {
    if (wantsEvents(request)) {
      if (streamSpace(response, node)) return
      return sendError(
        request,
        response,
        503,
        { code: 'too-many-listeners', message: 'Too many event streams are open. Send the request without text/event-stream.' },
        OPEN
      )
    }
    const found = await node.space(null)
    if (!found.ok) return sendError(request, response, 404, found, OPEN)
    sendJson(request, response, 200, found.value, OPEN)
  },
  '/api/bootstrap': ({ request, response, node }) => bootstrap(request, response, node)
}

function miningStatus(node: HeadlessNode): MiningAnswer {
  const { reason, reasonCode } = node.status()
  return { ...node.mining(), reason, reasonCode, candidates: node.slices().round?.candidates ?? [] }
}

function bootstrap(request: IncomingMessage, response: ServerResponse, node: HeadlessNode): void {
  const address = requestedAddress(request.headers)
  if (address === null) {
    return sendError(
      request,
      response,
      400,
      { code: 'bad-host', message: 'The Host header is not a valid host and port, so the relay address cannot be derived from it.' },
      OPEN
    )
  }
  const { peerId, room, version } = node.status()
  const genesis = Buffer.from(node.genesisBytes).toString('hex')
  const answer: Bootstrap = { networkId: node.networkId, genesis, relays: [relayMultiaddr(address, peerId)], version, rules: room.rules }
  sendJson(request, response, 200, answer, OPEN)
}

const blockDetail: Route = async ({ request, response, node, parameter }) => {
  const id = blockId(parameter, node.status().finalHeight)
  if (id === null) {
    return sendError(request, response, 400, BAD_BLOCK_ID, OPEN)
  }
  const found = await node.block(id)
  if (!found.ok) return sendError(request, response, 404, found, OPEN)
  sendJson(request, response, 200, found.value, OPEN)
}

/**
 * `GET /api/proof/<subject>`: returns a proof file that links a value to validator signatures
 * (docs/LIGHT.md).
 */
const proofFile: Route = async ({ request, response, node, parameter }) => {
  // Use local data only, so that an anonymous request cannot put load on the room's peers, which
  // may be phones.
  const found = await node.prove(parameter, false)
  if (!found.ok) return sendError(request, response, found.code === 'bad-subject' ? 400 : 404, found, OPEN)
  send(request, response, 200, { ...OPEN, 'content-type': 'application/json; charset=utf-8', 'cache-control': 'no-store' }, found.value)
}

/**
 * `GET /api/witness/<height or hash>`: returns the result of verifying a block without its state,
 * and the witness with which the client can repeat that (docs/LIGHT.md).
 */
const blockWitness: Route = async ({ request, response, node, parameter, desk }) => {
  // Verification needs the next block, which holds the expected result, so `final` means the block
  // below the final one.
  const id = blockId(parameter, Math.max(0, node.status().finalHeight - 1))
  if (id === null) return sendError(request, response, 400, BAD_BLOCK_ID, OPEN)
  const begun = performance.now()
  if (begun < desk.freeAt) {
    // The duration of a running request is unknown, so suggest one second.
    const seconds = desk.freeAt === Infinity ? 1 : Math.ceil((desk.freeAt - begun) / 1000)
    return sendError(
      request,
      response,
      429,
      { code: 'busy', message: `The server verifies one block at a time, so that the room is not slowed down. Try again in ${seconds} s.` },
      { ...OPEN, 'retry-after': String(seconds) }
    )
  }
  desk.freeAt = Infinity
  const found = await node.witness(id).finally(() => {
    const now = performance.now()
    desk.freeAt = now - begun < BRIEF_MS ? 0 : now + WITNESS_PAUSE * (now - begun)
  })
  if (!found.ok) return sendError(request, response, 404, found, OPEN)
  const { check, bytes } = found.value
  const answer: WitnessAnswer = { networkId: node.networkId, check, witness: Buffer.from(bytes).toString('hex') }
  sendJson(request, response, 200, answer, OPEN)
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
  const present = node()
  const age = present ? now() - present.lastTickAt : 0
  if (present === null) sendError(request, response, 503, { code: 'starting', message: 'The node is still starting.' })
  else if (age > MAX_TICK_AGE_MS && classroom?.isResting !== true)
    sendError(request, response, 503, { code: 'stalled', message: `The node has not ticked for ${Math.round(age / 1000)} s. Restart the server.` })
  else {
    const { height, finalHeight, paused } = present.status()
    sendJson(request, response, 200, { ok: true, height, finalHeight, paused: paused !== null })
  }
  return true
}
