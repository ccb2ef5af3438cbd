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
import type { Clock } from '#node/clock'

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

/** A task that is due. The tasks form a list, oldest first. */
interface DueTask {
  readonly since: number
  /** Null once the task has run or was cancelled. */
  callback: (() => void) | null
  next: DueTask | null
}

export class TaskQueue implements Clock {
  /** The oldest task that is due or running. */
  #first: DueTask | null = null
  #last: DueTask | null = null
  #isRunning = false
  #time = Date.now()
  #readAt = { system: this.#time, monotonic: performance.now() }

  now(): number {
    const system = Date.now()
    const monotonic = performance.now()
    const oldest = this.#first?.since ?? Infinity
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
    const start = this.now()
    let timer: NodeJS.Timeout | undefined
    let task: DueTask | undefined
    const enqueueIfDue = (now: number): void => {
      const remaining = start + ms - now
      if (remaining > 0) timer = setTimeout(() => enqueueIfDue(this.now()), Math.min(remaining, MAX_TIMER_MS))
      else this.#enqueue((task = { since: now, callback, next: null }))
    }
    enqueueIfDue(start)
    return () => {
      clearTimeout(timer)
      if (task !== undefined) this.#remove(task)
    }
  }

  #enqueue(task: DueTask): void {
    if (this.#first === null) this.#first = task
    else this.#last!.next = task
    this.#last = task
    if (!this.#isRunning) void this.#run()
  }

  #remove(task: DueTask): void {
    // Read the clock first, so that the time for which this task held it back does not count later.
    this.now()
    task.callback = null
    while (this.#first?.callback === null) {
      const done: DueTask = this.#first
      this.#first = done.next
      // Whoever still holds this task's cancel function must not keep all later tasks in memory.
      done.next = null
    }
  }

  async #run(): Promise<void> {
    this.#isRunning = true
    try {
      let sliceEnd = 0
      for (let task = this.#first; task !== null; task = this.#first) {
        if (performance.now() >= sliceEnd) {
          await setImmediate()
          sliceEnd = performance.now() + SLICE_MS
        }
        try {
          task.callback?.()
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
