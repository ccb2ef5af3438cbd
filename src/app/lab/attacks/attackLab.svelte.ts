/** The state of an attack screen: one sample run and a measurement, both from one worker. */
import type { SimApi } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { Connection } from '#shared/workers/client'
import { messageOf } from '#shared/text/errorMessage'
import type { Attack, AttackRun } from '#shared/lab/longestChainAttacks'
import type { Sampling } from './measurements.ts'

/** A slider must rest this long before a measurement starts, so that dragging stays smooth. */
const SETTLE_MS = 150

export class AttackLab<Kind extends Attack, Results> {
  readonly connection: Connection<SimApi>
  /** The newest sample, which stays on screen until the next one arrives. */
  sample = $state.raw<{ attack: Kind; number: number; run: AttackRun } | null>(null)
  /** The results so far. Those for the previous settings stay until the first batches are done. */
  results = $state.raw<Results | null>(null)
  /** The fraction of the measurement that is done. */
  progress = $state(0)
  isMeasuring = $state(false)
  failure = $state<string | null>(null)
  #measuring = new AbortController()
  #latestSample = 0

  constructor(connection: Connection<SimApi>) {
    this.connection = connection
    connection.onFailure(message => this.#fail(message))
  }

  async showSample(attack: Kind, seed: number, number: number): Promise<void> {
    const request = ++this.#latestSample
    try {
      const traced = await this.connection.api.traceAttack(attack, seed, number)
      if (request !== this.#latestSample) return
      if (traced.ok) this.sample = { attack, number, run: traced.value }
      else this.#fail(traced.message)
    } catch (error) {
      this.#fail(messageOf(error))
    }
  }

  /** Starts a measurement and cancels the one in progress. */
  async measure(run: (api: SimApi, sampling: Sampling<Results>) => Promise<ApiResult<Results>>): Promise<void> {
    this.#measuring.abort()
    const { signal } = (this.#measuring = new AbortController())
    this.progress = 0
    this.isMeasuring = true
    await new Promise(resolve => setTimeout(resolve, SETTLE_MS))
    const onProgress = (results: Results, progress: number) => {
      this.results = results
      this.progress = progress
    }
    try {
      const measured = await run(this.connection.api, { signal, onProgress })
      if (signal.aborted) return
      if (measured.ok) this.isMeasuring = false
      else this.#fail(measured.message)
    } catch (error) {
      this.#fail(messageOf(error))
    }
  }

  stop(): void {
    this.#measuring.abort()
    if (this.progress === 0) this.results = null
    this.isMeasuring = false
  }

  #fail(message: string): void {
    this.stop()
    this.failure = message
  }

  close(): void {
    this.stop()
    this.connection.close()
  }
}
