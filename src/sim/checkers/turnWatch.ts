/**
 * Checks the part of L8 that concerns a crowded room of equal members: one that is always present gets
 * a turn on the committee, and no seat stays empty while it waits.
 */
import { STANDBY_MEMBERS } from '../../core/limits'
import type { Genesis } from '../../core/schema'
import { seatingOf } from '../../core/state/seating'
import type { WorldState } from '../../core/state/worldState'
import { blocksPerRotation, hasEqualWeights } from './committeeChecks'
import type { NodeKey } from './roomWatch'
import { Violation } from './violation'

/** A member may just have missed its place in one lap, and come last in the next. */
const MAX_WAIT_LAPS = 2
/**
 * A seat may stay empty for this many heartbeat lifetimes. The queue reaches a member that answers
 * in that time even if most of those before it have gone.
 */
const MAX_VACANT_LIFETIMES = 4

export class TurnWatch {
  /** For each node without a seat, the height at which it began to wait. */
  #waitingSince = new Map<number, number>()
  /** The newest height at which the committee was full. */
  #fullAt = 0
  #mostMembers = 0

  constructor(readonly genesis: Genesis) {}

  /**
   * @param state the newest final state
   * @param present the honest nodes that no fault has kept from answering a call
   * @throws Violation (L8)
   */
  check(state: WorldState, present: readonly NodeKey[]): void {
    const { committeeSize, heartbeatTtl } = this.genesis
    const { height } = state
    const seating = hasEqualWeights(this.genesis) ? seatingOf(state) : null
    const { weights } = state.sets.at(-1)!
    const waiting = seating === null ? [] : present.filter(({ key }) => !weights.has(key))
    this.#waitingSince = new Map(waiting.map(({ index }) => [index, this.#waitingSince.get(index) ?? height]))
    this.#mostMembers = Math.max(this.#mostMembers, seating?.members ?? 0)
    if (weights.size === committeeSize) this.#fullAt = height
    const turns = MAX_WAIT_LAPS * this.#mostMembers + STANDBY_MEMBERS
    const maxWait = turns * blocksPerRotation(this.genesis) + Math.min(heartbeatTtl, turns)
    for (const [index, since] of this.#waitingSince) {
      const isOverdue = height - since > maxWait
      if (!isOverdue && height - Math.max(since, this.#fullAt) <= MAX_VACANT_LIFETIMES * heartbeatTtl) continue
      this.#waitingSince.delete(index)
      throw new Violation(
        'L8',
        `node ${index} has waited for a seat from height ${since} to ${height}${isOverdue ? '' : ', although one is empty'}`
      )
    }
  }
}
