/**
 * Verifies the signatures of simulated nodes on a separate thread, in parallel with the run. The
 * run continues on the assumption that these signatures are valid, but reports its result only
 * after all are verified. Forged signatures do not come from a node's signer, so the run verifies
 * those itself.
 */
import { verifyZip215 } from '#core/crypto/ed25519'
import type { SignatureCheck } from '#core/crypto/ed25519'
import type { BatchVerifier } from '#core/crypto/verifier'
import { Violation } from './violation.ts'

/**
 * Number of signatures sent to the verifier thread in one batch. A batch takes a few milliseconds,
 * so the end of a run waits no longer than that.
 */
const BATCH_SIZE = 128

export class SignatureAudit {
  readonly verifier: BatchVerifier
  verified = 0
  #invalidCount = 0
  #batch: SignatureCheck[] = []
  readonly #inFlight = new Set<Promise<void>>()

  /**
   * @param verifier runs on another thread. If it fails or is overloaded, this thread verifies the
   *   batch.
   */
  constructor(verifier: BatchVerifier) {
    this.verifier = verifier
  }

  readonly add = (check: SignatureCheck): void => {
    if (this.#batch.push(check) === BATCH_SIZE) this.#send()
  }

  #send(): void {
    const checks = this.#batch
    this.#batch = []
    const verification: Promise<void> = this.verifier
      .verifyBatch(checks)
      .catch(() => checks.map(verifyZip215))
      .then(verdicts => {
        this.verified += checks.length
        this.#invalidCount += checks.filter((_, i) => verdicts[i] !== true).length
        this.#inFlight.delete(verification)
      })
    this.#inFlight.add(verification)
  }

  /** Waits for all verifications. Rejects with a Violation if any signature is invalid. */
  async close(): Promise<void> {
    if (this.#batch.length > 0) this.#send()
    await Promise.all(this.#inFlight)
    if (this.#invalidCount > 0)
      throw new Violation('S3', `${this.#invalidCount} of ${this.verified} signatures that nodes relied on are invalid`)
  }
}
