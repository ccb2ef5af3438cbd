/**
 * Caches signatures and VRF results in tests, without changing their bytes. All nodes of a test run
 * in one process and verify the same proofs, and many tests produce the same blocks. Do not use it
 * in benchmarks.
 */
import { toHex } from '../bytes'
import type { Signer } from '../crypto/ed25519'
import { GenerationMap } from '../crypto/generationMap'
import { ECVRF } from '../crypto/vrfScheme'
import type { VrfScheme } from '../crypto/vrfScheme'

/** The cache size, enough for a few hundred heights with ten nodes. */
const MAX_REMEMBERED = 40_000

type Answer = Uint8Array | null
const known = new GenerationMap<string, { answer: Answer }>(MAX_REMEMBERED)

/**
 * Returns the cached or newly computed result for these inputs, as a copy that the caller may
 * modify.
 */
function once<T extends Answer>(question: string, parts: readonly Uint8Array[], compute: () => T): T {
  const name = [question, ...parts.map(toHex)].join(' ')
  let found = known.get(name)
  if (found === undefined) known.set(name, (found = { answer: compute() }))
  return (found.answer === null ? null : found.answer.slice()) as T
}

/** The production VRF (RFC 9381), with cached verification. */
export const REMEMBERED_VRF: VrfScheme = {
  ...ECVRF,
  verify: (publicKey, alpha, proof) => once('verify', [publicKey, alpha, proof], () => ECVRF.verify(publicKey, alpha, proof))
}

/** Wraps a signer so that its signatures and VRF proofs are cached. */
export function remembering(signer: Signer): Signer {
  const { publicKey } = signer
  return {
    publicKey,
    sign: message => once('sign', [publicKey, message], () => signer.sign(message)),
    prove: alpha => once('prove', [publicKey, alpha], () => signer.prove(alpha))
  }
}
