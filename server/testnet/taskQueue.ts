/**
 * Runs a testnet's messages and timers in the order in which they become due, in short slices.
 *
 * The validators share the caller's thread. On an overloaded machine, the slices leave time for the
 * caller's own work and for HTTP requests. A node's timers queue behind the messages already sent,
 * so it cannot resend or poll faster than its peers can answer.
 */
import { setImmediate } from 'node:timers/promises'

/** How long tasks may run before the event loop gets a turn. */
const SLICE_MS = 5

export class TaskQueue {
  /** Oldest first. The senders limit their number. */
  readonly #due = new Set<() => void>()
  #isRunning = false

  /** @returns a function that cancels the call */
  after(ms: number, callback: () => void): () => void {
    const task = (): void => callback()
    const enqueue = (): void => {
      this.#due.add(task)
      if (!this.#isRunning) void this.#run()
    }
    const timer = ms > 0 ? setTimeout(enqueue, Math.min(ms, 0x7fff_ffff)) : void enqueue()
    return () => {
      clearTimeout(timer)
      this.#due.delete(task)
    }
  }

  async #run(): Promise<void> {
    this.#isRunning = true
    try {
      let sliceEnd = 0
      for (const task of this.#due) {
        if (performance.now() >= sliceEnd) {
          await setImmediate()
          sliceEnd = performance.now() + SLICE_MS
        }
        if (!this.#due.delete(task)) continue
        task()
        // A task does most of its work in promise callbacks, which must count towards the slice.
        await new Promise(resolve => process.nextTick(resolve))
      }
    } finally {
      this.#isRunning = false
    }
  }
}
