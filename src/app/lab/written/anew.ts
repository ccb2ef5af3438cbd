/** Tries random seeds to find another run in which a flawed rule fails. */
import type { SimApi } from '../../../bridge/api'
import { byChance } from '../search'
import type { Draw } from '../search'

/** The largest seed to try, which keeps the seed short enough for the URL. */
const SEEDS = 100_000

export class Anew {
  /** Set this to false to stop the search after the current run. */
  isOn = true

  constructor(
    readonly api: Pick<SimApi, 'asWritten'>,
    readonly rule: string,
    readonly draw: Draw = byChance
  ) {}

  /**
   * @param onProgress receives the number of runs tried so far
   * @returns a seed with which the flawed rule fails and the sound rule does not, or null if the
   *   search was stopped
   * @throws Error if the simulator rejects the request
   */
  async run(tell: (tried: number) => void): Promise<number | null> {
    for (let tried = 1; this.isOn; tried++) {
      const seed = 1 + this.draw(SEEDS)
      const result = await this.api.asWritten({ asWritten: this.rule, seed, seeks: true })
      if (!result.ok) throw new Error(result.message)
      tell(tried)
      const { failed } = result.value
      if (failed.written && !failed.sound) return seed
    }
    return null
  }
}
