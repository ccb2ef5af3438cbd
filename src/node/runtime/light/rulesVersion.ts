/** Tracks the rules version for a light node. A room may have upgraded since its genesis. */
import type { Result } from '#core/result'
import { HIGHEST_UPGRADE } from '#core/state/version'
import type { LookupResult } from '../../light/messages.ts'

/** The number of blocks between two proofs of the version. An upgrade takes a block per version. */
const REFRESH_BLOCKS = 8

export class ProvedRulesVersion {
  value: number
  readonly lookUp: (subject: string) => Promise<Result<LookupResult>>
  #askedAt = -REFRESH_BLOCKS
  #isAsking = false

  /** @param value the version in the genesis, which holds until a later one is proved */
  constructor(value: number, lookUp: (subject: string) => Promise<Result<LookupResult>>) {
    this.value = value
    this.lookUp = lookUp
  }

  /** Asks peers for a proof if one is due. A room that cannot upgrade costs no traffic. */
  async refresh(height: number): Promise<void> {
    if (this.value >= HIGHEST_UPGRADE || height === 0 || this.#isAsking || height < this.#askedAt + REFRESH_BLOCKS)
      return
    this.#isAsking = true
    this.#askedAt = height
    const found = await this.lookUp('state/blocks/schemaVersion').finally(() => (this.#isAsking = false))
    if (found.ok) this.value = Math.max(this.value, found.value.value as number)
  }
}
