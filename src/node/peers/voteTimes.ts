/**
 * When votes came in, by this node's own clock: for people, who see a quorum gather. A vote carries no time of its own: what a voter says of its clock nobody could
 * check, and two votes that differ in nothing else would be two messages. Nothing that decides reads this.
 */
import { equalBytes, hexOf } from '../../core/bytes'
import { GenerationMap } from '../../core/crypto/generationMap'
import type { Vote } from '../../core/schema'

/** Blocks whose votes' times are kept, for each kind of vote: twenty heights with some losers. A block has one vote of each validator. */
const MAX_TIMED_BLOCKS = 64

/** In the order in which they came: every vote is noted, and few are ever looked up. */
interface Arrivals {
  voters: Uint8Array[]
  times: number[]
}

export class VoteTimes {
  /** By kind of vote and block. */
  readonly #arrivals: GenerationMap<string, Arrivals>[] = []

  /** Of a vote that has been counted. @param now this node's clock, ms. The first time counts. */
  note({ kind, hash, voter }: Pick<Vote, 'kind' | 'hash' | 'voter'>, now: number): void {
    const blocks = (this.#arrivals[kind] ??= new GenerationMap(MAX_TIMED_BLOCKS))
    let arrivals = blocks.get(hexOf(hash))
    if (arrivals === undefined) blocks.set(hexOf(hash), (arrivals = { voters: [], times: [] }))
    arrivals.voters.push(voter)
    arrivals.times.push(now)
  }

  /** @returns ms since 1970; null: it came within a certificate, or is forgotten */
  at(kind: number, hash: Uint8Array, voter: Uint8Array): number | null {
    const arrivals = this.#arrivals[kind]?.get(hexOf(hash))
    return arrivals?.times[arrivals.voters.findIndex(other => equalBytes(other, voter))] ?? null
  }
}
