/**
 * The clock of a testnet. It runs messages and timers in the order in which they become due.
 *
 * The validators share the caller's thread, so on an overloaded machine messages wait for the
 * processor. Validators would mistake that for a lost quorum, and their retries would add to the
 * load. The clock therefore pauses while a task is overdue, and the chain merely slows down.
 * Nodes outside the process follow it as they follow any room's clock.
 *
 * Unless a task is waiting, the clock steps forwards with the system's, because the machine may have
 * slept. It never steps back: while it is ahead, it runs slightly slow on the monotonic clock.
 */
import { setImmediate } from 'node:timers/promises'
import type { Clock } from '../../src/node/clock'

/** How long tasks may run before the event loop gets a turn. */
const SLICE_MS = 5
/** How far the clock may run past a waiting task. It is well below the shortest slot. */
const MAX_OVERDUE_MS = 50
/** The speed of the clock while it is behind the system's. */
const CATCH_UP_RATE = 1.1
/** The speed of the clock while it is ahead of the system's. */
const FALL_BACK_RATE = 0.9
/** The longest delay that a timer supports. */
const MAX_TIMER_MS = 0x7fff_ffff

export class TaskQueue implements Clock {
  /** The tasks that are due or running, oldest first, with the time at which each became due. */
  readonly #due = new Map<() => void, number>()
  #isRunning = false
  #time = Date.now()
  #readAt = { system: this.#time, monotonic: performance.now() }

  now(): number {
    const [system, monotonic] = [Date.now(), performance.now()]
    const [oldest = Infinity] = this.#due.values()
    const unhindered =
      this.#time >= system + 1
        ? this.#time + FALL_BACK_RATE * (monotonic - this.#readAt.monotonic)
        : Math.min(system, this.#time + CATCH_UP_RATE * (system - this.#readAt.system))
    this.#time = Math.max(this.#time, Math.min(unhindered, oldest + MAX_OVERDUE_MS))
    this.#readAt = { system, monotonic }
    return Math.floor(this.#time)
  }

  /** @returns a function that cancels the call */
  after(ms: number, callback: () => void): () => void {
    const task = (): void => callback()
    const at = this.now() + ms
    let timer: NodeJS.Timeout | undefined
    const enqueueWhenDue = (): void => {
      const now = this.now()
      if (now < at) return void (timer = setTimeout(enqueueWhenDue, Math.min(at - now, MAX_TIMER_MS)))
      this.#due.set(task, now)
      if (!this.#isRunning) void this.#run()
    }
    enqueueWhenDue()
    return () => {
      clearTimeout(timer)
      this.#remove(task)
    }
  }

  #remove(task: () => void): void {
    // Read the clock first, so that the time for which this task held it back does not count later.
    this.now()
    this.#due.delete(task)
  }

  async #run(): Promise<void> {
    this.#isRunning = true
    try {
      let sliceEnd = 0
      for (const task of this.#due.keys()) {
        if (performance.now() >= sliceEnd) {
          await setImmediate()
          sliceEnd = performance.now() + SLICE_MS
        }
        try {
          if (this.#due.has(task)) task()
          // A task does most of its work in promise callbacks, which run before the next tick.
          await new Promise(resolve => process.nextTick(resolve))
        } finally {
          this.#remove(task)
        }
      }
    } finally {
      this.#isRunning = false
    }
  }
}
