/** Public scalars of edwards25519. These functions share one buffer: never pass them a secret. */
import { Point } from '@noble/ed25519'
import { sha512 } from '@noble/hashes/sha2.js'

/** L, the order of the base point (RFC 8032 §5.1). */
export const GROUP_ORDER = Point.CURVE().n

/** Length of an encoded scalar, in bytes. */
const SCALAR_BYTES = 32

const staged = new Uint8Array(2 * SCALAR_BYTES)
const stagedWords = new DataView(staged.buffer)

/** Reads a little-endian number of up to 64 bytes. */
export function toNumber(bytes: Uint8Array): bigint {
  staged.fill(0).set(bytes)
  return stagedNumber(bytes.length)
}

function stagedNumber(length: number): bigint {
  let number = 0n
  for (let at = (length - 1) & ~7; at >= 0; at -= 8) number = (number << 64n) | stagedWords.getBigUint64(at, true)
  return number
}

/** Encodes a number below 2²⁵⁶ as 32 little-endian bytes. */
export function numberBytes(number: bigint): Uint8Array {
  for (let at = 0, rest = number; at < SCALAR_BYTES; at += 8, rest >>= 64n) stagedWords.setBigUint64(at, rest, true)
  return staged.slice(0, SCALAR_BYTES)
}

/** Resetting a hasher from a pristine copy is cheaper than creating one for each short input. */
const [pristine, hasher] = [sha512.create(), sha512.create()]

/** SHA-512 of the concatenated parts, modulo L. */
export function hashToScalar(...parts: Uint8Array[]): bigint {
  pristine._cloneInto(hasher)
  for (const part of parts) hasher.update(part)
  hasher.digestInto(staged)
  return stagedNumber(staged.length) % GROUP_ORDER
}
