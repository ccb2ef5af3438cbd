/**
 * Canonical bytes, one decoder. A value has exactly one encoding: what does not re-encode to the same bytes is refused, so that no two
 * spellings of one message exist. Decoding never throws; it gives a value or a typed failure.
 */
import { MAX_BLOCK_BYTES } from './limits'
import { assert, fail, ok } from './result'
import type { Result } from './result'

/** Bytes with the view that reads numbers from them. */
interface ByteViews {
  uint8Array: Uint8Array
  dataView: DataView
}

/** The part of an SSZ type that the codec needs. */
export interface Schema<T> {
  serialize(value: T): Uint8Array
  deserialize(bytes: Uint8Array): T
  value_serializedSize(value: T): number
  value_serializeToBytes(output: ByteViews, offset: number, value: T): number
  value_deserializeFromBytes(data: ByteViews, start: number, end: number): T
}

/** No message is longer: a range reply is the longest, and it is cut to fit. */
const MAX_MESSAGE_BYTES = 8 * MAX_BLOCK_BYTES
/** What is longer gets a buffer of its own. */
const BENCH_BYTES = 64 * 1024

/**
 * Where values become bytes and bytes values. Almost everything that is encoded is some hundred bytes long, and for those a new buffer with its view costs more than the writing.
 * Nothing that is read from here shares its memory.
 */
const bench: ByteViews = viewsOf(new Uint8Array(BENCH_BYTES))

function viewsOf(uint8Array: Uint8Array): ByteViews {
  return { uint8Array, dataView: new DataView(uint8Array.buffer, uint8Array.byteOffset, uint8Array.byteLength) }
}

export function encode<T>(schema: Schema<T>, value: T): Uint8Array {
  const size = schema.value_serializedSize(value)
  if (size > BENCH_BYTES) return schema.serialize(value)
  schema.value_serializeToBytes(bench, 0, value)
  return bench.uint8Array.slice(0, size)
}

/** One byte, and the value behind it. */
export function encodeBehind<T>(first: number, schema: Schema<T>, value: T): Uint8Array {
  const size = 1 + schema.value_serializedSize(value)
  const written = size > BENCH_BYTES ? viewsOf(new Uint8Array(size)) : bench
  written.uint8Array[0] = first
  schema.value_serializeToBytes(written, 1, value)
  return written === bench ? bench.uint8Array.slice(0, size) : written.uint8Array
}

/** @returns whether this value is written with just these bytes */
function isWrittenAs<T>(schema: Schema<T>, value: T, bytes: Uint8Array): boolean {
  if (schema.value_serializedSize(value) !== bytes.length) return false
  const written = bytes.length > BENCH_BYTES ? viewsOf(new Uint8Array(bytes.length)) : bench
  schema.value_serializeToBytes(written, 0, value)
  for (let i = 0; i < bytes.length; i++) if (written.uint8Array[i] !== bytes[i]) return false
  return true
}

function read<T>(schema: Schema<T>, bytes: Uint8Array): T {
  if (bytes.length > BENCH_BYTES) return schema.deserialize(bytes)
  bench.uint8Array.set(bytes)
  return schema.value_deserializeFromBytes(bench, 0, bytes.length)
}

/**
 * @param maxBytes cap for this kind of message, checked before anything is read
 * @returns `too-large`, `malformed` (with the library's reason) or `not-canonical`
 */
export function decode<T>(schema: Schema<T>, bytes: Uint8Array, maxBytes: number = MAX_MESSAGE_BYTES): Result<T> {
  if (bytes.length > maxBytes) return fail('too-large', `${bytes.length} bytes, ${maxBytes} allowed`)
  try {
    const value = read(schema, bytes)
    return isWrittenAs(schema, value, bytes) ? ok(value) : fail('not-canonical')
  } catch (error) {
    return fail('malformed', error instanceof Error ? error.message : String(error))
  }
}

/** Of bytes that this code has written or let in before. */
export function decodeChecked<T>(schema: Schema<T>, bytes: Uint8Array): T {
  const decoded = decode(schema, bytes)
  assert(decoded.ok, 'bytes that were checked before can be read')
  return decoded.value
}
