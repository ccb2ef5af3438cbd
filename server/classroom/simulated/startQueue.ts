/**
 * Starts a thread's students one after another, and only while the thread has time to spare. A
 * thread that falls behind stalls the room, and a stalled room sends even more messages.
 */
import { performance } from 'node:perf_hooks'
import { setTimeout as sleep } from 'node:timers/promises'

/** A thread starts this many students without waiting, which is enough for any experiment. */
const IMMEDIATE_STARTS = 4
/** How long the load is measured before a start. It covers one block at the default pace. */
const WINDOW_MS = 2000
/**
 * The largest share of its time that the thread may have been busy for another student to start. The
 * rest is for the newest students, who do not vote yet, and for the extra messages of an experiment.
 */
const MAX_UTILISATION = 0.5

/** Returns the share of the next `WINDOW_MS` in which this thread is busy. */
async function measureUtilisation(signal: AbortSignal): Promise<number> {
  const before = performance.eventLoopUtilization()
  await sleep(WINDOW_MS, undefined, { signal }).catch(() => undefined)
  return performance.eventLoopUtilization(before).utilization
}

export class StartQueue {
  readonly measure: (signal: AbortSignal) => Promise<number>
  #last: Promise<void> = Promise.resolve()
  #running = 0

  constructor(measure: (signal: AbortSignal) => Promise<number> = measureUtilisation) {
    this.measure = measure
  }

  /**
   * Runs `work` when its turn comes, or never if `cancelled` is aborted first.
   * @param isUrgent whether to start even on a busy thread, because the room is waiting for it
   */
  async run(work: () => Promise<void>, cancelled: AbortSignal, isUrgent: boolean): Promise<void> {
    await (this.#last = this.#last.then(() => this.#admit(cancelled, isUrgent)))
    try {
      if (!cancelled.aborted) await work()
    } finally {
      this.#running--
    }
  }

  async #admit(cancelled: AbortSignal, isUrgent: boolean): Promise<void> {
    while (this.#running >= IMMEDIATE_STARTS && !cancelled.aborted)
      if ((await this.measure(cancelled)) <= MAX_UTILISATION || isUrgent) break
    this.#running++
  }
}
