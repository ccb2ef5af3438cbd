/**
 * Checks the part of L8 that concerns a crowded room: no seat stays empty while a member with weight
 * is present and waits, and among equals such a member gets a turn on the committee.
 */
import { agentsWithWeight } from '#core/consensus/validatorSet'
import { fromHex } from '#core/encoding/bytes'
import { STANDBY_MEMBERS } from '#core/limits'
import type { Genesis } from '#core/schema'
import { spaceOf } from '#core/state/provedSpace'
import { seatingOf } from '#core/state/seating'
import type { WorldState } from '#core/state/worldState'
import { blocksPerRotation, hasEqualWeights } from './committeeChecks.ts'
import type { NodeKey } from './roomWatch.ts'
import { Violation } from './violation.ts'

/** A member may just have missed its place in one lap, and come last in the next. */
const MAX_WAIT_LAPS = 2
/**
 * A seat may stay empty for this many heartbeat lifetimes. The queue reaches a member that answers
 * in that time even if most of those before it have gone.
 */
const MAX_VACANT_LIFETIMES = 4

export class TurnWatch {
  readonly genesis: Genesis
  /** For each node without a seat, the height at which it began to wait. */
  #waitingSince = new Map<number, number>()
  /** The newest height at which the committee was full. */
  #fullAt = 0
  #mostMembers = 0

  constructor(genesis: Genesis) {
    this.genesis = genesis
  }

  /**
   * @param state the newest final state
   * @param present the honest nodes that no fault has kept from answering a call
   * @throws Violation (L8)
   */
  check(state: WorldState, present: readonly NodeKey[]): void {
    const { committeeSize, heartbeatTtl } = this.genesis
    const { height } = state
    const seating = seatingOf(state)
    const { weights } = state.sets.at(-1)!
    const hasWeight = (key: string): boolean => {
      const agent = state.agent(fromHex(key)!)
      return agent !== null && agentsWithWeight([agent], spaceOf(state), height, this.genesis.membership).length > 0
    }
    const isEqual = hasEqualWeights(this.genesis)
    const waiting =
      seating === null ? [] : present.filter(({ key }) => !weights.has(key) && (isEqual || hasWeight(key)))
    this.#waitingSince = new Map(waiting.map(({ index }) => [index, this.#waitingSince.get(index) ?? height]))
    this.#mostMembers = Math.max(this.#mostMembers, seating?.members ?? 0)
    if (weights.size === committeeSize) this.#fullAt = height
    const turns = MAX_WAIT_LAPS * this.#mostMembers + STANDBY_MEMBERS
    const maxWait = turns * blocksPerRotation(this.genesis) + Math.min(heartbeatTtl, turns)
    for (const [index, since] of this.#waitingSince) {
      const isOverdue = isEqual && height - since > maxWait
      if (!isOverdue && height - Math.max(since, this.#fullAt) <= MAX_VACANT_LIFETIMES * heartbeatTtl) continue
      this.#waitingSince.delete(index)
      throw new Violation(
        'L8',
        `node ${index} has waited for a seat from height ${since} to ${height}${isOverdue ? '' : ', although one is empty'}`
      )
    }
  }
}
