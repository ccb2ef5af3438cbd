/**
 * Implements `ProofApi`, which verifies proof files. It needs only the browser's signature
 * verifier, not a node or a network.
 */
import type { ProofApi, Result } from '../bridge/api'
import type { ProofReport } from '../core/proof/check'
import { checkProof, signatureChecks } from '../core/proof/check'
import { parseProofFile } from '../core/proof/file'
import { VerificationCache } from '../core/crypto/verificationCache'
import { createPrefetch, createSyncVerifier } from '../core/crypto/verifier'
import type { AsyncFastVerifier } from '../core/crypto/verifier'

const SENTENCES: Record<string, string> = {
  'not-json': 'This is no proof file: it is not JSON. Paste the whole text, braces included.',
  'bad-format': 'This is JSON, but no proof file of Quorumble.',
  'bad-version': 'This proof file was made by another version.',
  'too-large': 'This is longer than any proof file.'
}

export class ProofChecker implements ProofApi {
  readonly #cache = new VerificationCache()

  /** @param fast the platform's fast verifier, or null if it has none */
  constructor(readonly fast: Promise<AsyncFastVerifier | null>) {}

  async check(text: string): Promise<Result<ProofReport>> {
    const file = parseProofFile(text)
    if (!file.ok) return { ok: false, code: file.code, message: SENTENCES[file.code] ?? `A field does not look as it should. ${file.detail}.` }
    const options = { cache: this.#cache, fast: await this.fast }
    await createPrefetch(options)(signatureChecks(file.value))
    return { ok: true, value: checkProof(file.value, createSyncVerifier({ cache: this.#cache, fast: null })) }
  }
}
