/**
 * Runs a fault search in a separate worker, so playback stays responsive. The result is kept until
 * the user chooses to open it.
 */
import type { SimApi } from '#shared/api'
import type { Connection } from '#shared/workers/client'
import { messageOf } from '#shared/text/errorMessage'
import type { LabScript } from '#shared/lab/lab'
import { secureRandomInt, FaultSearch } from './faultSearch.ts'
import type { RandomInt, SearchResult } from './faultSearch.ts'

export class BackgroundSearch {
  readonly openSim: () => Connection<SimApi>
  readonly randomInt: RandomInt
  /** The number of runs tried since the search started. */
  tried = $state(0)
  isRunning = $state(false)
  found = $state.raw<SearchResult | null>(null)
  failure = $state<string | null>(null)
  #search: FaultSearch | null = null

  constructor(openSim: () => Connection<SimApi>, randomInt: RandomInt = secureRandomInt) {
    this.openSim = openSim
    this.randomInt = randomInt
  }

  async start(script: LabScript, byzantineCount: number): Promise<void> {
    const connection = this.openSim()
    // Search at the default block interval, because a longer one shows the same failures and only
    // takes more time.
    const { pace: _, ...atDefaultPace } = script
    const search = new FaultSearch(connection.api, atDefaultPace, byzantineCount, this.randomInt)
    this.#search = search
    this.tried = 0
    this.isRunning = true
    this.found = this.failure = null
    // A crashed worker never replies, so race the search against the worker's failure.
    const failed = new Promise<never>((_, reject) => connection.onFailure(message => reject(new Error(message))))
    try {
      this.found = await Promise.race([search.run(tried => (this.tried = tried)), failed])
    } catch (error) {
      this.failure = messageOf(error)
    }
    search.isRunning = false
    connection.close()
    this.isRunning = false
  }

  stop(): void {
    if (this.#search !== null) this.#search.isRunning = false
  }
}
