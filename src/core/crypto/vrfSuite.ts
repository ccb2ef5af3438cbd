/**
 * The hashes of ECVRF-EDWARDS25519-SHA512-TAI that prover and verifier share. Inputs are public.
 */
import { sha512 } from '@noble/hashes/sha2.js'
import { concat, equalBytes } from '../encoding/bytes.ts'
import type { PublicCurve } from './publicCurve.ts'

/** The length of the challenge in a VRF proof, in bytes. RFC 9381 calls it cLen. */
export const CHALLENGE_BYTES = 16

/** The encoding of the neutral point (0, 1). */
const NEUTRAL = new Uint8Array(32).fill(1, 0, 1)

/**
 * Computes SHA-512 over the suite byte 0x03, the purpose byte, the parts and a final 0x00 (RFC 9381
 * §5.4.1.1, §5.4.3, §5.2).
 */
function suiteHash(purpose: 1 | 2 | 3, ...parts: Uint8Array[]): Uint8Array {
  return sha512(concat(Uint8Array.of(3, purpose), ...parts, Uint8Array.of(0)))
}

/**
 * Hashes a key and an input to the point H by try-and-increment (RFC 9381 §5.4.1.1).
 * @returns null if all 256 counters fail, which has probability 2⁻²⁵⁶
 */
export function hashToCurve(curve: PublicCurve, publicKey: Uint8Array, alpha: Uint8Array): Uint8Array | null {
  for (let counter = 0; counter < 256; counter++) {
    const h = curve.clearCofactor(suiteHash(1, publicKey, alpha, Uint8Array.of(counter)).subarray(0, NEUTRAL.length))
    if (h !== null && !equalBytes(h, NEUTRAL)) return h
  }
  return null
}

/**
 * Computes a VRF proof's challenge by hashing the encoded points Y, H, Gamma, U and V (RFC 9381
 * §5.4.3).
 */
export function challengeOf(
  ...points: [y: Uint8Array, h: Uint8Array, gamma: Uint8Array, u: Uint8Array, v: Uint8Array]
): Uint8Array {
  return suiteHash(2, ...points).subarray(0, CHALLENGE_BYTES)
}

/**
 * Computes the VRF output from Gamma (RFC 9381 §5.2). Clearing the cofactor removes any small-order
 * component that the prover added.
 * @returns null if Gamma does not decode
 */
export function outputOf(curve: PublicCurve, gamma: Uint8Array): Uint8Array | null {
  const cleared = curve.clearCofactor(gamma)
  return cleared && suiteHash(3, cleared)
}
