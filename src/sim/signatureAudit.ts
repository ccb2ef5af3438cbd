/**
 * Verifies what the nodes of a run sign beside the run, on another thread. The run takes these signatures to hold and does not wait; it has no result before all of them have. What a
 * liar forges is no signer's work, and is judged on the spot.
 */
import { verifyZip215 } from '../core/crypto/ed25519'
import type { SignatureCheck } from '../core/crypto/ed25519'
import type { BatchJudge } from '../core/crypto/verifier'
import { Violation } from './violation'

/** Signatures that go to the other thread together: some milliseconds of its work, which is all that the end of a run waits for. */
const BATCH = 128

export class SignatureAudit {
  verified = 0
  #refused = 0
  #batch: SignatureCheck[] = []
  readonly #underWay = new Set<Promise<void>>()

  /** @param elsewhere where it fails or has too much to do, signatures are verified here */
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

  /** Waits for all verdicts. Rejects with a Violation unless every one is yes. */
  async close(): Promise<void> {
    if (this.#batch.length > 0) this.#send()
    await Promise.all(this.#underWay)
    if (this.#refused > 0) throw new Violation('S3', `${this.#refused} of ${this.verified} signatures that nodes have counted on do not hold`)
  }
}
