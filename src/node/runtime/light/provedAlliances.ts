/** Fetches the alliances that the node's own record lists, since they outlast the blocks that a light node reads. */
import { cachedHex } from '#core/encoding/bytes'
import { ALLIANCE_OFFERED } from '#core/schema'
import type { AllianceRecord } from '#core/schema'
import type { ProvedSource } from './provedSource.ts'

export class ProvedAlliances {
  readonly source: ProvedSource
  /** As each was when it was proved. Later signatures and breaks are in the recent blocks. */
  records: readonly AllianceRecord[] = []
  /** The height of the last request. One that has failed is repeated after the next block. */
  #askedAt = -1

  constructor(source: ProvedSource) {
    this.source = source
  }

  /** Resolves with whether `records` has changed. */
  async refresh(): Promise<boolean> {
    const { account, head } = this.source.core
    const ids = account.known?.record?.alliances.map(id => cachedHex(id)) ?? []
    // An offer whose time is up may have been accepted while the device slept.
    const isCurrent = ({ status, until }: AllianceRecord) => status !== ALLIANCE_OFFERED || head.height < until
    const held = new Set(this.records.filter(isCurrent).map(({ id }) => cachedHex(id)))
    if (ids.every(id => held.has(id)) || this.#askedAt === head.height) return false
    this.#askedAt = head.height
    const found = await this.source.values(ids.map(id => `alliance/${id}`))
    if (found.ok) this.records = (found.value as AllianceRecord[]).toSorted((a, b) => a.number - b.number)
    return found.ok
  }
}
