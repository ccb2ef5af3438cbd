/**
 * Every computation on a real node's secret key: key derivation, signing and VRF proving. The
 * arithmetic is that of `@noble/ed25519`, with its constant-time `multiply`, unless the platform
 * supplies another audited library. An import rule keeps this file from reaching our own curve code.
 *
 * Each function takes the 32-byte seed of RFC 8032 §5.1.5 and throws a RangeError for another
 * length.
 */
import { etc, getPublicKey, hashes, Point, sign as nobleSign, utils } from '@noble/ed25519'
import { sha512 } from '@noble/hashes/sha2.js'
import { NOBLE_CURVE } from './publicCurve.ts'
import { challengeOf, hashToCurve } from './vrfSuite.ts'

hashes.sha512 = sha512

const { n: order } = Point.CURVE()

// Converts between little-endian bytes and integers by way of hex strings, because the library does
// not export its own conversions.
const fromLittleEndian = (bytes: Uint8Array): bigint => BigInt(`0x${etc.bytesToHex(Uint8Array.from(bytes).reverse())}`)
const toLittleEndian = (scalar: bigint): Uint8Array => etc.hexToBytes(scalar.toString(16).padStart(64, '0')).reverse()
const hashToScalar = (...parts: Uint8Array[]): bigint =>
  etc.mod(fromLittleEndian(sha512(etc.concatBytes(...parts))), order)

export const publicKeyOf = (secret: Uint8Array): Uint8Array => getPublicKey(secret)

/** Signs as in RFC 8032 §5.1.6. The message should start with a domain tag and the network id. */
export const sign = (message: Uint8Array, secret: Uint8Array): Uint8Array => nobleSign(message, secret)

/**
 * Multiplies a point by a secret scalar in constant time. The point is encoded and of prime order,
 * and is the base point if omitted. The scalar is little-endian, positive and below the group order.
 */
export type Multiply = (scalar: Uint8Array, point?: Uint8Array) => Uint8Array

const nobleMultiply: Multiply = (scalar, point) =>
  (point === undefined ? Point.BASE : Point.fromBytes(point)).multiply(fromLittleEndian(scalar)).toBytes()

/** The length of the random bytes that a hedged signature takes. */
const NOISE_BYTES = 32

/** Draws the random bytes for one hedged signature. A core never calls this, but gets them in an input. */
export const freshNoise = (): Uint8Array => etc.randomBytes(NOISE_BYTES)

/**
 * Creates a signer whose signatures of one message differ, and which every verifier accepts. It follows
 * RFC 8032 §5.1.6, but also hashes `noise` into the nonce, which no library of ours offers. The nonce still
 * depends on the secret prefix and the message, so repeated or public noise does not endanger the key.
 */
export function hedgedSigner(
  secret: Uint8Array,
  multiply = nobleMultiply
): (message: Uint8Array, noise: Uint8Array) => Uint8Array {
  const { scalar, prefix, pointBytes: publicKey } = utils.getExtendedPublicKey(secret)
  return (message, noise) => {
    if (noise.length !== NOISE_BYTES) throw new RangeError(`The noise must have ${NOISE_BYTES} bytes.`)
    // The noise comes first. After the prefix, it would give the nonce of a plain signature of noise ‖ message,
    // and two signatures with one nonce reveal the key.
    const nonce = hashToScalar(noise, prefix, message)
    const r = multiply(toLittleEndian(nonce))
    return etc.concatBytes(r, toLittleEndian(etc.mod(nonce + hashToScalar(r, publicKey, message) * scalar, order)))
  }
}

/**
 * Creates a VRF prover as in RFC 9381 §5.1. It uses the deterministic nonce of §5.4.2.2, so the
 * same input always gives the same proof.
 * @returns a function from an input of any length to the 80-byte proof Gamma ‖ c ‖ s
 */
export function vrfProver(secret: Uint8Array, multiply = nobleMultiply): (alpha: Uint8Array) => Uint8Array {
  const { scalar, prefix, pointBytes: publicKey } = utils.getExtendedPublicKey(secret)
  return alpha => {
    const h = hashToCurve(NOBLE_CURVE, publicKey, alpha)
    if (h === null) throw new Error('The VRF input does not hash to a curve point.')
    const nonce = hashToScalar(prefix, h)
    const k = toLittleEndian(nonce)
    const gamma = multiply(toLittleEndian(scalar), h)
    const c = challengeOf(publicKey, h, gamma, multiply(k), multiply(k, h))
    return etc.concatBytes(gamma, c, toLittleEndian(etc.mod(nonce + fromLittleEndian(c) * scalar, order)))
  }
}
