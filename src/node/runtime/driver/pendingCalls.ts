/**
 * Tracks calls that are answered asynchronously. Each call resolves once, and any that are still
 * pending when the node stops resolve as `stopped`.
 */
import { fail } from '#core/result'
import type { Failure } from '#core/result'

const STOPPED = fail('stopped', 'this node has stopped')
const BUSY = fail('busy', 'too many calls are pending')

export class PendingCalls {
  readonly limit: number
  readonly #open = new Map<number, (answer: unknown) => void>()
  #next = 1
  #ended = false

  /** @param limit the maximum number of pending calls; further calls fail with `busy` */
  constructor(limit: number) {
    this.limit = limit
  }

  /**
   * Opens a call, which resolves when `answer` is called with its id.
   * @param start receives the call's id and starts the work
   */
  ask<T>(start: (id: number) => void): Promise<T | Failure> {
    if (this.#ended) return Promise.resolve(STOPPED)
    if (this.#open.size >= this.limit) return Promise.resolve(BUSY)
    const id = this.#next++
    return new Promise(resolve => {
      this.#open.set(id, answer => resolve(answer as T))
      start(id)
    })
  }

  /** Resolves a call. Duplicate and late answers are ignored. */
  answer(id: number, answer: unknown): void {
    this.#open.get(id)?.(answer)
    this.#open.delete(id)
  }

  /**
   * Resolves a call with the result of `work`. If `work` rejects, the call resolves with a failure
   * that uses the error's code, if it has one.
   */
  answerWith(id: number, work: Promise<unknown>): void {
    void work.then(
      done => this.answer(id, done),
      (error: unknown) => this.answer(id, fail((error as { code?: string }).code ?? 'unexpected', String(error)))
    )
  }

  /**
   * Runs `work` as a tracked call, so that it counts towards the limit and resolves early if the
   * node stops.
   */
  track<T>(work: () => Promise<T>): Promise<T | Failure> {
    return this.ask(id => this.answerWith(id, work()))
  }

  end(): void {
    this.#ended = true
    for (const id of this.#open.keys()) this.answer(id, STOPPED)
  }
}
