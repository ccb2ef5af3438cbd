/**
 * A cheap, insecure stand-in for the verifiable random function (VRF). Its outputs are unique and
 * verifiable like the real ones, but they can be computed without the secret key. No simulated node
 * exploits that, and long runs save 3 ms per proposal. Never use it in a live network.
 */
import { concat, equalBytes } from '#core/encoding/bytes'
import { taggedHash } from '#core/crypto/hash'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import { VRF_PROOF_BYTES } from '#core/crypto/vrf'
import type { VrfScheme } from '#core/crypto/vrfScheme'

function proofOf(publicKey: Uint8Array, alpha: Uint8Array): Uint8Array {
  const proof = new Uint8Array(VRF_PROOF_BYTES)
  proof.set(taggedHash('model-vrf', publicKey, alpha))
  return proof
}

function outputOf(proof: Uint8Array): Uint8Array {
  return concat(taggedHash('model-vrf-low', proof), taggedHash('model-vrf-high', proof))
}

export const MODEL_VRF: VrfScheme = {
  prover(secret) {
    const { publicKey } = createInsecureSigner(secret)
    return alpha => proofOf(publicKey, alpha)
  },
  verify: (publicKey, alpha, proof) => (equalBytes(proof, proofOf(publicKey, alpha)) ? outputOf(proof) : null),
  output: proof => (proof.length === VRF_PROOF_BYTES ? outputOf(proof) : null)
}
