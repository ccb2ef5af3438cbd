/** Tries random seeds to find another run in which a flawed rule fails. */
import type { SimApi } from '#shared/api'
import { secureRandomInt } from '../search/faultSearch.ts'
import type { RandomInt } from '../search/faultSearch.ts'

/** The largest seed to try, which keeps the seed short enough for the URL. */
const MAX_SEED = 100_000

export class FailingSeedSearch {
  readonly api: Pick<SimApi, 'asWritten'>
  readonly rule: string
  readonly randomInt: RandomInt
  /** Set this to false to stop the search after the current run. */
  isRunning = true

  constructor(api: Pick<SimApi, 'asWritten'>, rule: string, randomInt: RandomInt = secureRandomInt) {
    this.api = api
    this.rule = rule
    this.randomInt = randomInt
  }

  /**
   * @param onProgress receives the number of runs tried so far
   * @returns a seed with which the flawed rule fails and the sound rule does not, or null if the
   *   search was stopped
   * @throws Error if the simulator rejects the request
   */
  async run(onProgress: (tried: number) => void): Promise<number | null> {
    for (let tried = 1; this.isRunning; tried++) {
      const seed = 1 + this.randomInt(MAX_SEED)
      const result = await this.api.asWritten({ asWritten: this.rule, seed, seeks: true })
      if (!result.ok) throw new Error(result.message)
      onProgress(tried)
      const { failed } = result.value
      if (failed.written && !failed.sound) return seed
    }
    return null
  }
}
