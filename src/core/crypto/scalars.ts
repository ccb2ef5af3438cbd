/** Public scalars of edwards25519. These functions share one buffer: never pass them a secret. */
import { Point } from '@noble/ed25519'
import { sha512 } from '@noble/hashes/sha2.js'

/** L, the order of the base point (RFC 8032 §5.1). */
export const GROUP_ORDER = Point.CURVE().n

/** Length of an encoded scalar, in bytes. */
const SCALAR_BYTES = 32

const staged = new Uint8Array(2 * SCALAR_BYTES)
const stagedView = new DataView(staged.buffer)

/** Reads a little-endian number of up to 64 bytes. */
export function bytesToBigInt(bytes: Uint8Array): bigint {
  staged.fill(0).set(bytes)
  return readStaged(bytes.length)
}

function readStaged(length: number): bigint {
  let number = 0n
  for (let at = (length - 1) & ~7; at >= 0; at -= 8) number = (number << 64n) | stagedView.getBigUint64(at, true)
  return number
}

/** Encodes a number below 2²⁵⁶ as 32 little-endian bytes. */
export function bigIntToBytes(number: bigint): Uint8Array {
  for (let at = 0, remaining = number; at < SCALAR_BYTES; at += 8, remaining >>= 64n)
    stagedView.setBigUint64(at, remaining, true)
  return staged.slice(0, SCALAR_BYTES)
}

/** Resetting a hasher from a pristine copy is cheaper than creating one for each short input. */
const [pristine, hasher] = [sha512.create(), sha512.create()]

/** SHA-512 of the concatenated parts, modulo L. */
export function hashToScalar(...parts: Uint8Array[]): bigint {
  pristine._cloneInto(hasher)
  for (const part of parts) hasher.update(part)
  hasher.digestInto(staged)
  return readStaged(staged.length) % GROUP_ORDER
}
