/** The handlers of the endpoints that query the node or submit to it. */
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http'
import type { ApiFailure } from '#shared/apiResult'
import { EXAMPLE_APPS } from '#shared/apps/apps'
import type { IceServer } from '#shared/iceServers'
import type { ListName } from '#shared/views/lists'
import { UNKNOWN_APP } from '../apps/hostedApps.ts'
import type { HostedApps } from '../apps/hostedApps.ts'
import { BOTS_DISABLED } from '../classroom/simulated/bots.ts'
import type { ServerBots } from '../classroom/simulated/bots.ts'
import type { ServerNode } from '../node/serverNode.ts'
import type { ApiError, ApiResponses } from '../http/apiTypes.ts'
import { streamBlocks } from './blockStream.ts'
import { BodyPart } from '../http/compression.ts'
import { CORS_HEADERS } from '../http/cors.ts'
import { EventStreams, MAX_BLOCK_STREAMS, MAX_STATUS_STREAMS, wantsEvents } from '../http/eventStreams.ts'
import { splitAtRoomName } from '../http/mountPath.ts'
import { relayMultiaddr, requestedAddress } from '../http/requestAddress.ts'
import { readRequestBody } from '../http/requestBody.ts'
import { sendParts } from '../http/responses.ts'
import { spaceEvent } from './spaceStream.ts'
import { streamStatus } from './statusStream.ts'
import { parseTransactionBody } from './transactionBody.ts'

/**
 * The length of the cooldown after a block witness request, as a multiple of that request's
 * duration. The server rejects further witness requests during the cooldown, because verifying a
 * witness occupies the main thread.
 */
const WITNESS_COOLDOWN_FACTOR = 4
/** A witness request that finishes faster than this causes no cooldown. */
const MIN_COOLDOWN_WORK_MS = 10

/**
 * Maximum body length: the largest transaction that peers accept, in hex digits, plus room for
 * the JSON around it.
 */
const MAX_TRANSACTION_BODY_BYTES = 2 * 17 * 1024 + 64

interface RouteContext {
  request: IncomingMessage
  response: ServerResponse
  node: ServerNode
  /** The part of the path that the route table has in angle brackets. */
  parameter: string
  query: URLSearchParams
}

/** A failure's status comes from the route table, unless it is given here. */
type Refusal = ApiFailure & { status?: number; headers?: OutgoingHttpHeaders }
/** Null means that the handler has sent the response itself. */
type Reply<Body> = { ok: true; value: Body } | Refusal | null
type NodeOperation = Exclude<
  keyof ApiResponses,
  'getHealth' | 'getMetrics' | 'getOpenApi' | 'getClass' | 'getClassHistory' | 'sendClassMessage' | 'sendAppCommand'
>
type Route<Id extends NodeOperation> = (
  context: RouteContext
) => Reply<ApiResponses[Id]> | Promise<Reply<ApiResponses[Id]>>

const refuse = (code: string, message: string): ApiFailure => ({ ok: false, code, message })

const BAD_BLOCK_ID = refuse(
  'bad-block-id',
  'Invalid block id. Give a decimal height, a hash of 64 hex digits, or "final" for the latest final block.'
)

export function createNodeRoutes(
  iceServers: () => IceServer[],
  bots: () => ServerBots | null,
  apps: HostedApps | undefined,
  socketRefusal: () => ApiError | null
): { [Id in NodeOperation]: Route<Id> } {
  const blockStreams = new EventStreams(MAX_BLOCK_STREAMS)
  const miningStreams = new EventStreams(MAX_STATUS_STREAMS)
  const spaceStreams = new EventStreams(MAX_STATUS_STREAMS)
  return {
    getStatus: ({ node }) => ({ ok: true, value: node.status() }),
    listAgents: listRoute('agents'),
    listPeers: listRoute('peers'),
    listMemes: listRoute('memes'),
    listAlliances: listRoute('alliances'),
    listTransactions: listRoute('transactions'),
    getAgent: ({ node, parameter }) => node.account(parameter),
    getTrust: ({ node, parameter }) => node.trust(parameter),
    listDisputes: ({ node }) => node.disputes(),
    getCustom: ({ node, parameter }) => node.custom(parameter),
    getChannel: channelPage,
    listApps: () => ({ ok: true, value: { items: apps?.list() ?? [...EXAMPLE_APPS] } }),
    getApp: ({ parameter }) => apps?.file(parameter) ?? UNKNOWN_APP,
    submitTransaction,
    getTransaction: ({ node, parameter }) => node.transaction(parameter),
    streamBlocks: context => streamBlocks(context, blockStreams),
    getBlock: ({ node, parameter }) => {
      const id = blockId(parameter, node.status().finalHeight)
      return id === null ? BAD_BLOCK_ID : node.block(id)
    },
    getMiningStatus: ({ request, response, node }) =>
      wantsEvents(request)
        ? streamStatus(response, miningStreams, () => miningEvent(node))
        : { ok: true, value: miningStatus(node) },
    getSpace: ({ request, response, node }) =>
      wantsEvents(request) ? streamStatus(response, spaceStreams, () => spaceEvent(node)) : node.space(null),
    getProof: proofFile,
    getWitness: witnessRoute(),
    getBootstrap: context => bootstrap(context, iceServers(), bots()?.isAvailable === true, socketRefusal()),
    addPracticeNodes: () => bots()?.request() ?? BOTS_DISABLED
  }
}

/** Creates a route that returns one page of a list. The node does not type a list's items. */
function listRoute<Page>(name: ListName): (context: RouteContext) => Promise<Reply<Page>> {
  return ({ node, query }) => node.list(name, query.get('after')) as Promise<Reply<Page>>
}

function miningStatus(node: ServerNode): ApiResponses['getMiningStatus'] {
  const { reason, reasonCode } = node.status()
  return { ...node.mining(), reason, reasonCode, candidates: node.candidates() }
}

async function miningEvent(node: ServerNode): Promise<string | null> {
  // The genesis block is always final, so this is false only once the node has stopped.
  const isRunning = await node.finalAbove(-1)
  return isRunning ? JSON.stringify(miningStatus(node)) : null
}

const channelPage: Route<'getChannel'> = async ({ node, parameter, query }) => {
  const from = query.get('from') ?? '0'
  if (!/^\d{1,15}$/.test(from))
    return refuse('bad-index', '"from" must be the index of a message, such as 0 or the "next" of the previous page.')
  const page = await node.channel(parameter, Number(from))
  // The node's own message is for a reader that has also asked its peers.
  return page.ok || page.code !== 'channel-pruned'
    ? page
    : refuse(
        page.code,
        `This server does not store message ${from} of this channel. Give a later "from", or ask a server that has archived the room since the channel began.`
      )
}

const submitTransaction: Route<'submitTransaction'> = async ({ request, node }) => {
  const text = await readRequestBody(request, MAX_TRANSACTION_BODY_BYTES)
  if (text === null)
    return {
      ...refuse('body-too-large', 'The request body is larger than any valid transaction.'),
      headers: { connection: 'close' }
    }
  const bytes = parseTransactionBody(text)
  if (bytes === null)
    return refuse('bad-hex', 'The body must be a signed transaction in hex digits, alone or as {"transaction":"…"}.')
  return node.handIn(bytes)
}

function bootstrap(
  { request, node }: RouteContext,
  iceServers: IceServer[],
  hasBots: boolean,
  refusal: ApiError | null
): Reply<ApiResponses['getBootstrap']> {
  const address = requestedAddress(request.headers)
  if (address === null)
    return refuse(
      'bad-host',
      'The Host header is not a valid host and port, so the relay address cannot be derived from it.'
    )
  const { peerId, room, version, family, mode } = node.status()
  const value = {
    networkId: node.networkId,
    genesis: node.genesisBytes.toHex(),
    relays: [relayMultiaddr(address, peerId, splitAtRoomName(request.url!)?.name)],
    version,
    rules: room.rules,
    family,
    mode,
    stateBytes: node.stateBytes?.(),
    ...(iceServers.length > 0 && { iceServers }),
    ...(hasBots && { practiceNodes: true }),
    ...(refusal && { refusal: { code: refusal.code, message: refusal.message } })
  }
  return { ok: true, value }
}

const proofFile: Route<'getProof'> = async ({ request, response, node, parameter }) => {
  // Clients generated from the OpenAPI description encode the slashes of a parameter.
  const subject = parameter.replace(/%2f/gi, '/')
  // Use local data only, so that an anonymous request cannot put load on the room's peers, which
  // may be phones.
  const found = await node.prove(subject, false)
  if (!found.ok) return found
  const headers = { ...CORS_HEADERS, 'content-type': 'application/json; charset=utf-8' }
  sendParts(request, response, 200, [new BodyPart(found.value)], headers)
  return null
}

/** Creates the witness route, with a cooldown that keeps its requests from stalling the room. */
function witnessRoute(): Route<'getWitness'> {
  /** The `performance.now()` time of the next accepted request. Infinity while one is running. */
  let freeAt = 0
  return async ({ node, parameter }) => {
    // Here `final` means the parent of the newest final block. A block can be verified only once
    // its successor exists, because the successor holds the expected result.
    const id = blockId(parameter, Math.max(0, node.status().finalHeight - 1))
    if (id === null) return BAD_BLOCK_ID
    const startedAt = performance.now()
    if (startedAt < freeAt) {
      // If another request is still running, its duration is unknown, so suggest one second.
      const seconds = freeAt === Infinity ? 1 : Math.ceil((freeAt - startedAt) / 1000)
      const message = `The server verifies one block at a time, so that the room is not slowed down. Try again in ${seconds} s.`
      return { ...refuse('busy', message), status: 429, headers: { 'retry-after': String(seconds) } }
    }
    freeAt = Infinity
    const found = await node.witness(id).finally(() => {
      const now = performance.now()
      freeAt = now - startedAt < MIN_COOLDOWN_WORK_MS ? 0 : now + WITNESS_COOLDOWN_FACTOR * (now - startedAt)
    })
    if (!found.ok) return found
    const { check, bytes } = found.value
    return { ok: true, value: { networkId: node.networkId, check, witness: bytes.toHex() } }
  }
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
