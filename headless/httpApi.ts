/** The HTTP API of the node behind the server: typed errors `{code, message}`, open to every origin under /api. docs/API.md describes it by `ENDPOINTS`. */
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

/** Time without a tick of the node after which `/healthz` says 503: it ticks several times a second, and this long without means that it hangs, not that the machine is busy. */
export const MAX_TICK_AGE_MS = 10_000

/** Checking a block without its state takes the server's one thread for as long as the block has signatures: after each such answer it is free for so many times as long. */
const WITNESS_PAUSE = 4
/** Who holds the thread for less, milliseconds, holds up nobody. */
const BRIEF_MS = 10

/** All of /api may be read by any page: it holds nothing that the network does not tell everybody. */
const OPEN: OutgoingHttpHeaders = { 'access-control-allow-origin': '*' }

/** `GET /api/mining/status`: why this node may or may not make a block, and who else tries. */
export interface MiningAnswer extends MiningStatus {
  reason: string
  reasonCode: ReasonCode
  candidates: Candidate[]
}

/** `GET /api/bootstrap`: what a page needs to join the network of the server that sent it. */
export interface Bootstrap {
  networkId: Hex
  genesis: Hex
  relays: string[]
  version: string
  /** Version of the rules that the room has: a page that does not know it has to be loaded again. */
  rules: number
}

/** `GET /api/witness/<height or hash>`. */
export interface WitnessAnswer {
  networkId: Hex
  check: BlockCheck
  /** A `BlockWitness` of src/core/proof/blockWitness.ts. */
  witness: Hex
}

export interface HttpApiInit {
  /** Null until the node is up. */
  node: () => HeadlessNode | null
  metrics: Registry
  /** Milliseconds since 1970. */
  now: () => number
  /** Left out: there is no class here. */
  classroom?: ClassService
}

type Route = (context: { request: IncomingMessage; response: ServerResponse; node: HeadlessNode; parameter: string; desk: WitnessDesk }) => void | Promise<void>

/** Whoever asks for one witness after another must not stop the room. */
interface WitnessDesk {
  /** Since the process began, ms; Infinity while one is at work. */
  freeAt: number
}

/** Handles /api/…, /metrics and /healthz. */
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
          message: `There are ${API_PATHS.join(', ')}.`
        },
        OPEN
      )
    } else if (node === null) {
      sendError(request, response, 503, { code: 'starting', message: 'The node is still starting. Ask again in a second.' }, { ...OPEN, 'retry-after': '1' })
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
  message: 'Give a height in decimal digits, a hash of 64 hex digits, or final for the newest final block.'
} as const

const API_PATHS = [...new Set(ENDPOINTS.map(({ path }) => path))].filter(path => path.startsWith('/api/'))

/** One page of a list; `?after=` asks for the next. */
const listOf =
  (name: ListName): Route =>
  async ({ request, response, node }) => {
    const found = await node.list(name, new URLSearchParams(request.url!.split('?')[1]).get('after'))
    if (!found.ok) return sendError(request, response, 400, found, OPEN)
    sendJson(request, response, 200, found.value, OPEN)
  }

/** Longest transaction that is taken, as hex digits: the longest that peers take, and a line's end. */
const MAX_TRANSACTION_DIGITS = 2 * 17 * 1024 + 2

/** Its body is what was signed elsewhere, as hex digits. */
const handIn: Route = async ({ request, response, node }) => {
  const text = await requestBody(request, MAX_TRANSACTION_DIGITS)
  if (text === null)
    return sendError(request, response, 413, { code: 'body-too-large', message: 'No transaction is that long.' }, { ...OPEN, connection: 'close' })
  const bytes = fromHex(text.trim())
  if (bytes === null || bytes.length === 0)
    return sendError(request, response, 400, { code: 'bad-hex', message: 'Send the bytes of a signed transaction as hex digits, and nothing else.' }, OPEN)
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
        { code: 'too-many-listeners', message: 'As many listen already as this server serves. Ask without text/event-stream.' },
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
      { code: 'bad-host', message: 'The Host header is not a name or address with a port, so no relay address can be made of it.' },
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

/** `GET /api/proof/<subject>`: a file that proves a value up to signatures (docs/LIGHT.md). */
const proofFile: Route = async ({ request, response, node, parameter }) => {
  // A stranger's question is no reason to ask the phones of the room.
  const found = await node.prove(parameter, false)
  if (!found.ok) return sendError(request, response, found.code === 'bad-subject' ? 400 : 404, found, OPEN)
  send(request, response, 200, { ...OPEN, 'content-type': 'application/json; charset=utf-8', 'cache-control': 'no-store' }, found.value)
}

/** `GET /api/witness/<height or hash>`: what came of running the block without its state, and the witness to do the same (docs/LIGHT.md). */
const blockWitness: Route = async ({ request, response, node, parameter, desk }) => {
  // The block after it holds what the check ends with.
  const id = blockId(parameter, Math.max(0, node.status().finalHeight - 1))
  if (id === null) return sendError(request, response, 400, BAD_BLOCK_ID, OPEN)
  const begun = performance.now()
  if (begun < desk.freeAt) {
    // While one is at work nobody knows how long it will take.
    const seconds = desk.freeAt === Infinity ? 1 : Math.ceil((desk.freeAt - begun) / 1000)
    return sendError(
      request,
      response,
      429,
      { code: 'busy', message: `Blocks are checked for visitors one at a time, so that the room goes on. Ask again in ${seconds} s.` },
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

/** @param newest the height that `final` stands for: a name that a server of any age has an answer for */
function blockId(text: string, newest: number): number | string | null {
  if (text === 'final') return newest
  if (/^[0-9a-f]{64}$/i.test(text)) return text.toLowerCase()
  const height = Number(text)
  return /^\d{1,16}$/.test(text) && Number.isSafeInteger(height) ? height : null
}

/**
 * 200 when the node runs and its clock ticks, otherwise 503 with the reason. A paused room answers
 * 200 too: restarting the server would not bring its validators back.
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
