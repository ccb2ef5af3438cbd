/**
 * Caches signatures and VRF results in tests, without changing their bytes. All nodes of a test run
 * in one process and verify the same proofs, and many tests produce the same blocks. Do not use it
 * in benchmarks.
 */
import { toHex } from '../encoding/bytes.ts'
import type { Signer } from '../crypto/ed25519.ts'
import { GenerationMap } from '../generationMap.ts'
import { ECVRF } from '../crypto/vrfScheme.ts'
import type { VrfScheme } from '../crypto/vrfScheme.ts'

/** The cache size, enough for a few hundred heights with ten nodes. */
const MAX_CACHED_RESULTS = 40_000

type CachedResult = Uint8Array | null
const cache = new GenerationMap<string, { answer: CachedResult }>(MAX_CACHED_RESULTS)

/**
 * Returns the cached or newly computed result for these inputs, as a copy that the caller may
 * modify.
 */
function computeOnce<T extends CachedResult>(operation: string, parts: readonly Uint8Array[], compute: () => T): T {
  const key = [operation, ...parts.map(toHex)].join(' ')
  let found = cache.get(key)
  if (found === undefined) cache.set(key, (found = { answer: compute() }))
  return (found.answer === null ? null : found.answer.slice()) as T
}

/** The production VRF (RFC 9381), with cached verification. */
export const CACHED_VRF: VrfScheme = {
  ...ECVRF,
  verify: (publicKey, alpha, proof) =>
    computeOnce('verify', [publicKey, alpha, proof], () => ECVRF.verify(publicKey, alpha, proof))
}

/** Wraps a signer so that its signatures and VRF proofs are cached. */
export function withSigningCache(signer: Signer): Signer {
  const { publicKey } = signer
  return {
    publicKey,
    sign: message => computeOnce('sign', [publicKey, message], () => signer.sign(message)),
    prove: alpha => computeOnce('prove', [publicKey, alpha], () => signer.prove(alpha))
  }
}
