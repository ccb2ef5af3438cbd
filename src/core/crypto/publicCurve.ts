/** The curve operations that verification needs, and their implementation by `@noble/ed25519`. */
import { Point } from '@noble/ed25519'
import { bytesToBigInt } from './scalars.ts'

/**
 * Variable-time operations, for public data only. Points are encoded as in RFC 8032 §5.1.2, and
 * other encodings are rejected. Scalars are little-endian and below the group order.
 */
export interface PublicCurve {
  /** True for the canonical encoding of a point that is not of small order. */
  isAcceptableKey(publicKey: Uint8Array): boolean
  /** @returns 8·P, or null if P does not decode */
  clearCofactor(p: Uint8Array): Uint8Array | null
  /** @returns s·B − c·A for the base point B, or null if A is not an acceptable key */
  keyCommitment(s: Uint8Array, c: Uint8Array, publicKey: Uint8Array): Uint8Array | null
  /** @returns s·P − c·Q, or null if either point does not decode */
  commitment(s: Uint8Array, p: Uint8Array, c: Uint8Array, q: Uint8Array): Uint8Array | null
}

function decode(bytes: Uint8Array): Point | null {
  try {
    return Point.fromBytes(bytes, false)
  } catch {
    return null
  }
}

function decodeKey(bytes: Uint8Array): Point | null {
  const point = decode(bytes)
  return point === null || point.isSmallOrder() ? null : point
}

function difference(s: Uint8Array, p: Point | null, c: Uint8Array, q: Point | null): Uint8Array | null {
  if (p === null || q === null) return null
  return p
    .multiplyUnsafe(bytesToBigInt(s))
    .subtract(q.multiplyUnsafe(bytesToBigInt(c)))
    .toBytes()
}

export const NOBLE_CURVE: PublicCurve = {
  isAcceptableKey: publicKey => decodeKey(publicKey) !== null,
  clearCofactor: p => decode(p)?.clearCofactor().toBytes() ?? null,
  keyCommitment: (s, c, publicKey) => difference(s, Point.BASE, c, decodeKey(publicKey)),
  commitment: (s, p, c, q) => difference(s, decode(p), c, decode(q))
}
