/**
 * Implements `ProofApi`, which verifies proof files. It needs only the browser's signature
 * verifier, not a node or a network.
 */
import type { CheckedProof, ProofApi } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { checkProof, signatureChecks } from '#core/proofs/checkProofFile'
import { proofBacking } from '#core/proofs/proofBacking'
import { parseProofFile } from '#core/proofs/proofFile'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createPrefetch, createSyncVerifier } from '#core/crypto/verifier'
import type { AsyncFastVerifier } from '#core/crypto/verifier'
import { describeBacking } from '#node/views/backingSentences'
import { proofStatement } from '#node/views/proofStatement'

const PARSE_ERROR_MESSAGES: Record<string, string> = {
  'not-json': 'This is not a proof file because it is not valid JSON. Paste the whole text, including the braces.',
  'bad-format': 'This is valid JSON, but it is not a Quorumble proof file.',
  'bad-version': 'This proof file was created by a different version of Quorumble.',
  'too-large': 'This text is too large to be a proof file.'
}

export class ProofChecker implements ProofApi {
  readonly fast: Promise<AsyncFastVerifier | null>
  readonly #cache = new VerificationCache()

  /** @param fast the platform's fast verifier, or null if it has none */
  constructor(fast: Promise<AsyncFastVerifier | null>) {
    this.fast = fast
  }

  async check(text: string): Promise<ApiResult<CheckedProof>> {
    const file = parseProofFile(text)
    if (!file.ok)
      return {
        ok: false,
        code: file.code,
        message: PARSE_ERROR_MESSAGES[file.code] ?? `The proof file has an invalid field. ${file.detail}.`
      }
    const options = { cache: this.#cache, fast: await this.fast }
    await createPrefetch(options)(signatureChecks(file.value))
    const report = checkProof(file.value, createSyncVerifier({ cache: this.#cache, fast: null }))
    if (!report.ok) return { ok: true, value: { ...report, statement: null, backing: null } }
    const backing = proofBacking(file.value)
    const statement = { ...proofStatement(file.value, report), trust: describeBacking(backing, report) }
    return { ok: true, value: { ...report, statement, backing } }
  }
}
