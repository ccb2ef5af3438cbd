/**
 * Describes the committee of a crowded room (R20) for the class. The rules know only a set of
 * validators, so the chart gives each a seat that it keeps, and a newcomer the seat that fell free.
 */
import type { ClassCommittee, ClassStudent } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { STANDBY_MEMBERS } from '#core/limits'
import type { RoomSnapshot } from './roomSnapshot.ts'

/**
 * The number of changes of seat for which the board names the newcomer, which covers those who are
 * elected or on standby. Later turns shift whenever someone ahead leaves, which would change every entry.
 */
const ANNOUNCED_CHANGES = STANDBY_MEMBERS + 3

type Seat = Pick<ClassStudent, 'votesSoon' | 'isWaiting' | 'seatFrom' | 'seatUntil'>

export class SeatingChart {
  /** Unset unless the room is crowded. */
  view: ClassCommittee | undefined
  #turns: NonNullable<RoomSnapshot['committee']>['turns'] = new Map()
  #announcedUntil = 0

  update({ committee, weights }: RoomSnapshot): void {
    if (committee === undefined) {
      this.view = undefined
      return
    }
    const { height, members, rotationBlocks, seats, turns } = committee
    const before = this.view?.holders ?? Array.from({ length: seats }, () => null)
    const holders = before.map(key => (key !== null && weights.has(key) ? key : null))
    let change = this.view?.change
    for (const to of weights.keys()) {
      if (holders.includes(to)) continue
      const vacated = holders.findIndex((key, seat) => key === null && before[seat] !== null)
      const seat = vacated >= 0 ? vacated : holders.indexOf(null)
      if (seat < 0) break
      holders[seat] = to
      if (this.view !== undefined) change = { from: before[seat] ?? null, to }
    }
    this.view = {
      seats,
      members,
      rotationBlocks,
      holders,
      change: change && weights.has(change.to) ? change : undefined
    }
    this.#turns = turns
    this.#announcedUntil = height + ANNOUNCED_CHANGES * rotationBlocks
  }

  /** @param votes whether the member is in the validator set that the board shows */
  seatOf(publicKey: Hex, votes: boolean): Seat {
    const turn = this.#turns.get(publicKey)
    if (turn === undefined) return {}
    const { height, stage } = turn
    if (votes) return stage === 'voting' && height !== null ? { seatUntil: height } : {}
    if (stage === 'elected') return { isWaiting: true, votesSoon: true, seatFrom: height! }
    return stage === 'queued' && height! <= this.#announcedUntil
      ? { isWaiting: true, seatFrom: height! }
      : { isWaiting: true }
  }
}
