/**
 * Canonical SSZ encoding and decoding. Each value has exactly one encoding, because the decoder
 * rejects bytes that do not re-encode to themselves. `decode` never throws; it returns a value or a
 * typed failure.
 */
import { MAX_BLOCK_BYTES } from '../limits.ts'
import { assert, fail, ok } from '../result.ts'
import type { Result } from '../result.ts'

/** A byte array and a DataView over the same memory. */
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

/**
 * The default size limit for decoding, in bytes. The largest message is the reply to a request for
 * a range of blocks, and that reply is truncated to fit.
 */
const MAX_MESSAGE_BYTES = 8 * MAX_BLOCK_BYTES
/** Size of the scratch buffer. Longer values get their own buffer. */
const SCRATCH_BYTES = 64 * 1024

/**
 * A buffer that all encoding and decoding calls reuse. Most values are only a few hundred bytes
 * long. For such values, allocating a new buffer and DataView would cost more than the encoding.
 * Results never share memory with this buffer.
 */
const scratch: ByteViews = viewsOf(new Uint8Array(SCRATCH_BYTES))

function viewsOf(uint8Array: Uint8Array): ByteViews {
  return { uint8Array, dataView: new DataView(uint8Array.buffer, uint8Array.byteOffset, uint8Array.byteLength) }
}

export function encode<T>(schema: Schema<T>, value: T): Uint8Array {
  const size = schema.value_serializedSize(value)
  if (size > SCRATCH_BYTES) return schema.serialize(value)
  schema.value_serializeToBytes(scratch, 0, value)
  return scratch.uint8Array.slice(0, size)
}

/** Encodes `value` after a single prefix byte. */
export function encodeWithPrefix<T>(prefix: number, schema: Schema<T>, value: T): Uint8Array {
  const size = 1 + schema.value_serializedSize(value)
  const output = size > SCRATCH_BYTES ? viewsOf(new Uint8Array(size)) : scratch
  output.uint8Array[0] = prefix
  schema.value_serializeToBytes(output, 1, value)
  return output === scratch ? scratch.uint8Array.slice(0, size) : output.uint8Array
}

/** Returns whether `value` encodes to exactly `bytes`. */
function encodesTo<T>(schema: Schema<T>, value: T, bytes: Uint8Array): boolean {
  if (schema.value_serializedSize(value) !== bytes.length) return false
  const output = bytes.length > SCRATCH_BYTES ? viewsOf(new Uint8Array(bytes.length)) : scratch
  schema.value_serializeToBytes(output, 0, value)
  for (let i = 0; i < bytes.length; i++) if (output.uint8Array[i] !== bytes[i]) return false
  return true
}

function read<T>(schema: Schema<T>, bytes: Uint8Array): T {
  if (bytes.length > SCRATCH_BYTES) return schema.deserialize(bytes)
  scratch.uint8Array.set(bytes)
  return schema.value_deserializeFromBytes(scratch, 0, bytes.length)
}

/**
 * Decodes untrusted bytes.
 * @param maxBytes size limit for this kind of message, checked before any byte is read
 * @returns the value, or the failure `too-large`, `malformed` (with the SSZ library's reason) or
 *   `not-canonical`
 */
export function decode<T>(schema: Schema<T>, bytes: Uint8Array, maxBytes: number = MAX_MESSAGE_BYTES): Result<T> {
  if (bytes.length > maxBytes)
    return fail('too-large', `the data has ${bytes.length} bytes, but the limit is ${maxBytes}`)
  try {
    const value = read(schema, bytes)
    return encodesTo(schema, value, bytes) ? ok(value) : fail('not-canonical')
  } catch (error) {
    return fail('malformed', error instanceof Error ? error.message : String(error))
  }
}

/** Decodes bytes that this node has encoded or validated earlier. A failure is a bug and throws. */
export function decodeTrusted<T>(schema: Schema<T>, bytes: Uint8Array): T {
  const decoded = decode(schema, bytes)
  assert(decoded.ok, 'previously validated bytes must decode')
  return decoded.value
}
