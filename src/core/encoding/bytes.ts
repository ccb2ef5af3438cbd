/**
 * Helpers that encode, compare and concatenate byte strings. They use only ECMAScript and
 * @noble/hashes, so they behave identically in a page, a worker, Node and the simulator.
 */
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'

/** Matches an even number of hex digits in either case, without a `0x` prefix or whitespace. */
const HEX = /^(?:[0-9a-fA-F]{2})*$/

export {
  /** Encodes bytes as lower-case hex, the only text form used for hashes and keys. */
  bytesToHex as toHex,
  /** Concatenates byte arrays into a new array. */
  concatBytes as concat,
  /**
   * Encodes text as UTF-8. A lone surrogate has no UTF-8 form and becomes U+FFFD. Where that
   * matters, validate user text with `text === fromUtf8(utf8(text))`.
   */
  utf8ToBytes as utf8
}

const hexCache = new WeakMap<Uint8Array, string>()

/**
 * Like `toHex`, but caches the result per array, so the array must never be modified afterwards.
 * Use it for hashes, keys and fields of decoded messages, which are repeatedly looked up by their
 * hex form.
 */
export function cachedHex(bytes: Uint8Array): string {
  let hex = hexCache.get(bytes)
  if (hex === undefined) hexCache.set(bytes, (hex = flatHex(bytes)))
  return hex
}

/**
 * Like `toHex`, for a string that is kept. `toHex` appends digit by digit, and engines may store the
 * result as a tree of its pieces, which takes ten times the memory.
 */
export function flatHex(bytes: Uint8Array): string {
  return intern(bytesToHex(bytes))
}

/**
 * Returns an interned copy of the string. JavaScript engines store each property name only once, so
 * a Map can compare such strings by address instead of character by character.
 */
function intern(text: string): string {
  const holder = Object.create(null) as Record<string, true>
  holder[text] = true
  return Object.keys(holder)[0]!
}

/**
 * Decodes lower-case or upper-case hex.
 * @returns null unless the text is an even number of hex digits
 */
export function fromHex(text: string): Uint8Array | null {
  return HEX.test(text) ? hexToBytes(text) : null
}

/** Compares length and content. It does not run in constant time, so never use it on secrets. */
export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a === b) return true
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}

/**
 * Compares unsigned bytes lexicographically; a prefix sorts before any longer string. All nodes use
 * this order to break ties between hashes in the same way. It matches the order of the hex forms.
 * @returns a negative number, zero or a positive number, as `Array.prototype.sort` expects
 */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length)
  for (let i = 0; i < shared; i++) {
    const difference = (a[i] as number) - (b[i] as number)
    if (difference !== 0) return difference
  }
  return a.length - b.length
}

/** The byte for `%`, which must be escaped so that input cannot inject an escape sequence. */
const PERCENT = 0x25

/**
 * Decodes UTF-8 strictly, rejecting overlong forms, surrogates and truncated sequences. A leading
 * U+FEFF is preserved; TextDecoder would drop it, and two byte strings would then decode to the
 * same text.
 *
 * It uses `decodeURIComponent`, whose UTF-8 rules are fixed by ECMA-262 and need no host API. The
 * cost is linear but high for non-ASCII input, so limit the length first.
 * @returns null if the bytes are not well-formed UTF-8
 */
export function fromUtf8(bytes: Uint8Array): string | null {
  let text = ''
  for (const byte of bytes)
    text += byte < 0x80 && byte !== PERCENT ? String.fromCharCode(byte) : `%${byte.toString(16).padStart(2, '0')}`
  try {
    return decodeURIComponent(text)
  } catch {
    return null
  }
}

/**
 * Encodes an unsigned 32-bit integer in little-endian order, as SSZ does.
 * @throws RangeError unless the value is an integer in [0, 2³²)
 */
export function u32le(value: number): Uint8Array {
  if (!Number.isInteger(value) || value < 0 || value > 0xffff_ffff)
    throw new RangeError(`Expected an unsigned 32-bit integer (got ${value}).`)
  return Uint8Array.of(value, value >> 8, value >> 16, value >> 24)
}

/**
 * Encodes an unsigned 64-bit integer in little-endian order, as SSZ does.
 * @throws RangeError if the value is outside [0, 2⁶⁴) or is a number that is not a safe integer
 */
export function u64le(value: bigint | number): Uint8Array {
  if (typeof value === 'number' && !Number.isSafeInteger(value))
    throw new RangeError(`Expected a safe integer or a bigint (got ${value}).`)
  const wide = BigInt(value)
  if (wide < 0n || wide > 0xffff_ffff_ffff_ffffn)
    throw new RangeError(`Expected an unsigned 64-bit integer (got ${value}).`)
  const bytes = new Uint8Array(8)
  new DataView(bytes.buffer).setBigUint64(0, wide, true)
  return bytes
}
