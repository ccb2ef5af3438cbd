/**
 * The chain's interface to a verifiable random function. All nodes of a network use the same
 * scheme.
 */
import { vrfProver } from './secretKey.ts'
import type { Multiply } from './secretKey.ts'
import { verifyVrf, vrfOutput } from './vrf.ts'

export interface VrfScheme {
  /** The prover's multiplication, if the platform has a faster one. Signatures with noise use it too. */
  readonly multiply?: Multiply
  /**
   * @param secret a 32-byte Ed25519 secret key, which must not be modified afterwards
   * @returns a function that deterministically computes this key's 80-byte proof for an input
   */
  prover(secret: Uint8Array): (alpha: Uint8Array) => Uint8Array
  /**
   * Returns the 64-byte output of the node's own proof without verifying it, or null if the bytes
   * are not a proof.
   */
  output(proof: Uint8Array): Uint8Array | null
  /**
   * Verifies a proof and never throws.
   * @returns the 64-byte output, or null if the proof is invalid
   */
  verify(publicKey: Uint8Array, alpha: Uint8Array, proof: Uint8Array): Uint8Array | null
}

/** ECVRF-EDWARDS25519-SHA512-TAI (RFC 9381). */
export const ECVRF: VrfScheme = { prover: vrfProver, verify: verifyVrf, output: vrfOutput }
