/**
 * Collects the votes of one kind for one block. Every node counts every vote in the room, so votes
 * are held in arrays indexed by voter, which is cheaper than a map per block.
 */
import { cachedHex } from '../encoding/bytes.ts'
import { memo } from '../memo.ts'
import { assert } from '../result.ts'
import type { Vote } from '../schema.ts'
import type { ValidatorSet } from '../state/worldState.ts'
import { byVoter } from './certificates.ts'

/**
 * Assigns an index to each member of a validator set, in ascending order of public key.
 * Certificates list their signers in the same order.
 */
export const voterIndicesOf = memo(
  (weights: ValidatorSet['weights']) =>
    new Map([...weights.keys()].sort().map((voter, voterIndex) => [voter, voterIndex]))
)

const totalOf = memo((weights: ValidatorSet['weights']) => [...weights.values()].reduce((sum, each) => sum + each, 0))

export class Ballot {
  /** The votes in order of arrival. */
  readonly votes: Vote[] = []
  /**
   * The total weight of the votes. Each voter's weight comes from the validator set that was in use
   * when its vote was counted.
   */
  weight = 0
  readonly #weights: ValidatorSet['weights']
  /** The weight of the first set, plus that of the votes that were counted against another. */
  #maxWeight: number
  readonly #voterIndices: ReadonlyMap<string, number>
  /** Maps each voter index to the position of that voter's vote in `votes`. */
  readonly #positions: (number | undefined)[]
  /**
   * The arrival time of the first vote. Arrival times are stored as offsets from it, because small
   * integers take half the memory.
   */
  readonly #firstVoteAt: number
  readonly #offsetsMs: number[] = []

  /**
   * @param set The validator set against which the first vote is counted. During an inactivity leak
   *   (R12), later voters may come from another set. Such voters have no index and are found by
   *   linear search.
   * @param now The local time in ms.
   */
  constructor(set: ValidatorSet, now: number) {
    this.#weights = set.weights
    this.#maxWeight = totalOf(set.weights)
    this.#voterIndices = voterIndicesOf(set.weights)
    this.#positions = new Array<undefined>(this.#voterIndices.size)
    this.#firstVoteAt = now
  }

  get size(): number {
    return this.votes.length
  }

  /**
   * @param voter The voter's public key in hex.
   * @returns The position of its vote in `votes`, or -1 if it has not voted.
   */
  #positionOf(voter: string): number {
    const voterIndex = this.#voterIndices.get(voter)
    return voterIndex === undefined
      ? this.votes.findIndex(vote => cachedHex(vote.voter) === voter)
      : (this.#positions[voterIndex] ?? -1)
  }

  has(voter: string): boolean {
    return this.#positionOf(voter) >= 0
  }

  get(voter: string): Vote | undefined {
    return this.votes[this.#positionOf(voter)]
  }

  /** @param voter The voter's public key in hex. It must not have a vote in this ballot yet. */
  add(vote: Vote, voter: string, weight: number, now: number): void {
    const voterIndex = this.#voterIndices.get(voter)
    assert(voterIndex === undefined || this.#positions[voterIndex] === undefined, 'a voter counts once')
    if (voterIndex !== undefined) this.#positions[voterIndex] = this.votes.length
    this.votes.push(vote)
    this.#offsetsMs.push((now - this.#firstVoteAt) | 0)
    this.weight += weight
    if (weight !== this.#weights.get(voter)) this.#maxWeight += weight
    assert(this.weight <= this.#maxWeight, 'the counted weight never exceeds that of the validator set')
  }

  /**
   * Returns when a vote arrived, so that the UI can show a quorum forming. No consensus rule reads
   * it. Votes carry no timestamp, because it could not be verified and would turn otherwise
   * identical votes into distinct messages.
   * @returns The local time in ms, or null if this voter's vote has not been counted.
   */
  receivedAt(voter: string): number | null {
    const time = this.#offsetsMs[this.#positionOf(voter)]
    return time === undefined ? null : this.#firstVoteAt + time
  }

  /** Returns the votes sorted by the voters' public keys. */
  inOrder(): readonly Vote[] {
    const sorted: Vote[] = []
    for (const position of this.#positions) if (position !== undefined) sorted.push(this.votes[position]!)
    return sorted.length === this.size ? sorted : byVoter(this.votes)
  }
}
