/**
 * The HTTP server on the single public port. It serves the page and the API, and passes WebSocket
 * upgrades to the relay.
 */
import { createServer } from 'node:http'
import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { socketBudget } from '#platform/server/socketBudget'
import { listensEverywhere } from '../address/hostAddresses.ts'
import { answerPreflight } from '../http/cors.ts'
import { POST_PATHS } from '../http/endpoints.ts'
import { frameRedirect } from './framing.ts'
import { ownPath, withClosingSlash } from '../http/mountPath.ts'
import { capacityOf } from '../rooms/capacity.ts'
import { StartError } from '../startError.ts'
import { RELAY_LIMITS } from '../http/relayGate.ts'
import type { RelayGate, RelayLimits } from '../http/relayGate.ts'
import { logServerError, send, sendError } from '../http/responses.ts'
import { sendFile, sendNotFoundPage } from './fileResponses.ts'
import type { StaticFile } from './staticFiles.ts'
import type { Handler, Site } from '../http/site.ts'
import { consoleReporter } from '#platform/server/output'

/**
 * Maximum length of the path and query, in characters. Valid URLs are far shorter: a block hash has
 * 64.
 */
const MAX_URL_LENGTH = 2_048
/** Maximum size of a request's headers. Browsers send a few hundred bytes. */
const MAX_HEADER_BYTES = 16 * 1024
/** The maximum body size of a GET or HEAD request. These requests must not have a body. */
const MAX_BODY_BYTES = 0
/** Time allowed for sending the request headers, so that a slow client cannot tie up a socket. */
const HEADERS_TIMEOUT_MS = 10_000
/** Time allowed for sending an entire request. */
const REQUEST_TIMEOUT_MS = 30_000
/** A client that reads nothing of its response for this long is disconnected. */
const IDLE_TIMEOUT_MS = 30_000
/**
 * How long an idle connection stays open for the next request. It outlasts the two minutes for which
 * Caddy keeps one. If the server closed it first, a POST sent at that moment would get a 502.
 */
const KEEP_ALIVE_MS = 130_000
/** How often requests are checked against the two sending timeouts. Node's default is 30 s. */
const TIMEOUT_CHECK_MS = 1_000
/**
 * The maximum number of requests that may wait behind a response on one connection. More close the
 * connection. Browsers do not pipeline requests.
 */
const MAX_PIPELINED_REQUESTS = 16

/** With few file descriptors, a quarter of them stays free for HTTP. */
export const affordableRelayLimits = (): RelayLimits => ({
  ...RELAY_LIMITS,
  maxSockets: Math.min(RELAY_LIMITS.maxSockets, capacityOf(socketBudget(), false).sockets)
})

export interface FrontServerInit {
  files: ReadonlyMap<string, StaticFile>
  /** Serves the API, the metrics and the health check. */
  handler: Handler
  gate: Pick<RelayGate, 'upgrade'>
  /** Whether a class is running. The page then opens on its join form. */
  hasClass?: () => boolean
  /** Finds the room whose address a path has, and the rest of the path. If it returns null, the three above apply. */
  roomAt?: (path: string) => { site: Site; rest: string } | null
  /** Whether the front page opens with the field for a class's code. */
  leadsToRooms?: (request: IncomingMessage) => boolean
  /** Defaults to `IDLE_TIMEOUT_MS`. */
  idleTimeoutMs?: number
  /** Defaults to `MAX_CONNECTIONS`, or fewer if file descriptors are short. */
  maxConnections?: number
}

export class FrontServer {
  private readonly init: FrontServerInit
  private readonly server: Server
  private readonly sockets = new Set<Duplex>()
  /** The sockets that have not been handed to the relay, least recently used first. */
  private readonly httpSockets = new Set<Duplex>()
  /** Those of them that have been answered and wait for another request, longest idle first. */
  private readonly idleSockets = new Set<Duplex>()
  private readonly waitingRequests = new WeakMap<Socket, number>()
  private readonly latestResponses = new WeakMap<Socket, ServerResponse>()
  private maxConnections: () => number

  constructor(init: FrontServerInit) {
    this.init = init
    const maxConnections = init.maxConnections ?? capacityOf(socketBudget(), false).connections
    this.maxConnections = () => maxConnections
    this.server = createServer({
      maxHeaderSize: MAX_HEADER_BYTES,
      headersTimeout: HEADERS_TIMEOUT_MS,
      requestTimeout: REQUEST_TIMEOUT_MS,
      keepAliveTimeout: KEEP_ALIVE_MS,
      connectionsCheckingInterval: TIMEOUT_CHECK_MS,
      // Any other offer is served as an ordinary request, as RFC 9110 allows. `curl --http2` and Java's HTTP
      // client offer `h2c` with every request.
      shouldUpgradeCallback: ({ headers }) => headers.upgrade?.toLowerCase() === 'websocket'
    })
    // The relay gate sets a separate timeout on relayed sockets.
    this.server.timeout = init.idleTimeoutMs ?? IDLE_TIMEOUT_MS
    this.server.on('connection', (socket: Socket) => this.admit(socket))
    this.server.on('request', (request, response) => this.answerInTurn(request, response))
    this.server.on('upgrade', (request, socket, head) => {
      this.idleSockets.delete(socket)
      this.httpSockets.delete(socket)
      const gate = init.roomAt?.(pathOf(request))?.site ?? init.gate
      gate.upgrade(request, socket, head)
    })
  }

  /** Replaces the limit with one that may change, as it does when rooms need some of the descriptors. */
  limitConnections(max: () => number): void {
    this.maxConnections = max
  }

  private admit(socket: Socket): void {
    this.sockets.add(socket)
    this.httpSockets.add(socket)
    socket.once('close', () => this.forget(socket))
    if (this.sockets.size <= this.maxConnections()) return
    const [oldest = socket] = this.idleSockets.size > 0 ? this.idleSockets : this.httpSockets
    this.forget(oldest)
    oldest.destroy()
  }

  private forget(socket: Duplex): void {
    this.sockets.delete(socket)
    this.idleSockets.delete(socket)
    this.httpSockets.delete(socket)
  }

  /**
   * @param port 0 selects any free port
   * @returns the bound port
   * @throws StartError if the address cannot be bound
   */
  async listen(host: string, port: number): Promise<number> {
    // macOS and Windows let a wildcard address share its port with another program on 127.0.0.1,
    // which would then receive the requests of the teacher and the simulated students.
    if (port !== 0 && listensEverywhere(host)) await requireFreeOnLoopback(port)
    return new Promise((resolve, reject) => {
      const onListenError = (error: NodeJS.ErrnoException): void => reject(listenError(error, host, port))
      this.server.once('error', onListenError)
      // In a worker of node:cluster, as under PM2, only an exclusive port is bound without the primary process.
      this.server.listen({ port, host, exclusive: true }, () => {
        this.server.off('error', onListenError)
        resolve((this.server.address() as AddressInfo).port)
      })
    })
  }

  /** Stops listening and closes all connections. */
  async close(): Promise<void> {
    const closed = new Promise(resolve => this.server.close(resolve))
    for (const socket of this.sockets) socket.destroy()
    await closed
  }

  /**
   * Answers a pipelined request only after the previous response has been sent. Answering sooner
   * would buffer responses for a client that reads none of them.
   */
  private answerInTurn(request: IncomingMessage, response: ServerResponse): void {
    const { socket } = request
    this.noteRequest(socket, response)
    if (response.socket !== null) return void this.answer(request, response)
    const waiting = (this.waitingRequests.get(socket) ?? 0) + 1
    if (waiting > MAX_PIPELINED_REQUESTS) return void socket.destroy()
    this.waitingRequests.set(socket, waiting)
    response.once('socket', () => {
      this.waitingRequests.set(socket, this.waitingRequests.get(socket)! - 1)
      void this.answer(request, response)
    })
  }

  /** Keeps the sockets in the order in which they give way to new ones. */
  private noteRequest(socket: Socket, response: ServerResponse): void {
    if (this.httpSockets.delete(socket)) this.httpSockets.add(socket)
    this.idleSockets.delete(socket)
    this.latestResponses.set(socket, response)
    response.once('finish', () => {
      const isLatest = this.latestResponses.get(socket) === response
      if (isLatest) this.latestResponses.delete(socket)
      if (isLatest && this.httpSockets.has(socket)) this.idleSockets.add(socket)
    })
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    response.on('error', () => response.destroy())
    try {
      await this.route(request, response)
    } catch (error) {
      // Reading a body fails if the client disconnects. Any other exception is the server's fault.
      if (error === request.errored) return void response.destroy()
      logServerError(request, error, consoleReporter)
      if (response.headersSent) response.destroy()
      else
        sendError(request, response, 500, {
          code: 'internal',
          message: 'Internal server error. Try again, and report the problem if it persists.'
        })
    }
  }

  private async route(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = request.url ?? '/'
    if (url.length > MAX_URL_LENGTH)
      return sendError(request, response, 414, {
        code: 'url-too-long',
        message: `The URL is longer than ${MAX_URL_LENGTH} characters.`
      })
    const requestedPath = pathOf(request)
    const room = this.init.roomAt?.(requestedPath)
    const { answer, hasClass } = room?.site ?? { answer: this.init.handler, hasClass: this.init.hasClass }
    const path = room?.rest ?? ownPath(requestedPath, file => this.init.files.has(file))
    if (answerPreflight(request, response, path)) return
    const isAllowedPost = request.method === 'POST' && POST_PATHS.includes(path)
    if (request.method !== 'GET' && request.method !== 'HEAD' && !isAllowedPost) {
      return sendError(
        request,
        response,
        405,
        { code: 'method-not-allowed', message: `Use GET or HEAD. Only ${POST_PATHS.join(', ')} accept POST.` },
        { allow: 'GET, HEAD', connection: 'close' }
      )
    }
    if (!isAllowedPost && hasBody(request))
      return sendError(
        request,
        response,
        413,
        { code: 'body-too-large', message: 'GET and HEAD requests must not have a body.' },
        { connection: 'close' }
      )
    if (await answer(request, response, path)) return
    const embedded = frameRedirect(request, path)
    if (embedded !== null) return send(request, response, 302, { location: embedded, 'cache-control': 'no-store' }, '')
    const file = this.init.files.get(path)
    if (file?.duringClass && hasClass?.()) return sendFile(request, response, path, file.duringClass)
    if (file?.withRooms && !room && this.init.leadsToRooms?.(request))
      return sendFile(request, response, path, file.withRooms)
    if (file) return sendFile(request, response, path, file)
    const meant = withDecodedHash(url)
    if (meant !== null) return send(request, response, 302, { location: meant }, '')
    const mayBeFolder = room ? path === '' : request.headers.accept?.includes('text/html')
    const folder = mayBeFolder ? withClosingSlash(requestedPath) : null
    if (folder !== null) return send(request, response, 302, { location: folder + url.slice(requestedPath.length) }, '')
    sendNotFoundPage(request, response, path, this.init.files.size > 0)
  }
}

/**
 * Some mail and chat apps encode a link's `#` as `%23`, which makes the screen part of the path.
 * @returns the intended address, relative because the server may be below a path, or null
 */
function withDecodedHash(url: string): string | null {
  const [, route, query = ''] = /^[^?]*?\/%23([^?]*)(\?.*)?$/.exec(url) ?? []
  return route === undefined ? null : `${'../'.repeat(route.split('/').length - 1) || './'}#${route}${query}`
}

const pathOf = ({ url = '/' }: IncomingMessage): string => url.split(/[?#]/)[0]!

const hasBody = (request: IncomingMessage): boolean =>
  request.headers['transfer-encoding'] !== undefined || Number(request.headers['content-length'] ?? 0) > MAX_BODY_BYTES

/** @throws StartError if another program is listening there */
function requireFreeOnLoopback(port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const probe = createServer().on('connection', (socket: Socket) => socket.destroy())
    probe.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? reject(listenError(error, '127.0.0.1', port)) : resolve()
    )
    probe.listen({ port, host: '127.0.0.1', exclusive: true }, () => probe.close(() => resolve()))
  })
}

function listenError(error: NodeJS.ErrnoException, host: string, port: number): Error {
  switch (error.code) {
    case 'EADDRINUSE':
      return new StartError(
        `Port ${port} is taken by another program. Stop that program, or choose another port, for example --port ${port < 65_535 ? port + 1 : port - 1}.`
      )
    case 'EACCES':
      return new StartError(
        port <= 1023
          ? `This user is not permitted to listen on port ${port}. Choose a port above 1023, for example --port 8080.`
          : `The system has reserved port ${port}, as Windows does with ranges of ports for Hyper-V and WSL. Choose a distant one, for example --port ${port < 18_080 ? 28_080 : 8080}.`
      )
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
    case 'EINVAL':
      return new StartError(
        `HOST is "${host}", which is not an address of this machine. Use 127.0.0.1 for this machine only, or 0.0.0.0 for the local network.`
      )
    default:
      return error
  }
}
