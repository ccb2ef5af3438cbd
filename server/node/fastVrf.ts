/**
 * Proves the VRF with libsodium's WebAssembly, which is several times as fast as the JavaScript
 * library and gives the same proofs.
 */
import { vrfProver } from '#core/crypto/secretKey'
import { ECVRF } from '#core/crypto/vrfScheme'
import type { VrfScheme } from '#core/crypto/vrfScheme'
import { loadSodiumMultiply } from '#platform/server/sodiumMultiply'

let loading: Promise<VrfScheme> | undefined

/** Resolves with the JavaScript prover where libsodium cannot run, as in some test sandboxes. */
export function loadFastVrf(): Promise<VrfScheme> {
  return (loading ??= load().catch(() => ECVRF))
}

async function load(): Promise<VrfScheme> {
  const multiply = await loadSodiumMultiply()
  const prover: VrfScheme['prover'] = secret => vrfProver(secret, multiply)
  // A library that loads but does not work must fail here, and not at the node's first proposal.
  prover(new Uint8Array(32))(new Uint8Array(0))
  return { ...ECVRF, prover, multiply }
}
