/**
 * The signature validity rule (explained in ed25519.ts) and its two drivers. The synchronous driver
 * serves the simulator, and the asynchronous one serves WebCrypto, which only returns promises. The
 * rule is written once, as a generator that yields when it needs the fast verifier's result.
 */
import type { SignatureCheck } from './ed25519.ts'
import { isWellFormed, verifyZip215 } from './ed25519.ts'
import type { VerificationCache } from './verificationCache.ts'

/**
 * The minimum number of uncached signatures for which a batch is sent to another thread. Smaller
 * batches are verified locally, because the round trip costs as much as several verifications.
 */
const MIN_OFFLOADED_CHECKS = 16

/**
 * The maximum number of signatures passed to the platform's verifier in one batch. The platform has
 * few threads for verification, and the page must stay responsive between batches.
 */
const PREFETCH_BATCH_SIZE = 256

/**
 * The platform's own Ed25519 verifier, called synchronously. A signature that it accepts is valid.
 * A signature that it rejects is checked again under the ZIP215 rules. The verifier must never
 * accept a signature that ZIP215 rejects. It must return false instead of throwing.
 */
export interface SyncFastVerifier {
  verify(check: SignatureCheck): boolean
}

/** The asynchronous form of `SyncFastVerifier`. The promise never rejects. */
export interface AsyncFastVerifier {
  verify(check: SignatureCheck): Promise<boolean>
}

export interface SyncVerifier {
  verify(check: SignatureCheck): boolean
}

export interface AsyncVerifier {
  /**
   * Returns the verdicts in the order of the checks and never rejects. Limit the number of checks
   * first, because each invalid signature takes the slow path. Do not modify the arrays until the
   * promise resolves.
   */
  verifyAll(checks: readonly SignatureCheck[]): Promise<boolean[]>
}

export interface VerifierOptions<Fast> {
  cache: VerificationCache
  /**
   * Null if the platform has no fast verifier. Verification is then slower, with the same verdicts.
   */
  fast: Fast | null
}

/**
 * The one rule that decides whether a signature is valid:
 *
 * - If the check is malformed or S ≥ L, it is invalid.
 * - If a verdict is cached, that verdict applies.
 * - If the fast verifier accepts it, it is valid.
 * - Otherwise ZIP215 decides.
 *
 * The generator yields when it needs the fast verifier. Resume it with that verifier's result, or
 * with false if there is none. It returns the verdict.
 */
function* signatureRule(check: SignatureCheck, cache: VerificationCache): Generator<void, boolean, boolean> {
  if (!isWellFormed(check)) return false
  const key = cache.keyOf(check)
  const known = cache.get(key)
  if (known !== undefined) return known
  const verdict = (yield) || verifyZip215(check)
  cache.set(key, verdict)
  return verdict
}

/**
 * Creates the simulator's synchronous verifier. The fast verifier is node:crypto in Node, and there
 * is none in a browser.
 */
export function createSyncVerifier({ cache, fast }: VerifierOptions<SyncFastVerifier>): SyncVerifier {
  return {
    verify(check) {
      const rule = signatureRule(check, cache)
      let step = rule.next(false)
      while (!step.done) step = rule.next(fast !== null && fast.verify(check))
      return step.value
    }
  }
}

/**
 * Creates the asynchronous verifier of a live node, which uses WebCrypto if the origin provides it.
 */
export function createAsyncVerifier({ cache, fast }: VerifierOptions<AsyncFastVerifier>): AsyncVerifier {
  async function verify(check: SignatureCheck): Promise<boolean> {
    const rule = signatureRule(check, cache)
    let step = rule.next(false)
    while (!step.done) step = rule.next(fast !== null && (await fast.verify(check)))
    return step.value
  }
  return { verifyAll: checks => Promise.all(checks.map(verify)) }
}

/** Applies the full signature rule on a dedicated thread, so its verdicts are final. */
export interface BatchVerifier {
  /**
   * @param checks well-formed checks
   * @returns the verdicts in the same order; rejects if the thread is unavailable
   */
  verifyBatch(checks: readonly SignatureCheck[]): Promise<boolean[]>
}

/**
 * Creates a verifier that sends large batches to another thread, so that this thread can execute
 * one block while the signatures of the next are verified. Both threads give the same verdicts. If
 * the other thread fails, the batch is verified locally.
 */
export function createOffloadingVerifier({
  cache,
  here,
  elsewhere
}: {
  cache: VerificationCache
  here: AsyncVerifier
  elsewhere: BatchVerifier
}): AsyncVerifier {
  return {
    async verifyAll(checks) {
      if (checks.length < MIN_OFFLOADED_CHECKS) return here.verifyAll(checks)
      const keys = checks.map(check => (isWellFormed(check) ? cache.keyOf(check) : null))
      const uncached = new Map<string, SignatureCheck>()
      keys.forEach((key, i) => {
        if (key !== null && !cache.has(key)) uncached.set(key, checks[i]!)
      })
      if (uncached.size < MIN_OFFLOADED_CHECKS) return here.verifyAll(checks)
      const results = await elsewhere.verifyBatch([...uncached.values()]).catch(() => null)
      if (results === null) return here.verifyAll(checks)
      const verdicts = new Map([...uncached.keys()].map((key, i) => [key, results[i] === true]))
      for (const [key, verdict] of verdicts) cache.set(key, verdict)
      // A cached result may have been evicted while this function awaited the other thread.
      const known = keys.map(key => (key === null ? false : (verdicts.get(key) ?? cache.get(key))))
      return known.every(verdict => verdict !== undefined) ? known : here.verifyAll(checks)
    }
  }
}

/**
 * Creates a function that verifies signatures in advance and caches the results for a synchronous
 * verifier. This helps on platforms whose fast verifier is asynchronous. If a result is late or has
 * been evicted, the synchronous verifier computes the same result itself.
 * @returns a function that resolves once all given checks are verified; it never rejects and never
 *   verifies a signature twice
 */
export function createPrefetch(
  options: VerifierOptions<AsyncFastVerifier>
): (checks: readonly SignatureCheck[]) => Promise<void> {
  const { cache } = options
  const verifier = createAsyncVerifier(options)
  return async checks => {
    const uncached = new Map<string, SignatureCheck>()
    for (const check of checks) {
      if (!isWellFormed(check)) continue
      const key = cache.keyOf(check)
      if (!cache.has(key)) uncached.set(key, check)
    }
    const distinct = [...uncached.values()]
    for (let i = 0; i < distinct.length; i += PREFETCH_BATCH_SIZE)
      await verifier.verifyAll(distinct.slice(i, i + PREFETCH_BATCH_SIZE))
  }
}
