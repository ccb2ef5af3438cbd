/**
 * A BigInt reference implementation of the ZIP215 signature rules, for tests. It is written from
 * the curve equation and shares only the hash function with the production verifiers.
 */
import { sha512 } from '@noble/hashes/sha2.js'
import { concat } from '../encoding/bytes.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'

/** The prime modulus of the field. */
const P = 2n ** 255n - 19n
/** The order of the base point. */
export const L = 2n ** 252n + 27742317777372353535851937790883648493n

function mod(value: bigint, modulus = P): bigint {
  const remainder = value % modulus
  return remainder < 0n ? remainder + modulus : remainder
}

function power(base: bigint, exponent: bigint): bigint {
  let result = 1n
  for (let square = base, remainder = exponent; remainder > 0n; remainder >>= 1n, square = mod(square * square))
    if (remainder & 1n) result = mod(result * square)
  return result
}

const invert = (value: bigint): bigint => power(value, P - 2n)
/** The curve is −x² + y² = 1 + D·x²·y². */
const D = mod(-121665n * invert(121666n))
const ROOT_OF_MINUS_ONE = power(2n, (P - 1n) / 4n)

/** A point in projective coordinates, where x = X/Z and y = Y/Z. */
export interface Point {
  readonly X: bigint
  readonly Y: bigint
  readonly Z: bigint
}

const NEUTRAL: Point = { X: 0n, Y: 1n, Z: 1n }

/** Adds two points. The formula is complete, so it also handles doubling and the neutral point. */
export function add(a: Point, b: Point): Point {
  const Z = mod(a.Z * b.Z)
  const x = mod(a.X * b.X)
  const y = mod(a.Y * b.Y)
  const product = mod(D * x * y)
  const less = mod(Z * Z - product)
  const more = mod(Z * Z + product)
  return {
    X: mod(Z * less * mod((a.X + a.Y) * (b.X + b.Y) - x - y)),
    Y: mod(Z * more * mod(y + x)),
    Z: mod(less * more)
  }
}

export function multiply(point: Point, factor: bigint): Point {
  let result = NEUTRAL
  for (let double = point, remainder = factor; remainder > 0n; remainder >>= 1n, double = add(double, double))
    if (remainder & 1n) result = add(result, double)
  return result
}

const isNeutral = ({ X, Y, Z }: Point): boolean => X === 0n && Y === Z

export const toLittleEndian = (value: bigint): Uint8Array =>
  Uint8Array.from({ length: 32 }, (_, i) => Number((value >> BigInt(8 * i)) & 0xffn))
export const fromLittleEndian = (bytes: Uint8Array): bigint =>
  bytes.reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n)

const SIGN = 1n << 255n

/**
 * Decodes a point and accepts non-canonical encodings, in which y ≥ P or x = 0 has its sign bit
 * set.
 * @returns Null if no point has this y coordinate.
 */
function decode(bytes: Uint8Array): Point | null {
  const number = fromLittleEndian(bytes)
  const y = mod(number % SIGN)
  const square = mod((y * y - 1n) * invert(D * y * y + 1n))
  let x = power(square, (P + 3n) / 8n)
  if (mod(x * x) !== square) x = mod(x * ROOT_OF_MINUS_ONE)
  if (mod(x * x) !== square) return null
  return { X: (x & 1n) === number / SIGN ? x : mod(-x), Y: y, Z: 1n }
}

/** Returns every encoding of this point, starting with the canonical one. */
export function encodings({ X, Y, Z }: Point): Uint8Array[] {
  const x = mod(X * invert(Z))
  const y = mod(Y * invert(Z))
  const signs = x === 0n ? [0n, SIGN] : [(x & 1n) * SIGN]
  return [y, y + P].filter(value => value < SIGN).flatMap(value => signs.map(sign => toLittleEndian(value + sign)))
}

export const encode = (point: Point): Uint8Array => encodings(point)[0]!

export const BASE = decode(toLittleEndian(mod(4n * invert(5n))))!

/** The eight points whose order divides 8, computed as the multiples of a point of order 8. */
export const SMALL_ORDER: readonly Point[] = ((): Point[] => {
  for (let y = 2n; ; y++) {
    const point = decode(toLittleEndian(y))
    const small = point === null ? NEUTRAL : multiply(point, L)
    if (!isNeutral(multiply(small, 4n))) return Array.from({ length: 8 }, (_, i) => multiply(small, BigInt(i)))
  }
})()

/**
 * Computes the challenge k of the verification equation from the bytes as received, without
 * re-encoding them.
 */
export const challengeOf = (r: Uint8Array, publicKey: Uint8Array, message: Uint8Array): bigint =>
  mod(fromLittleEndian(sha512(concat(r, publicKey, message))), L)

/**
 * Verifies a signature under ZIP215. The key has 32 bytes and the signature 64, S < L, A and R may
 * be any encodings of curve points, and [8][S]B = [8]R + [8][k]A.
 */
export function isValidSignature({ publicKey, message, signature }: SignatureCheck): boolean {
  if (publicKey.length !== 32 || signature.length !== 64) return false
  const r = signature.subarray(0, 32)
  const s = fromLittleEndian(signature.subarray(32))
  const points = { key: decode(publicKey), r: decode(r) }
  if (s >= L || points.key === null || points.r === null) return false
  const right = add(points.r, multiply(points.key, challengeOf(r, publicKey, message)))
  // The two sides are equal after multiplication by 8 exactly when their difference has small
  // order.
  const difference = add(multiply(BASE, s), { ...right, X: mod(-right.X) })
  return isNeutral(multiply(difference, 8n))
}
