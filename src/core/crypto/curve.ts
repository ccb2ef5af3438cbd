/** What signatures and the random function share of the curve: scalars, and the multiples of the base point and of keys. */
import { sha512 } from '@noble/hashes/sha2.js'
import { toHex } from '../bytes'
import { clearCofactor, decodePoint, encodePoint, Multiples, newPoint, POINT_BYTES, subtractPoint } from './points'

/** L, the order of the base point (RFC 8032 §5.1). */
export const GROUP_ORDER = 2n ** 252n + 27742317777372353535851937790883648493n

/** Keys whose multiples are kept: twice a full set of voters. Another key costs as much as three signatures, once. */
export const MAX_KEY_TABLES = 256
/** Rows of a key's table, 23 kB in all; twice as many would save a twentieth of the time. */
const KEY_ROWS = 16
/** Rows of the base point's table, which everything uses. */
const BASE_ROWS = 32

const staged = new Uint8Array(2 * POINT_BYTES)
const stagedWords = new DataView(staged.buffer)

/** A little-endian number of up to 64 bytes. */
export function toNumber(bytes: Uint8Array): bigint {
  staged.fill(0).set(bytes)
  return stagedNumber(bytes.length)
}

function stagedNumber(length: number): bigint {
  let number = 0n
  for (let at = (length - 1) & ~7; at >= 0; at -= 8) number = (number << 64n) | stagedWords.getBigUint64(at, true)
  return number
}

/** 32 bytes, little-endian, of a number below 2²⁵⁶. */
export function numberBytes(number: bigint): Uint8Array {
  for (let at = 0, rest = number; at < POINT_BYTES; at += 8, rest >>= 64n) stagedWords.setBigUint64(at, rest, true)
  return staged.slice(0, POINT_BYTES)
}

/** One hasher begins anew as a copy of the other: a new one costs more than a short input. */
const [unused, hasher] = [sha512.create(), sha512.create()]

/** SHA-512 of the parts in a row, modulo L. */
export function hashToScalar(...parts: Uint8Array[]): bigint {
  unused._cloneInto(hasher)
  for (const part of parts) hasher.update(part)
  hasher.digestInto(staged)
  return stagedNumber(staged.length) % GROUP_ORDER
}

const [left, right] = [newPoint(), newPoint()]
// y = 4/5.
decodePoint(left, new Uint8Array(POINT_BYTES).fill(0x66).fill(0x58, 0, 1))
export const BASE = new Multiples(BASE_ROWS).fill(left)

/** n·P for a secret n below L, encoded. */
export const secretMultiple = (p: Multiples, n: bigint): Uint8Array => encodePoint(p.times(left, numberBytes(n), true))

/** s·P − c·Q for public numbers below L, encoded: what a signature and a proof have committed to. */
export function commitment(s: Uint8Array, p: Multiples, c: Uint8Array, q: Multiples): Uint8Array {
  subtractPoint(p.times(left, s, false), q.times(right, c, false))
  return encodePoint(left)
}

/** By key, the one that was used last at the end. */
const keyTables = new Map<string, Multiples>()

/** @returns the multiples of a key, good until the next call; null for what is no canonical point, and for one of small order */
export function multiplesOfKey(publicKey: Uint8Array): Multiples | null {
  const name = toHex(publicKey)
  let table = keyTables.get(name)
  if (table === undefined) {
    if (!isAcceptableKey(publicKey)) return null
    decodePoint(left, publicKey)
    table = freeTable().fill(left)
  }
  keyTables.delete(name)
  keyTables.set(name, table)
  return table
}

function freeTable(): Multiples {
  if (keyTables.size < MAX_KEY_TABLES) return new Multiples(KEY_ROWS)
  const [name, table] = keyTables.entries().next().value!
  keyTables.delete(name)
  return table
}

/** May this key be registered? 32 bytes, the canonical encoding of a curve point, and not one of the eight points of small order. */
export const isAcceptableKey = (publicKey: Uint8Array): boolean => decodePoint(left, publicKey) && clearCofactor(left)

/** What RFC 8032 §5.1.5 makes of a seed: it costs as much as a signature, so whoever signs again and again keeps it. */
export interface SecretScalar {
  readonly scalar: bigint
  /** Seeds the nonces of signatures and proofs. */
  readonly prefix: Uint8Array
  readonly publicKey: Uint8Array
}

/** @throws RangeError unless the secret has 32 bytes */
export function expandSecret(secret: Uint8Array): SecretScalar {
  if (secret.length !== POINT_BYTES) throw new RangeError(`a secret of ${secret.length} bytes`)
  const hash = sha512(secret)
  hash[0]! &= 248
  hash[31] = (hash[31]! & 127) | 64
  const scalar = toNumber(hash.subarray(0, POINT_BYTES)) % GROUP_ORDER
  return { scalar, prefix: hash.slice(POINT_BYTES), publicKey: secretMultiple(BASE, scalar) }
}
