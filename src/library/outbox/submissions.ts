/** The calls of `submit` that have no answer yet. One is not accepted until it is signed, so no store has it. */
import type { TransactionIntent } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { Submission } from '#shared/chain/intents'
import { copyArgument } from '../plainArguments.ts'
import type { OutboxEntry } from './outboxStore.ts'

/** The most calls of `submit` that wait to be signed. */
const MAX_WAITING_SUBMISSIONS = 1024

const BUSY: ApiFailure = {
  ok: false,
  code: 'busy',
  message: `${MAX_WAITING_SUBMISSIONS} calls of submit() are waiting already. Wait for some of them.`
}

export interface WaitingSubmission {
  /** What is stored once it is signed. */
  readonly entry: OutboxEntry
  readonly intent: TransactionIntent
  /** Set once it has waited long enough for the node to become ready. */
  isOverdue: boolean
  readonly answer: (result: ApiResult<Submission> | Promise<ApiResult<Submission>>) => void
}

export class WaitingSubmissions {
  private readonly onOverdue: () => void
  readonly #waiting = new Set<WaitingSubmission>()

  constructor(onOverdue: () => void) {
    this.onOverdue = onOverdue
  }

  /** Oldest first. */
  get all(): WaitingSubmission[] {
    return [...this.#waiting]
  }

  get isEmpty(): boolean {
    return this.#waiting.size === 0
  }

  /**
   * @param startTimeout starts the wait for the node to become ready, and returns a function that cancels it
   * @returns the answer
   */
  async add(
    entry: OutboxEntry,
    intent: TransactionIntent,
    startTimeout: (onTimeout: () => void) => () => void
  ): Promise<ApiResult<Submission>> {
    if (this.#waiting.size >= MAX_WAITING_SUBMISSIONS) return BUSY
    const copy = copyArgument('submit', intent)
    if (!copy.ok) return copy
    return new Promise(resolve => {
      const cancelTimeout = startTimeout(() => {
        submission.isOverdue = true
        this.onOverdue()
      })
      const answer: WaitingSubmission['answer'] = result => {
        cancelTimeout()
        this.#waiting.delete(submission)
        resolve(result)
      }
      const submission = { entry, intent: copy.value, isOverdue: false, answer }
      this.#waiting.add(submission)
    })
  }

  failAll(failure: ApiFailure): void {
    for (const { answer } of this.all) answer(failure)
  }
}
