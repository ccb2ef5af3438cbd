/**
 * Decodes the byte spans of an encoded message into values that the message catalogue can display.
 */
import type { CatalogueSpan } from '#shared/chain/catalogue'

export type SpanValue =
  | { kind: 'number' | 'time' | 'text'; text: string }
  /**
   * An SSZ offset. `at` is the byte at which the variable-length field starts, counted like
   * `DecodedSpan.at`.
   */
  | { kind: 'offset'; at: number }
  | { kind: 'empty' }
  | { kind: 'bytes' }

export interface DecodedSpan {
  path: string
  /** The index of the span's first byte within the encoded value. */
  at: number
  size: number
  /** The displayed bytes, each as two hex digits. A long span is truncated. */
  bytes: string[]
  reading: SpanValue
}

const DECODER = new TextDecoder('utf-8', { fatal: true })
/** The only schema type that holds a timestamp (Unix time in milliseconds). */
const TIMESTAMP_TYPE = 'uint64 below 2^53'

function decodeLittleEndian(bytes: readonly string[]): bigint {
  return BigInt(`0x${[...bytes].reverse().join('')}`)
}

/** Decodes zero-padded printable text, such as a name. Returns null for any other bytes. */
function decodeText(bytes: readonly string[]): string | null {
  const end = bytes.findLastIndex(byte => byte !== '00') + 1
  try {
    const text = DECODER.decode(Uint8Array.from(bytes.slice(0, end), byte => Number.parseInt(byte, 16)))
    return text !== '' && !/\p{C}/u.test(text) ? text : null
  } catch {
    return null
  }
}

/**
 * Returns the start of the container that holds this field. SSZ offsets are relative to that
 * position.
 */
function startOfParent(spans: readonly PositionedSpan[], path: string): number {
  const parent = path.includes('/') ? path.slice(0, path.lastIndexOf('/') + 1) : ''
  return spans.find(span => span.path.startsWith(parent))?.at ?? 0
}

function decodeSpan({ path, type, size, bytes }: PositionedSpan, spans: readonly PositionedSpan[]): SpanValue {
  if (size === 0) return { kind: 'empty' }
  if (type === 'offset') return { kind: 'offset', at: startOfParent(spans, path) + Number(decodeLittleEndian(bytes)) }
  if (type === TIMESTAMP_TYPE) return { kind: 'time', text: new Date(Number(decodeLittleEndian(bytes))).toISOString() }
  if (type.startsWith('uint')) return { kind: 'number', text: String(decodeLittleEndian(bytes)) }
  const text = bytes.length === size ? decodeText(bytes) : null
  return text === null ? { kind: 'bytes' } : { kind: 'text', text }
}

type PositionedSpan = CatalogueSpan & Pick<DecodedSpan, 'at' | 'bytes'>

export function decodeSpans(spans: readonly CatalogueSpan[]): DecodedSpan[] {
  let end = 0
  const positioned = spans.map(span => ({
    ...span,
    at: (end += span.size) - span.size,
    bytes: span.hex.match(/../g) ?? []
  }))
  return positioned.map(span => ({
    path: span.path,
    at: span.at,
    size: span.size,
    bytes: span.bytes,
    reading: decodeSpan(span, positioned)
  }))
}
