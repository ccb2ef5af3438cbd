/**
 * Every computation on a real node's secret key: key derivation, signing and VRF proving. The
 * arithmetic is that of `@noble/ed25519`, with its constant-time `multiply`. An import rule keeps
 * this file from reaching our own curve code.
 *
 * Each function takes the 32-byte seed of RFC 8032 §5.1.5 and throws a RangeError for another
 * length.
 */
import { etc, getPublicKey, hashes, Point, sign as nobleSign, utils } from '@noble/ed25519'
import { sha512 } from '@noble/hashes/sha2.js'
import { NOBLE_CURVE } from './publicCurve'
import { challengeOf, hashToCurve } from './vrfSuite'

hashes.sha512 = sha512

const { n: order } = Point.CURVE()

// Converts between little-endian bytes and integers by way of hex strings, because the library does
// not export its own conversions.
const fromLittleEndian = (bytes: Uint8Array): bigint => BigInt(`0x${etc.bytesToHex(Uint8Array.from(bytes).reverse())}`)
const toLittleEndian = (scalar: bigint): Uint8Array => etc.hexToBytes(scalar.toString(16).padStart(64, '0')).reverse()

export const publicKeyOf = (secret: Uint8Array): Uint8Array => getPublicKey(secret)

/** Signs as in RFC 8032 §5.1.6. The message should start with a domain tag and the network id. */
export const sign = (message: Uint8Array, secret: Uint8Array): Uint8Array => nobleSign(message, secret)

/**
 * Creates a VRF prover as in RFC 9381 §5.1. It uses the deterministic nonce of §5.4.2.2, so the
 * same input always gives the same proof.
 * @returns a function from an input of any length to the 80-byte proof Gamma ‖ c ‖ s
 */
export function vrfProver(secret: Uint8Array): (alpha: Uint8Array) => Uint8Array {
  const { scalar, prefix, pointBytes: publicKey } = utils.getExtendedPublicKey(secret)
  return alpha => {
    const hBytes = hashToCurve(NOBLE_CURVE, publicKey, alpha)
    if (hBytes === null) throw new Error('The VRF input does not hash to a curve point.')
    const h = Point.fromBytes(hBytes)
    const nonce = etc.mod(fromLittleEndian(sha512(etc.concatBytes(prefix, hBytes))), order)
    const gamma = h.multiply(scalar).toBytes()
    const c = challengeOf(publicKey, hBytes, gamma, Point.BASE.multiply(nonce).toBytes(), h.multiply(nonce).toBytes())
    return etc.concatBytes(gamma, c, toLittleEndian(etc.mod(nonce + fromLittleEndian(c) * scalar, order)))
  }
}
