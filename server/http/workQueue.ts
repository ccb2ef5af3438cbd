/**
 * Gives one room a bounded part of each turn of the event loop. A block needs many turns to become final, so one room
 * that handled a thousand requests in each would stall all the others.
 */

/** The time that a queue may use in one turn. Node accepts one connection per turn, so turns must be short. */
const SLICE_MS = 2
/** The most jobs of a queue in one turn. It bounds the work that they leave for later turns, which is not measured. */
export const MAX_JOBS_PER_TURN = 16
/** The most time that a queue has to make up for. More is likelier to be a pause of the whole process than work. */
const MAX_DEBT_MS = 200

export class WorkQueue {
  readonly #jobs = new Set<() => void>()
  readonly #isContended: () => boolean
  readonly #group: Set<WorkQueue>
  readonly #now: () => number
  /** The time that is left for the next turn. A job that overruns it makes the queue skip turns. */
  #creditMs = 0

  /**
   * @param isContended whether anything else needs the thread. If not, a job runs at once.
   * @param group the busy ones of the queues that share one slice
   */
  constructor(isContended: () => boolean, group = new Set<WorkQueue>(), now = () => performance.now()) {
    this.#isContended = isContended
    this.#group = group
    this.#now = now
  }

  /**
   * Jobs run in order. The queue has no limit of its own, because each connection waits for its job.
   * @returns a function that withdraws the job
   */
  add(job: () => void): () => void {
    if (this.#jobs.size === 0 && !this.#isContended()) job()
    else {
      this.#jobs.add(job)
      if (!this.#group.has(this)) this.#planTurn()
    }
    return () => void this.#jobs.delete(job)
  }

  /** Each job has an immediate of its own, so its promises have settled, and are counted, before the next begins. */
  #planTurn(): void {
    this.#group.add(this)
    const sliceMs = SLICE_MS / this.#group.size
    this.#creditMs = Math.min(sliceMs, this.#creditMs + sliceMs)
    let startedAt: number | undefined
    const usedMs = (): number => (startedAt === undefined ? 0 : this.#now() - startedAt)
    const runNext = (): void => {
      const [job] = this.#jobs
      if (job === undefined || usedMs() >= this.#creditMs) return
      startedAt ??= this.#now()
      this.#jobs.delete(job)
      job()
    }
    if (this.#creditMs > 0) for (let i = 0; i < MAX_JOBS_PER_TURN; i++) setImmediate(runNext)
    setImmediate(() => {
      this.#creditMs = Math.max(-MAX_DEBT_MS, this.#creditMs - usedMs())
      if (this.#jobs.size > 0) this.#planTurn()
      else this.#group.delete(this)
    })
  }
}
