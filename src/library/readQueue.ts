/** Lets a program start many reads at once. A few run, and the others wait their turn. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'

/** The reads that run at once. A light node's other requests need the rest of its sixteen. */
const MAX_RUNNING_READS = 8
/** The reads that may wait their turn, which is more than a full hall has members. */
const MAX_WAITING_READS = 2000

const BUSY: ApiFailure = {
  ok: false,
  code: 'busy',
  message: `${MAX_WAITING_READS} reads are already waiting for their turn. Await some of them before you start more.`
}

export class ReadQueue {
  #running = 0
  /** Each entry starts a waiting read, or ends it with a failure. */
  readonly #waiting: ((failure: ApiFailure | null) => void)[] = []

  async run<T>(read: () => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
    if (this.#running < MAX_RUNNING_READS) this.#running++
    else if (this.#waiting.length >= MAX_WAITING_READS) return BUSY
    else {
      const failure = await new Promise<ApiFailure | null>(resolve => this.#waiting.push(resolve))
      if (failure !== null) return failure
    }
    try {
      const result = await read()
      // Otherwise each batch would wait for a peer in turn, for an hour in all.
      if (!result.ok && result.code === 'no-peer') for (const end of this.#waiting.splice(0)) end(result)
      return result
    } finally {
      // A waiting read takes over this one's place, so the count falls only if none is waiting.
      const startNext = this.#waiting.shift()
      if (startNext === undefined) this.#running--
      else startNext(null)
    }
  }
}
