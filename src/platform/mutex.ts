/** An asynchronous mutex that runs tasks one at a time, in arrival order. */

/**
 * Limit on queued tasks. A node normally has only a few, so reaching the limit means that the disk
 * has hung, and failing is better than queueing without bound.
 */
const MAX_WAITING = 1_024

export class Mutex {
  private tail: Promise<unknown> = Promise.resolve()
  private waiting = 0

  /**
   * Runs `work` once all earlier tasks have settled.
   * @param createOverloadError creates the error to reject with if MAX_WAITING tasks are already
   *   queued
   */
  run<T>(work: () => Promise<T>, createOverloadError: () => Error): Promise<T> {
    if (this.waiting >= MAX_WAITING) return Promise.reject(createOverloadError())
    this.waiting++
    const result = this.tail.then(work).finally(() => {
      this.waiting--
    })
    this.tail = result.catch(() => undefined)
    return result
  }
}
