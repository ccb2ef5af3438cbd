import type { Connection, Libp2p, Stream } from '@libp2p/interface'
import { RequestError } from '../../node/ports'
import { asError, closeStream, FrameTooLargeError, readFrames, writeFrame } from './frames'
import {
  INBOUND_REQUEST_TIMEOUT_MS,
  MAX_INBOUND_REQUESTS,
  MAX_INBOUND_REQUESTS_PER_PEER,
  MAX_OUTBOUND_REQUESTS_PER_CONNECTION,
  MAX_REQUEST_BYTES,
  MAX_RESPONSE_BYTES
} from './limits'
import { requestProtocol } from './protocols'

/**
 * The frame kinds. Rejections have their own kinds, so that the requester need not guess the reason
 * from a reset stream.
 */
const REQUEST_FRAME = 0
const RESPONSE_FRAME = 1
const REJECTED_FRAME = 2
const TOO_LARGE_FRAME = 3

/** Handles one request (see `NetworkHandlers.onRequest`). */
export type RequestHandler = (from: string, request: Uint8Array) => Promise<Uint8Array>

/**
 * The request-response protocol of one network. Each request uses its own stream with one frame in
 * each direction, and relayed links are supported. Concurrent inbound requests are limited per peer
 * and in total, and excess requests are rejected immediately.
 */
export class RequestProtocol {
  readonly #libp2p: Libp2p
  readonly #protocol: string
  readonly #inboundByPeer = new Map<string, number>()
  #inboundTotal = 0

  constructor(libp2p: Libp2p, networkId: string) {
    this.#libp2p = libp2p
    this.#protocol = requestProtocol(networkId)
  }

  /** Starts serving requests. Streams from peers for which `isBlocked` returns true are reset. */
  async serve(onRequest: RequestHandler, isBlocked: (peer: string) => boolean): Promise<void> {
    const handler = async (stream: Stream, connection: Connection) => {
      const peer = connection.remotePeer.toString()
      if (isBlocked(peer)) stream.abort(new Error('traffic with this peer is blocked'))
      else await this.#handle(stream, peer, onRequest)
    }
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
   * @throws RequestError for every failure
   */
  async send(connection: Connection, request: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    if (request.length > MAX_REQUEST_BYTES)
      throw new RequestError(
        'too-large',
        `the request has ${request.length} bytes, but the limit is ${MAX_REQUEST_BYTES}`
      )
    const signal = AbortSignal.timeout(timeoutMs)
    const stream = await this.#openStream(connection, signal)
    const onTimeout = () => stream.abort(new RequestError('timeout', `no response within ${timeoutMs} ms`))
    signal.addEventListener('abort', onTimeout, { once: true })
    try {
      await writeFrame(stream, REQUEST_FRAME, request, signal)
      const response = await readResponse(stream)
      closeStream(stream)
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

  async #handle(stream: Stream, peer: string, onRequest: RequestHandler): Promise<void> {
    const signal = AbortSignal.timeout(INBOUND_REQUEST_TIMEOUT_MS)
    const peerCount = (this.#inboundByPeer.get(peer) ?? 0) + 1
    if (peerCount > MAX_INBOUND_REQUESTS_PER_PEER || this.#inboundTotal >= MAX_INBOUND_REQUESTS) {
      await writeFrame(stream, REJECTED_FRAME, new Uint8Array(), signal)
      return closeStream(stream)
    }
    const onTimeout = () => stream.abort(new Error('the request was not finished in time'))
    signal.addEventListener('abort', onTimeout, { once: true })
    this.#inboundByPeer.set(peer, peerCount)
    this.#inboundTotal++
    try {
      await respond(stream, peer, onRequest, signal)
    } catch (error) {
      stream.abort(asError(error))
    } finally {
      signal.removeEventListener('abort', onTimeout)
      this.#inboundTotal--
      const remaining = this.#inboundByPeer.get(peer)! - 1
      if (remaining > 0) this.#inboundByPeer.set(peer, remaining)
      else this.#inboundByPeer.delete(peer)
    }
  }
}

async function respond(stream: Stream, peer: string, onRequest: RequestHandler, signal: AbortSignal): Promise<void> {
  for await (const { kind, body } of readFrames(stream, MAX_REQUEST_BYTES)) {
    if (kind !== REQUEST_FRAME) throw new Error('the first frame of the stream is not a request')
    const bytes = await onRequest(peer, body)
    if (bytes.length > MAX_RESPONSE_BYTES) await writeFrame(stream, TOO_LARGE_FRAME, new Uint8Array(), signal)
    else await writeFrame(stream, RESPONSE_FRAME, bytes, signal)
    return closeStream(stream)
  }
  throw new Error('the stream ended before a request was complete')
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
