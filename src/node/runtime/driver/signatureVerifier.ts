/**
 * Sets up a node's signature verifier. Its counters show how many signatures the cache and the
 * compute thread handle.
 */
import type { SignatureCountView } from '#shared/views/diagnostics'
import type { ComputeThread } from '#core/crypto/computeThread'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier, createOffloadingVerifier } from '#core/crypto/verifier'
import type { AsyncFastVerifier, AsyncVerifier } from '#core/crypto/verifier'

/** The counts shown before any have been collected. */
export const ZERO_SIGNATURE_COUNTS: SignatureCountView = { known: 0, here: 0, elsewhere: 0 }

/**
 * Creates a verifier that checks small batches on this thread and offloads whole blocks to the
 * compute thread, so that the node stays responsive.
 * @param fast the platform's verifier, or null if it has none
 * @param elsewhere the compute thread, or null if there is none
 */
export function createNodeVerifier(
  fast: AsyncFastVerifier | null,
  elsewhere: ComputeThread | null
): { verifier: AsyncVerifier; signatures: () => SignatureCountView } {
  const cache = new VerificationCache()
  const here = createAsyncVerifier({ cache, fast })
  const signatures = (): SignatureCountView => {
    const { hits, misses } = cache.stats()
    return { known: hits, here: misses, elsewhere: elsewhere?.verifiedCount ?? 0 }
  }
  return { verifier: elsewhere === null ? here : createOffloadingVerifier({ cache, here, elsewhere }), signatures }
}
