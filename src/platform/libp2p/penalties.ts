import { PENALTY_SCORE } from './gossip.ts'
import { MAX_PENALISED_PEERS, PENALTY_HALF_LIFE_MS } from './limits.ts'

/** Tracks the penalties that the node has given its peers. Penalties decay exponentially. */
export class Penalties {
  readonly #points = new Map<string, { points: number; at: number }>()

  add(peer: string, now: number): void {
    const points = this.#pointsOf(peer, now) + 1
    this.#points.delete(peer)
    this.#points.set(peer, { points, at: now })
    if (this.#points.size > MAX_PENALISED_PEERS) this.#points.delete(this.#points.keys().next().value!)
  }

  /** Returns the peer's application-specific gossip score, which is at most 0. */
  score(peer: string, now: number): number {
    return -PENALTY_SCORE * this.#pointsOf(peer, now)
  }

  #pointsOf(peer: string, now: number): number {
    const entry = this.#points.get(peer)
    // A negative age, after the clock was set back, would multiply the points and ban the peer.
    return entry ? entry.points * 0.5 ** (Math.abs(now - entry.at) / PENALTY_HALF_LIFE_MS) : 0
  }
}
