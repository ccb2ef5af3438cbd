/**
 * Tracks the abstentions (R13) that the authority has received, and which of them it may rely on.
 */
import { GOODBYE, abstainsAt, forbidsVoteAt } from '../../core/consensus/abstention'
import type { AbstentionRange } from '../../core/consensus/abstention'
import { lastVoteHeight } from '../../core/consensus/validatorSet'
import type { Genesis } from '../../core/schema'

/** Validators are keyed by their public key in hex. */
export class AbstentionLedger {
  readonly #abstentions = new Map<string, AbstentionRange>()
  /** The first height of each validator's newest released goodbye. */
  readonly #released = new Map<string, number>()

  /**
   * @param releasedUpTo goodbyes that expire by this height may have been released before a restart
   */
  constructor(
    readonly genesis: Genesis,
    readonly releasedUpTo: number
  ) {}

  /** @returns false for a goodbye that may have been released, since it could be a late copy */
  add(validator: string, abstention: AbstentionRange): boolean {
    const { from, until } = abstention
    if (
      until === GOODBYE &&
      (from <= (this.#released.get(validator) ?? 0) || lastVoteHeight(from, this.genesis) <= this.releasedUpTo)
    )
      return false
    this.#abstentions.set(validator, abstention)
    return true
  }

  release(validator: string, from: number): void {
    this.#abstentions.delete(validator)
    this.#released.set(validator, Math.max(from, this.#released.get(validator) ?? 0))
  }

  get(validator: string, round: number): AbstentionRange | null {
    const abstention = this.#abstentions.get(validator) ?? null
    return this.covers(abstention, round) ? abstention : null
  }

  /**
   * Whether a validator's abstention stops it from voting in this round. An answer to an earlier
   * call does not count towards recovery in this round, but its author still does not vote.
   */
  isSilenced(validator: string, round: number, checkpointHeight: number): boolean {
    const abstention = this.#abstentions.get(validator)
    return (
      abstention !== undefined && abstention.until > checkpointHeight && forbidsVoteAt(abstention, round, this.genesis)
    )
  }

  /**
   * Whether an abstention rules out a finalisation in this round and a notarisation in the next.
   * Every earlier checkpoint is below the round, so none of them has ended it.
   */
  covers(abstention: AbstentionRange | null, round: number): boolean {
    return (
      abstention !== null &&
      abstention.from <= round &&
      abstention.until >= round &&
      abstainsAt(abstention, round + 1, this.genesis)
    )
  }
}
