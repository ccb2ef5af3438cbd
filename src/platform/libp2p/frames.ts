import type { Stream } from '@libp2p/interface'
import { SEND_CHUNK_BYTES } from './limits.ts'

/**
 * A frame consists of its kind (one byte), the length of its body (uint32, big-endian) and the
 * body.
 */
const HEADER_BYTES = 5

export interface Frame {
  kind: number
  body: Uint8Array
}

/** Thrown when the peer announces a body that exceeds the limit. */
export class FrameTooLargeError extends Error {
  readonly length: number

  constructor(length: number) {
    super(`a frame of ${length} bytes exceeds the size limit`)
    this.length = length
  }
}

/**
 * Yields the frames of a stream in order until the peer closes its side. An incomplete last frame
 * is dropped.
 * @throws FrameTooLargeError, or the stream's own error if it is reset
 */
export async function* readFrames(stream: Stream, maxBodyBytes: number): AsyncGenerator<Frame, void, undefined> {
  let chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of stream) {
    chunks.push(chunk.subarray())
    size += chunk.byteLength
    while (size >= HEADER_BYTES) {
      const head = peek(chunks, HEADER_BYTES)
      const length = new DataView(head.buffer, head.byteOffset).getUint32(1)
      if (length > maxBodyBytes) throw new FrameTooLargeError(length)
      if (size < HEADER_BYTES + length) break
      const all = chunks.length === 1 ? chunks[0]! : concat(chunks, size)
      yield { kind: all[0]!, body: all.slice(HEADER_BYTES, HEADER_BYTES + length) }
      const remainder = all.subarray(HEADER_BYTES + length)
      chunks = remainder.length > 0 ? [remainder] : []
      size = remainder.length
    }
  }
}

export function encodeFrame(kind: number, body: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES + body.length)
  bytes[0] = kind
  new DataView(bytes.buffer).setUint32(1, body.length)
  bytes.set(body, HEADER_BYTES)
  return bytes
}

/** Writes a frame in chunks, waiting whenever the stream signals backpressure. */
export async function writeFrame(stream: Stream, kind: number, body: Uint8Array, signal: AbortSignal): Promise<void> {
  const bytes = encodeFrame(kind, body)
  for (let offset = 0; offset < bytes.length; offset += SEND_CHUNK_BYTES) {
    signal.throwIfAborted()
    if (!stream.send(bytes.subarray(offset, offset + SEND_CHUNK_BYTES))) await stream.onDrain({ signal })
  }
}

/**
 * Closes the local side of a stream without waiting for the peer's acknowledgement. Aborts the
 * stream if closing fails.
 */
export function closeStream(stream: Stream): void {
  stream.close().catch((error: unknown) => stream.abort(asError(error)))
}

/**
 * Converts a rejection reason into an Error. WebSockets reject with their 'error' event, which by
 * design carries no details.
 */
export function asError(cause: unknown): Error {
  if (cause instanceof Error) return cause
  return new Error(cause instanceof Event ? 'the address is not reachable' : String(cause))
}

/** Returns at least the first `count` bytes, which may span several chunks. */
function peek(chunks: readonly Uint8Array[], count: number): Uint8Array {
  const first = chunks[0]!
  return first.length >= count ? first : concat(chunks, count)
}

/** Copies the first `size` bytes of the chunks into one array. */
function concat(chunks: readonly Uint8Array[], size: number): Uint8Array {
  const all = new Uint8Array(size)
  let offset = 0
  for (const chunk of chunks) {
    if (offset >= size) break
    all.set(chunk.subarray(0, size - offset), offset)
    offset += chunk.length
  }
  return all
}
