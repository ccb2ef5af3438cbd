/** The votes of one kind for one block. Every node counts every vote of the room, so they lie in rows by the voter's seat and in no map of their own. */
import { hexOf } from '../bytes'
import { memo } from '../memo'
import type { Vote } from '../schema'
import type { ValidatorSet } from '../state/worldState'
import { byVoter } from './certificates'

/** By ascending key, as a certificate wants them. */
const seatsOf = memo((weights: ValidatorSet['weights']) => new Map([...weights.keys()].sort().map((voter, seat) => [voter, seat])))

export class Ballot {
  /** In the order in which they came. */
  readonly votes: Vote[] = []
  /** By the sets that they were counted under. */
  weight = 0
  readonly #seats: ReadonlyMap<string, number>
  /** Where the vote of each seat stands among all. */
  readonly #places: (number | undefined)[]
  /** Of the first vote, and of each one from then on: small numbers take half the room. */
  readonly #since: number
  readonly #times: number[] = []

  /** @param set of the first vote. A voter of another one (R12) has no seat, and is looked for. @param now this node's clock, ms */
  constructor(set: ValidatorSet, now: number) {
    this.#seats = seatsOf(set.weights)
    this.#places = new Array<undefined>(this.#seats.size)
    this.#since = now
  }

  get size(): number {
    return this.votes.length
  }

  /** @param voter hex. @returns -1: it has not voted */
  #placeOf(voter: string): number {
    const seat = this.#seats.get(voter)
    return seat === undefined ? this.votes.findIndex(vote => hexOf(vote.voter) === voter) : (this.#places[seat] ?? -1)
  }

  has(voter: string): boolean {
    return this.#placeOf(voter) >= 0
  }

  get(voter: string): Vote | undefined {
    return this.votes[this.#placeOf(voter)]
  }

  /** @param voter hex, of somebody who has not voted here */
  add(vote: Vote, voter: string, weight: number, now: number): void {
    const seat = this.#seats.get(voter)
    if (seat !== undefined) this.#places[seat] = this.votes.length
    this.votes.push(vote)
    this.#times.push((now - this.#since) | 0)
    this.weight += weight
  }

  /**
   * When a vote came in: for people, who see a quorum gather. Nothing that decides reads it. A vote carries no time of its own: what a voter says of its clock nobody could check, and two votes
   * that differ in nothing else would be two messages.
   * @returns this node's clock, ms; null: it has not been counted here
   */
  cameAt(voter: string): number | null {
    const time = this.#times[this.#placeOf(voter)]
    return time === undefined ? null : this.#since + time
  }

  /** By ascending voter. */
  inOrder(): readonly Vote[] {
    const seated: Vote[] = []
    for (const place of this.#places) if (place !== undefined) seated.push(this.votes[place]!)
    return seated.length === this.size ? seated : byVoter(this.votes)
  }
}
