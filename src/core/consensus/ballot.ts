/**
 * Collects the votes of one kind for one block. Every node counts every vote in the room, so votes
 * are held in arrays indexed by voter, which is cheaper than a map per block.
 */
import { hexOf } from '../bytes'
import { memo } from '../memo'
import type { Vote } from '../schema'
import type { ValidatorSet } from '../state/worldState'
import { byVoter } from './certificates'

/** Numbers the members of a set by ascending public key, the order that a certificate requires. */
const seatsOf = memo((weights: ValidatorSet['weights']) => new Map([...weights.keys()].sort().map((voter, seat) => [voter, seat])))

export class Ballot {
  /** The votes in order of arrival. */
  readonly votes: Vote[] = []
  /** The total weight of the votes, each weighted by the set under which it was counted. */
  weight = 0
  readonly #seats: ReadonlyMap<string, number>
  /** Maps each voter index to the position of that voter's vote in `votes`. */
  readonly #places: (number | undefined)[]
  /**
   * The arrival time of the first vote. Arrival times are stored as offsets from it, because small
   * integers take half the memory.
   */
  readonly #since: number
  readonly #times: number[] = []

  /**
   * @param set The validator set of the first vote. Voters from another set (R12) have no index and
   *   are found by linear search.
   * @param now The local time in ms.
   */
  constructor(set: ValidatorSet, now: number) {
    this.#seats = seatsOf(set.weights)
    this.#places = new Array<undefined>(this.#seats.size)
    this.#since = now
  }

  get size(): number {
    return this.votes.length
  }

  /**
   * @param voter The voter's public key in hex.
   * @returns The position of its vote in `votes`, or -1 if it has not voted.
   */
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

  /** @param voter The voter's public key in hex. It must not have a vote in this ballot yet. */
  add(vote: Vote, voter: string, weight: number, now: number): void {
    const seat = this.#seats.get(voter)
    if (seat !== undefined) this.#places[seat] = this.votes.length
    this.votes.push(vote)
    this.#times.push((now - this.#since) | 0)
    this.weight += weight
  }

  /**
   * Returns when a vote arrived, so that the UI can show a quorum forming. No consensus rule reads
   * it. Votes carry no timestamp, because it could not be verified and would turn otherwise
   * identical votes into distinct messages.
   * @returns The local time in ms, or null if this voter's vote has not been counted.
   */
  cameAt(voter: string): number | null {
    const time = this.#times[this.#placeOf(voter)]
    return time === undefined ? null : this.#since + time
  }

  /** Returns the votes sorted by the voters' public keys. */
  inOrder(): readonly Vote[] {
    const seated: Vote[] = []
    for (const place of this.#places) if (place !== undefined) seated.push(this.votes[place]!)
    return seated.length === this.size ? seated : byVoter(this.votes)
  }
}
