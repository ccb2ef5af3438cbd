/**
 * Runs a fault search in a separate worker, so playback stays responsive. The result is kept until
 * the user chooses to open it.
 */
import type { SimApi } from '../../bridge/api'
import type { Connection } from '../../bridge/client'
import { messageOf } from '../../bridge/failure'
import type { LabScript } from '../../bridge/lab'
import { byChance, Search } from './search'
import type { Draw, Found } from './search'

export class Hunt {
  /** The number of runs tried since the search started. */
  tried = $state(0)
  isOn = $state(false)
  found = $state.raw<Found | null>(null)
  failure = $state<string | null>(null)
  #search: Search | null = null

  constructor(
    readonly openSim: () => Connection<SimApi>,
    readonly draw: Draw = byChance
  ) {}

  async begin(script: LabScript, cheats: number): Promise<void> {
    const connection = this.openSim()
    // Search at the default block interval, because a longer one shows the same failures and only
    // takes more time.
    const { pace: _, ...quick } = script
    const search = new Search(connection.api, quick, cheats, this.draw)
    this.#search = search
    this.tried = 0
    this.isOn = true
    this.found = this.failure = null
    // A crashed worker never replies, so race the search against the worker's failure.
    const failed = new Promise<never>((_, refuse) => connection.onFailure(message => refuse(new Error(message))))
    try {
      this.found = await Promise.race([search.run(tried => (this.tried = tried)), failed])
    } catch (error) {
      this.failure = messageOf(error)
    }
    search.isOn = false
    connection.close()
    this.isOn = false
  }

  stop(): void {
    if (this.#search !== null) this.#search.isOn = false
  }
}
