/**
 * Tracks the abstentions (validators' signed commitments to stop voting, R13) that the room's
 * authority has received. It also decides which of them the authority may rely on.
 */
import { GOODBYE, abstainsAt, forbidsVoteAt } from '../../core/consensus/abstention'
import type { AbstentionRange } from '../../core/consensus/abstention'
import { lastVoteHeight } from '../../core/consensus/validatorSet'
import type { Genesis } from '../../core/schema'

/** The abstentions that the authority has received, keyed by the validator's public key in hex. */
export class AbstentionLedger {
  readonly #abstentions = new Map<string, AbstentionRange>()
  /**
   * A validator that leaves the room commits to stop voting. If it returns, the authority releases
   * it from that abstention. For each validator, this holds the start height of its newest released
   * abstention, so that a late copy of it is not counted again.
   */
  readonly #released = new Map<string, number>()

  /**
   * @param releasedUpTo the authority does not remember across a restart which validators it
   *   released. It therefore ignores every leaving validator's abstention that expires at or below
   *   this height.
   */
  constructor(
    readonly genesis: Genesis,
    readonly releasedUpTo: number
  ) {}

  /**
   * Records a validator's commitment to stop voting.
   * @returns false if the validator was leaving and the authority may already have cancelled this
   *   abstention. The message could then be a late copy.
   */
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
   * Whether a validator's abstention stops it from voting in this round. This includes an
   * abstention from an earlier recovery attempt, which does not count towards the current attempt.
   */
  isSilenced(validator: string, round: number, checkpointHeight: number): boolean {
    const abstention = this.#abstentions.get(validator)
    return (
      abstention !== undefined && abstention.until > checkpointHeight && forbidsVoteAt(abstention, round, this.genesis)
    )
  }

  /**
   * Whether an abstention prevents its validator from finalising in this round and from notarising
   * in the next. Only a recovery checkpoint at or above `until` ends an abstention. All earlier
   * checkpoints are below this round, so `until >= round` shows that none has ended it.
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
