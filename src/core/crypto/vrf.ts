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
 * This file verifies, which involves public data only. The prover is in secretKey.ts.
 */
import { equalBytes } from '../bytes'
import { curve } from './curve'
import { POINT_BYTES } from './points'
import { GROUP_ORDER, toNumber } from './scalars'
import { CHALLENGE_BYTES, challengeOf, hashToCurve, outputOf } from './vrfSuite'

/** Length of a proof Gamma ‖ c ‖ s, in bytes: 32 + 16 + 32. */
export const VRF_PROOF_BYTES = 80
/** Length of an output, in bytes: one SHA-512 digest. */
export const VRF_OUTPUT_BYTES = 64

interface Proof {
  gamma: Uint8Array
  c: Uint8Array
  s: Uint8Array
}

/** RFC 9381 §5.4.4, except that Gamma stays encoded. @returns null for a wrong length or s ≥ L */
function splitProof(proof: Uint8Array): Proof | null {
  if (proof.length !== VRF_PROOF_BYTES) return null
  const s = proof.subarray(POINT_BYTES + CHALLENGE_BYTES)
  if (toNumber(s) >= GROUP_ORDER) return null
  return { gamma: proof.subarray(0, POINT_BYTES), c: proof.subarray(POINT_BYTES, POINT_BYTES + CHALLENGE_BYTES), s }
}

/**
 * RFC 9381 §5.3, with the key validated (§5.4.5). Pure: all nodes answer alike for all bytes. Never throws.
 * @param publicKey 32 bytes; a key that is not a canonical point, or one of small order, has no valid proofs
 * @param alpha the input, of any length
 * @returns the 64-byte output, the only one this key has for this input, or null when the proof does not hold
 */
export function verifyVrf(publicKey: Uint8Array, alpha: Uint8Array, proof: Uint8Array): Uint8Array | null {
  const parts = splitProof(proof)
  if (parts === null) return null
  const { gamma, c, s } = parts
  const u = curve.keyCommitment(s, c, publicKey)
  if (u === null) return null
  const h = hashToCurve(curve, publicKey, alpha)
  if (h === null) return null
  const v = curve.commitment(s, h, c, gamma)
  return v !== null && equalBytes(challengeOf(publicKey, h, gamma, u, v), c) ? outputOf(curve, gamma) : null
}

/**
 * RFC 9381 §5.2: the output of a proof that is not checked. For one's own proof; anybody else's goes through `verifyVrf`.
 * @returns 64 bytes, or null when the bytes do not decode as a proof
 */
export function vrfOutput(proof: Uint8Array): Uint8Array | null {
  const parts = splitProof(proof)
  return parts && outputOf(curve, parts.gamma)
}
