/**
 * ECVRF-EDWARDS25519-SHA512-TAI (RFC 9381 §5.5, suite 0x03): a random number per key and input that only the holder of the key can compute, of which
 * there is exactly one, and which everybody can check.
 *
 * What is unique is the output, not the proof. Whoever holds the key can make other proofs for one input, by taking another nonce or by adding a point
 * of small order to Gamma, and all of them verify with the same output. So only outputs may feed randomness; the bytes of a proof, or a hash over them,
 * can be ground.
 *
 * A key of small order has the same output for every input, and everybody can prove it; such keys are refused (RFC 9381 §5.4.5), also when nobody has
 * validated the key before. Points have one encoding here, that of RFC 8032 §5.1.3; the wider decoding of signatures (ed25519.ts) does not apply.
 *
 * Multiplications by a secret do the same curve operations whatever the secret is (points.ts); scalars are the engine's big integers, and what these tell by their timing, no JavaScript can
 * hide. Those of a verification take short cuts, since all their numbers are public.
 */
import { sha512 } from '@noble/hashes/sha2.js'
import { concat, equalBytes } from '../bytes'
import { BASE, commitment, expandSecret, GROUP_ORDER, hashToScalar, multiplesOfKey, numberBytes, secretMultiple, toNumber } from './curve'
import { clearCofactor, decodePoint, encodePoint, Multiples, newPoint, POINT_BYTES } from './points'

/** Length of a proof Gamma ‖ c ‖ s, in bytes: 32 + 16 + 32. */
export const VRF_PROOF_BYTES = 80
/** Length of an output, in bytes: one SHA-512 digest. */
export const VRF_OUTPUT_BYTES = 64

/** Length of a challenge, in bytes: cLen of the suite. */
const CHALLENGE_BYTES = 16

const [h, gamma] = [newPoint(), newPoint()]
/** A prover multiplies H twice, which is worth some rows; a verifier multiplies each point once. */
const [proversH, verifiersH, gammas] = [new Multiples(4), new Multiples(1), new Multiples(1)]

/** The purposes of a hash, its second byte (RFC 9381 §5.4.1.1, §5.4.3, §5.2). The first byte is the suite. */
type Purpose = 1 | 2 | 3

/** SHA-512 in the frame of the suite: 0x03 ‖ purpose ‖ parts ‖ 0x00. */
function suiteHash(purpose: Purpose, ...parts: Uint8Array[]): Uint8Array {
  return sha512(concat(Uint8Array.of(3, purpose), ...parts, Uint8Array.of(0)))
}

/**
 * RFC 9381 §5.4.1.1, try and increment: a point of the prime-order group that nobody knows as a multiple of another. Time depends on key and input;
 * both are public.
 * @returns the encoding of what `h` is now; null when all 256 counters fail, which has probability 2⁻²⁵⁶ and which prover and verifier see alike
 */
function hashToCurve(publicKey: Uint8Array, alpha: Uint8Array): Uint8Array | null {
  for (let counter = 0; counter < 256; counter++) {
    if (decodePoint(h, suiteHash(1, publicKey, alpha, Uint8Array.of(counter)).subarray(0, POINT_BYTES)) && clearCofactor(h)) return encodePoint(h)
  }
  return null
}

/** RFC 9381 §5.4.3: 16 bytes over the encoded points Y, H, Gamma, U, V. */
function challengeOf(...points: [y: Uint8Array, h: Uint8Array, gamma: Uint8Array, u: Uint8Array, v: Uint8Array]): Uint8Array {
  return suiteHash(2, ...points).subarray(0, CHALLENGE_BYTES)
}

/** RFC 9381 §5.2: the output that belongs to `gamma`, which is used up. The cofactor removes what a prover may have added of small order. */
function takeOutput(): Uint8Array {
  clearCofactor(gamma)
  return suiteHash(3, encodePoint(gamma))
}

interface Proof {
  gammaBytes: Uint8Array
  c: Uint8Array
  s: Uint8Array
}

/** RFC 9381 §5.4.4; sets `gamma`. @returns null for a wrong length, a Gamma that does not decode, or s ≥ L */
function decodeProof(proof: Uint8Array): Proof | null {
  if (proof.length !== VRF_PROOF_BYTES) return null
  const gammaBytes = proof.subarray(0, POINT_BYTES)
  const s = proof.subarray(POINT_BYTES + CHALLENGE_BYTES)
  if (toNumber(s) >= GROUP_ORDER || !decodePoint(gamma, gammaBytes)) return null
  return { gammaBytes, c: proof.subarray(POINT_BYTES, POINT_BYTES + CHALLENGE_BYTES), s }
}

/**
 * RFC 9381 §5.1, with the deterministic nonce of §5.4.2.2: equal arguments give equal bytes.
 * @param secretKey the 32-byte seed of an Ed25519 key (RFC 8032 §5.1.5), the one that also signs
 * @returns from the input, of any length, to the 80-byte proof Gamma ‖ c ‖ s
 * @throws RangeError unless the secret has 32 bytes
 */
export function vrfProver(secretKey: Uint8Array): (alpha: Uint8Array) => Uint8Array {
  const { scalar, prefix, publicKey } = expandSecret(secretKey)
  return alpha => {
    const hBytes = hashToCurve(publicKey, alpha)
    if (hBytes === null) throw new Error('no counter gives a point')
    const nonce = hashToScalar(prefix, hBytes)
    const gammaBytes = secretMultiple(proversH.fill(h), scalar)
    const c = challengeOf(publicKey, hBytes, gammaBytes, secretMultiple(BASE, nonce), secretMultiple(proversH, nonce))
    return concat(gammaBytes, c, numberBytes((nonce + toNumber(c) * scalar) % GROUP_ORDER))
  }
}

/**
 * RFC 9381 §5.3, with the key validated (§5.4.5). Pure: all nodes answer alike for all bytes. Never throws.
 * @param publicKey 32 bytes; a key that is not a canonical point, or one of small order, has no valid proofs
 * @param alpha the input, of any length
 * @returns the 64-byte output, the only one this key has for this input, or null when the proof does not hold
 */
export function verifyVrf(publicKey: Uint8Array, alpha: Uint8Array, proof: Uint8Array): Uint8Array | null {
  const decoded = decodeProof(proof)
  const y = multiplesOfKey(publicKey)
  if (decoded === null || y === null) return null
  const hBytes = hashToCurve(publicKey, alpha)
  if (hBytes === null) return null
  const { gammaBytes, c, s } = decoded
  const u = commitment(s, BASE, c, y)
  const v = commitment(s, verifiersH.fill(h), c, gammas.fill(gamma))
  return equalBytes(challengeOf(publicKey, hBytes, gammaBytes, u, v), c) ? takeOutput() : null
}

/**
 * RFC 9381 §5.2: the output of a proof that is not checked. For one's own proof; anybody else's goes through `verifyVrf`.
 * @returns 64 bytes, or null when the bytes do not decode as a proof
 */
export function vrfOutput(proof: Uint8Array): Uint8Array | null {
  return decodeProof(proof) && takeOutput()
}
