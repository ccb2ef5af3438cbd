import type { Connection, Libp2p, Stream } from '@libp2p/interface'
import { RequestError } from '#node/ports'
import { asError, closeStream, FrameTooLargeError, readFrames, writeFrame } from './frames.ts'
import type { Frame } from './frames.ts'
import {
  INBOUND_REQUEST_TIMEOUT_MS,
  MAX_INBOUND_REQUESTS,
  MAX_INBOUND_REQUESTS_PER_PEER,
  MAX_OUTBOUND_REQUESTS_PER_CONNECTION,
  MAX_REQUEST_BYTES,
  MAX_RESPONSE_BYTES
} from './limits.ts'
import { requestProtocol } from './protocols.ts'
import { RequestQueue } from './requestQueue.ts'
import { roundTripsMs } from './roundTrip.ts'

/**
 * The frame kinds. Rejections have their own kinds, so that the requester need not guess the reason
 * from a reset stream.
 */
const REQUEST_FRAME = 0
const RESPONSE_FRAME = 1
const REJECTED_FRAME = 2
const TOO_LARGE_FRAME = 3
/** A request after whose response the stream stays open. Every server that offers feeds knows it. */
const KEEP_OPEN_REQUEST_FRAME = 4

/** One round trip opens the stream, and another carries the request and its response. */
const REQUEST_ROUND_TRIPS = 2

export interface RequestService {
  /** Handles one request (see `NetworkHandlers.onRequest`). */
  onRequest(from: string, request: Uint8Array): Promise<Uint8Array>
  /** Whether the peer's streams are reset. */
  isBlocked(peer: string): boolean
  isFollower(peer: string): boolean
}

/**
 * The request-response protocol of one network. Each request uses its own stream with one frame in
 * each direction, and relayed links are supported. Concurrent inbound requests are limited per peer
 * and in total, and excess requests are rejected immediately.
 *
 * Opening a stream costs more than answering most requests, so a follower keeps one open for its
 * next request. A server also queues its followers' requests instead of rejecting them.
 */
export class RequestProtocol {
  readonly #libp2p: Libp2p
  readonly #protocol: string
  readonly #inboundByPeer = new Map<string, number>()
  /** The requests in progress, except those of followers. */
  #inboundTotal = 0
  readonly #followerQueue = new RequestQueue()
  readonly #idleStreams = new WeakMap<Connection, Stream>()

  constructor(libp2p: Libp2p, networkId: string) {
    this.#libp2p = libp2p
    this.#protocol = requestProtocol(networkId)
  }

  async serve(service: RequestService): Promise<void> {
    const handler = (stream: Stream, { remotePeer }: Connection): Promise<void> =>
      this.#serveStream(stream, remotePeer.toString(), service).catch((error: unknown) => stream.abort(asError(error)))
    await this.#libp2p.handle(this.#protocol, handler, {
      runOnLimitedConnection: true,
      // Allow more streams than the request limit, so that excess requests get a rejection frame
      // instead of a reset.
      maxInboundStreams: 2 * MAX_INBOUND_REQUESTS_PER_PEER,
      maxOutboundStreams: MAX_OUTBOUND_REQUESTS_PER_CONNECTION
    })
  }

  /**
   * Sends a request over the connection and returns the response.
   * @param answerMs the time allowed, beyond what the link itself takes
   * @param isToFeedServer whether this node follows the peer
   * @throws RequestError for every failure
   */
  async send(
    connection: Connection,
    request: Uint8Array,
    answerMs: number,
    isToFeedServer: boolean
  ): Promise<Uint8Array> {
    if (request.length > MAX_REQUEST_BYTES)
      throw new RequestError(
        'too-large',
        `the request has ${request.length} bytes, but the limit is ${MAX_REQUEST_BYTES}`
      )
    const timeoutMs = answerMs + roundTripsMs(connection, REQUEST_ROUND_TRIPS)
    const signal = AbortSignal.timeout(timeoutMs)
    const idle = this.#idleStreams.get(connection)
    this.#idleStreams.delete(connection)
    const stream = idle?.status === 'open' ? idle : await this.#openStream(connection, signal)
    const onTimeout = () => stream.abort(new RequestError('timeout', `no response within ${timeoutMs} ms`))
    signal.addEventListener('abort', onTimeout, { once: true })
    try {
      await writeFrame(stream, isToFeedServer ? KEEP_OPEN_REQUEST_FRAME : REQUEST_FRAME, request, signal)
      const response = await readResponse(stream)
      if (isToFeedServer && !this.#idleStreams.has(connection)) this.#idleStreams.set(connection, stream)
      else closeStream(stream)
      return response
    } catch (error) {
      stream.abort(asError(error))
      if (error instanceof RequestError) throw error
      if (signal.aborted) throw new RequestError('timeout', `no response within ${timeoutMs} ms`)
      throw new RequestError('refused', `the peer closed the stream: ${asError(error).message}`)
    } finally {
      signal.removeEventListener('abort', onTimeout)
    }
  }

  async #openStream(connection: Connection, signal: AbortSignal): Promise<Stream> {
    try {
      return await connection.newStream(this.#protocol, { signal, runOnLimitedConnection: true })
    } catch (error) {
      const { name, message } = asError(error)
      if (signal.aborted) throw new RequestError('timeout', 'the peer did not open a stream in time')
      const isRejected = name === 'UnsupportedProtocolError' || name === 'TooManyOutboundProtocolStreamsError'
      throw new RequestError(isRejected ? 'refused' : 'unreachable', message)
    }
  }

  async #serveStream(stream: Stream, peer: string, service: RequestService): Promise<void> {
    if (service.isBlocked(peer)) throw new Error('traffic with this peer is blocked')
    let request = await withDeadline(stream, () => readRequest(stream))
    while (request !== null) {
      const { kind, body } = request
      if (kind !== REQUEST_FRAME && kind !== KEEP_OPEN_REQUEST_FRAME) throw new Error('the frame is not a request')
      if (service.isBlocked(peer)) throw new Error('traffic with this peer is blocked')
      await withDeadline(stream, signal => this.#answer(stream, peer, body, service, signal))
      request = kind === KEEP_OPEN_REQUEST_FRAME ? await readRequest(stream) : null
    }
    closeStream(stream)
  }

  async #answer(
    stream: Stream,
    peer: string,
    request: Uint8Array,
    service: RequestService,
    signal: AbortSignal
  ): Promise<void> {
    const peerCount = (this.#inboundByPeer.get(peer) ?? 0) + 1
    const isFollower = service.isFollower(peer)
    const isBusy = isFollower ? this.#followerQueue.isFull : this.#inboundTotal >= MAX_INBOUND_REQUESTS
    if (isBusy || peerCount > MAX_INBOUND_REQUESTS_PER_PEER)
      return writeFrame(stream, REJECTED_FRAME, new Uint8Array(), signal)
    const respond = async (): Promise<void> => {
      // The requester may have given up while it waited.
      if (stream.status !== 'open') return
      const bytes = await service.onRequest(peer, request)
      if (bytes.length > MAX_RESPONSE_BYTES) await writeFrame(stream, TOO_LARGE_FRAME, new Uint8Array(), signal)
      else await writeFrame(stream, RESPONSE_FRAME, bytes, signal)
    }
    this.#inboundByPeer.set(peer, peerCount)
    if (!isFollower) this.#inboundTotal++
    try {
      await (isFollower ? this.#followerQueue.run(respond) : respond())
    } finally {
      if (!isFollower) this.#inboundTotal--
      const remaining = this.#inboundByPeer.get(peer)! - 1
      if (remaining > 0) this.#inboundByPeer.set(peer, remaining)
      else this.#inboundByPeer.delete(peer)
    }
  }
}

/** Aborts the stream if `work` takes too long. */
async function withDeadline<T>(stream: Stream, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const deadline = new AbortController()
  const timer = setTimeout(() => {
    deadline.abort(new Error('the request was not finished in time'))
    stream.abort(asError(deadline.signal.reason))
  }, INBOUND_REQUEST_TIMEOUT_MS)
  try {
    return await work(deadline.signal)
  } finally {
    clearTimeout(timer)
  }
}

/**
 * Reads one frame and no further, so that a peer cannot pile up requests on a stream.
 * @returns null if the stream has ended
 */
async function readRequest(stream: Stream): Promise<Frame | null> {
  for await (const frame of readFrames(stream, MAX_REQUEST_BYTES)) return frame
  return null
}

async function readResponse(stream: Stream): Promise<Uint8Array> {
  try {
    for await (const { kind, body } of readFrames(stream, MAX_RESPONSE_BYTES)) {
      if (kind === RESPONSE_FRAME) return body
      if (kind === TOO_LARGE_FRAME)
        throw new RequestError('too-large', `the response exceeds the limit of ${MAX_RESPONSE_BYTES} bytes`)
      throw new RequestError('refused', 'the peer is busy with too many requests')
    }
  } catch (error) {
    if (error instanceof FrameTooLargeError) throw new RequestError('too-large', error.message)
    throw error
  }
  throw new RequestError('refused', 'the peer ended the stream without a response')
}
