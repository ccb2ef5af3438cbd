import { afterThisTask } from './afterThisTask.ts'
import { MAX_FOLLOWER_REQUESTS, MAX_QUEUED_FOLLOWER_REQUESTS } from './limits.ts'

/**
 * Lets a server answer a few of its followers' requests at a time, in the order of their arrival.
 * A hall that joins at once would otherwise have most of its requests refused, and send them again.
 */
export class RequestQueue {
  #running = 0
  /** Each entry starts a waiting request. */
  readonly #waiting = new Set<() => void>()

  get isFull(): boolean {
    return this.#waiting.size >= MAX_QUEUED_FOLLOWER_REQUESTS
  }

  /** Runs `work` when its turn comes. */
  async run(work: () => Promise<void>): Promise<void> {
    if (this.#running < MAX_FOLLOWER_REQUESTS) this.#running++
    else await new Promise<void>(resolve => this.#waiting.add(resolve))
    try {
      await work()
    } finally {
      const [next] = this.#waiting
      if (next === undefined) this.#running--
      else {
        this.#waiting.delete(next)
        // A new task lets the committee's messages pass a long queue.
        afterThisTask(next)
      }
    }
  }
}
