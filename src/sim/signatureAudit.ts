/**
 * Verifies the signatures that simulated nodes create on another thread, in parallel with the run.
 * The run assumes that they are valid and does not wait, but it has no result until all of them are
 * verified. Forged signatures do not come from a signer, so the run verifies them itself.
 */
import { verifyZip215 } from '../core/crypto/ed25519'
import type { SignatureCheck } from '../core/crypto/ed25519'
import type { BatchJudge } from '../core/crypto/verifier'
import { Violation } from './violation'

/**
 * Number of signatures sent to the other thread together. A batch takes a few milliseconds, which
 * is all that the end of a run has to wait.
 */
const BATCH = 128

export class SignatureAudit {
  verified = 0
  #refused = 0
  #batch: SignatureCheck[] = []
  readonly #underWay = new Set<Promise<void>>()

  /**
   * @param verifier runs on another thread. If it fails or is overloaded, this thread verifies the
   *   batch.
   */
  constructor(readonly elsewhere: BatchJudge) {}

  readonly add = (check: SignatureCheck): void => {
    if (this.#batch.push(check) === BATCH) this.#send()
  }

  #send(): void {
    const checks = this.#batch
    this.#batch = []
    const judged: Promise<void> = this.elsewhere
      .judge(checks)
      .catch(() => checks.map(verifyZip215))
      .then(verdicts => {
        this.verified += checks.length
        this.#refused += checks.filter((_, i) => verdicts[i] !== true).length
        this.#underWay.delete(judged)
      })
    this.#underWay.add(judged)
  }

  /** Waits for all verifications. Rejects with a Violation if any signature is invalid. */
  async close(): Promise<void> {
    if (this.#batch.length > 0) this.#send()
    await Promise.all(this.#underWay)
    if (this.#refused > 0) throw new Violation('S3', `${this.#refused} of ${this.verified} signatures that nodes relied on are invalid`)
  }
}
