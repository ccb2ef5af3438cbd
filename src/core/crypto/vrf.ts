/**
 * Verifies proofs of ECVRF-EDWARDS25519-SHA512-TAI (RFC 9381 §5.5, suite 0x03). This verifiable
 * random function has exactly one output per key and input. Only the key holder can compute the
 * output, and any node can verify it.
 *
 * The output is unique, but the proof is not. The key holder can create other proofs for the same
 * input, by choosing another nonce or adding a small-order point to Gamma, and they all verify with
 * the same output. Derive randomness only from outputs, because the proof bytes and any hash of
 * them are open to grinding.
 *
 * A key of small order has the same output for every input, and anyone can prove it. Verification
 * rejects such keys (RFC 9381 §5.4.5), even if the caller has not validated the key. Points must
 * have the canonical encoding of RFC 8032 §5.1.3; the more permissive decoding for signatures
 * (ed25519.ts) does not apply.
 *
 * This file handles only public data. The prover is in secretKey.ts.
 */
import { equalBytes } from '../encoding/bytes.ts'
import { curve } from './curve.ts'
import { POINT_BYTES } from './points.ts'
import { GROUP_ORDER, bytesToBigInt } from './scalars.ts'
import { CHALLENGE_BYTES, challengeOf, hashToCurve, outputOf } from './vrfSuite.ts'

/** Length of a proof Gamma ‖ c ‖ s, in bytes: 32 + 16 + 32. */
export const VRF_PROOF_BYTES = 80
/** Length of an output, in bytes: one SHA-512 digest. */
export const VRF_OUTPUT_BYTES = 64

interface Proof {
  gamma: Uint8Array
  c: Uint8Array
  s: Uint8Array
}

/**
 * Splits a proof as in RFC 9381 §5.4.4, but leaves Gamma encoded.
 * @returns null if the length is wrong or s ≥ L
 */
function splitProof(proof: Uint8Array): Proof | null {
  if (proof.length !== VRF_PROOF_BYTES) return null
  const s = proof.subarray(POINT_BYTES + CHALLENGE_BYTES)
  if (bytesToBigInt(s) >= GROUP_ORDER) return null
  return { gamma: proof.subarray(0, POINT_BYTES), c: proof.subarray(POINT_BYTES, POINT_BYTES + CHALLENGE_BYTES), s }
}

/**
 * Verifies a proof (RFC 9381 §5.3) and validates the key (§5.4.5). The function is pure and never
 * throws, so all nodes get the same result for any bytes.
 * @param publicKey 32 bytes; a non-canonical or small-order key has no valid proofs
 * @param alpha the input, of any length
 * @returns the unique 64-byte output for this key and input, or null if the proof is invalid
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
 * Returns the output of a proof without verifying it (RFC 9381 §5.2). Use it only for the node's
 * own proofs, and `verifyVrf` for all others.
 * @returns 64 bytes, or null if the bytes do not decode as a proof
 */
export function vrfOutput(proof: Uint8Array): Uint8Array | null {
  const parts = splitProof(proof)
  return parts && outputOf(curve, parts.gamma)
}
