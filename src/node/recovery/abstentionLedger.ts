/**
 * Tracks the abstentions (validators' signed commitments to stop voting, R13) that the room's
 * authority has received. It also decides which of them the authority may rely on.
 */
import { GOODBYE, abstainsAt, forbidsVoteAt } from '#core/consensus/abstention'
import type { AbstentionRange } from '#core/consensus/abstention'
import { lastVoteHeight } from '#core/consensus/validatorSet'
import type { Genesis } from '#core/schema'

/** Identifies a validator's goodbye. `serial` orders those that start at the same height. */
interface GoodbyeId {
  from: number
  serial: number
}

const isAfter = (a: GoodbyeId, b: GoodbyeId | undefined): boolean =>
  b === undefined || (a.from - b.from || a.serial - b.serial) > 0

/** The abstentions that the authority has received, keyed by the validator's public key in hex. */
export class AbstentionLedger {
  readonly genesis: Genesis
  readonly releasedUpTo: number
  readonly #abstentions = new Map<string, AbstentionRange & GoodbyeId>()
  /**
   * A validator that leaves the room commits to stop voting. If it returns, the authority releases
   * it from that abstention. For each validator, this holds its newest released
   * abstention, so that a late copy of it is not counted again.
   */
  readonly #released = new Map<string, GoodbyeId>()

  /**
   * @param releasedUpTo the authority does not remember across a restart which validators it
   *   released. It therefore ignores every leaving validator's abstention that expires at or below
   *   this height.
   */
  constructor(genesis: Genesis, releasedUpTo: number) {
    this.genesis = genesis
    this.releasedUpTo = releasedUpTo
  }

  /**
   * Records a validator's commitment to stop voting.
   * @returns false if the validator was leaving and the authority may already have cancelled this
   *   abstention. The message could then be a late copy.
   */
  add(validator: string, abstention: AbstentionRange & GoodbyeId): boolean {
    const { from, until } = abstention
    if (
      until === GOODBYE &&
      (!isAfter(abstention, this.#released.get(validator)) || lastVoteHeight(from, this.genesis) <= this.releasedUpTo)
    )
      return false
    this.#abstentions.set(validator, abstention)
    return true
  }

  /** A late request for the release of an earlier goodbye leaves a newer one in force. */
  release(validator: string, goodbye: GoodbyeId): void {
    const known = this.#abstentions.get(validator)
    if (known?.until !== GOODBYE || !isAfter(known, goodbye)) this.#abstentions.delete(validator)
    if (isAfter(goodbye, this.#released.get(validator))) this.#released.set(validator, goodbye)
  }

  /** Whether a goodbye keeps the validator from voting at this height. */
  hasSaidGoodbye(validator: string, height: number): boolean {
    const abstention = this.#abstentions.get(validator) ?? null
    return abstention?.until === GOODBYE && forbidsVoteAt(abstention, height, this.genesis)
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
