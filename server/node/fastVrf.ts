/**
 * Proves the VRF with libsodium's WebAssembly, which is several times as fast as the JavaScript
 * library and gives the same proofs. It is too large for the page.
 */
import { vrfProver } from '../../src/core/crypto/secretKey'
import type { Multiply } from '../../src/core/crypto/secretKey'
import { ECVRF } from '../../src/core/crypto/vrfScheme'
import type { VrfScheme } from '../../src/core/crypto/vrfScheme'

let loading: Promise<VrfScheme> | undefined

/** Resolves with the JavaScript prover where libsodium cannot run, as in some test sandboxes. */
export function loadFastVrf(): Promise<VrfScheme> {
  return (loading ??= load().catch(() => ECVRF))
}

async function load(): Promise<VrfScheme> {
  const { default: sodium } = await import('libsodium-wrappers-sumo')
  await sodium.ready
  const multiply: Multiply = (scalar, point) =>
    point === undefined
      ? sodium.crypto_scalarmult_ed25519_base_noclamp(scalar)
      : sodium.crypto_scalarmult_ed25519_noclamp(scalar, point)
  const prover: VrfScheme['prover'] = secret => vrfProver(secret, multiply)
  // A library that loads but does not work must fail here, and not at the node's first proposal.
  prover(new Uint8Array(32))(new Uint8Array(0))
  return { ...ECVRF, prover }
}
