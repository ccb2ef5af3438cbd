/** Lets rooms wake one after another, so that a hundred at once do not stall those that are awake. */

/** The next room waits no longer than this for one that is slow to open, such as one with a large state. */
const MAX_WAIT_MS = 1000

export class WakingLine {
  #free: Promise<void> = Promise.resolve()

  async inTurn<T>(wake: () => Promise<T>): Promise<T> {
    const before = this.#free
    const { promise, resolve }: PromiseWithResolvers<void> = Promise.withResolvers()
    this.#free = promise
    await before
    const timer = setTimeout(resolve, MAX_WAIT_MS)
    try {
      return await wake()
    } finally {
      clearTimeout(timer)
      resolve()
    }
  }
}
