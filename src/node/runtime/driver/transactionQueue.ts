/**
 * Verifies incoming transactions without holding up consensus.
 *
 * Consensus messages never wait here. Occasional transactions are verified at once. When they come
 * faster, they wait in order and are verified in batches, and everything else that has reached the
 * node runs between two batches. A batch is also large enough for the compute thread to take it.
 */
import type { SignatureCheck } from '#core/crypto/ed25519'
import type { AsyncVerifier } from '#core/crypto/verifier'
import { fail } from '#core/result'
import type { Failure } from '#core/result'
import type { Clock } from '../../clock.ts'

/** The number of transactions per second that a node verifies as they arrive, without queueing them. */
export const UNQUEUED_TRANSACTIONS_PER_SECOND = 128
/** The most transactions for which a consensus message has to wait. They take about 10 ms. */
export const TRANSACTION_BATCH_SIZE = 64
/**
 * The most transactions that may wait for verification, which is about a second of work. Further ones
 * are refused as `rate-limited`.
 */
export const MAX_QUEUED_TRANSACTIONS = 4096

const FULL = fail('rate-limited')
const STOPPED = fail('stopped', 'this node has stopped')

interface Waiting {
  readonly checks: readonly SignatureCheck[]
  readonly resolve: (outcome: boolean[] | Failure) => void
}

export class TransactionQueue {
  readonly verifier: AsyncVerifier
  readonly clock: Clock
  /** Oldest first, including the batch that is being verified. */
  readonly #waiting: Waiting[] = []
  /** Recent arrivals, as a leaky bucket. It holds twice the allowance, so a load does not flicker. */
  #load = 0
  #loadAt = 0
  #hasEnded = false

  constructor(verifier: AsyncVerifier, clock: Clock) {
    this.verifier = verifier
    this.clock = clock
  }

  /**
   * Verifies the signatures of one transaction. Queued calls resolve in order.
   * @returns the verdicts, or the failure `rate-limited` or `stopped`
   */
  verify(checks: readonly SignatureCheck[]): Promise<boolean[] | Failure> {
    if (this.#hasEnded) return Promise.resolve(STOPPED)
    if (this.#waiting.length >= MAX_QUEUED_TRANSACTIONS) return Promise.resolve(FULL)
    if (this.#noteArrival() <= UNQUEUED_TRANSACTIONS_PER_SECOND && this.#waiting.length === 0)
      return this.verifier.verifyAll(checks)
    return new Promise(resolve => {
      if (this.#waiting.push({ checks, resolve }) === 1) this.#schedule()
    })
  }

  end(): void {
    this.#hasEnded = true
    for (const { resolve } of this.#waiting.splice(0)) resolve(STOPPED)
  }

  #noteArrival(): number {
    const now = this.clock.now()
    const leaked = (Math.max(0, now - this.#loadAt) * UNQUEUED_TRANSACTIONS_PER_SECOND) / 1000
    this.#loadAt = now
    return (this.#load = Math.min(2 * UNQUEUED_TRANSACTIONS_PER_SECOND, Math.max(0, this.#load - leaked) + 1))
  }

  #schedule(): void {
    this.clock.after(0, () => void this.#verifyBatch())
  }

  async #verifyBatch(): Promise<void> {
    const batch = this.#waiting.slice(0, TRANSACTION_BATCH_SIZE)
    const verdicts = await this.verifier.verifyAll(batch.flatMap(({ checks }) => checks))
    let at = 0
    for (const { checks, resolve } of this.#waiting.splice(0, batch.length))
      resolve(verdicts.slice(at, (at += checks.length)))
    if (this.#waiting.length > 0) this.#schedule()
  }
}
