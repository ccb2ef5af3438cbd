/** Collects the current room's numbers for the concept chapters of the Learn screen. */
import type { RoundView } from '../../../bridge/views/chain'
import type { FamilyRules } from '../../../bridge/views/room'
import type { Status } from '../../../bridge/views/status'

export interface RoomNumbers {
  /** The size and weight of the next height's validator set, and the weight needed for a quorum. */
  quorum: Status['quorum']
  name: string
  rules: FamilyRules
  /** The number of registered agents that this node knows. */
  agents: number
  membership: Status['room']['membership']
  /** The largest weight that can safely be Byzantine or offline, which is less than a third. */
  tolerated: number
  intervalMs: number
  /**
   * The time that each proposer rank waits for the previous rank in the current round, in ms. Null
   * between rounds and on a light node.
   */
  slotMs: number | null
  terms: Status['room']['terms']
  payout: Status['room']['payout']
  /** The maximum number of heights between a newcomer's registration and its first vote (R9). */
  votesWithin: number
  finalHash: string
}

/**
 * Returns the largest Byzantine weight that is tolerated, which is just under a third of the total.
 * Any two quorums then share an honest validator (see PROTOCOL.md).
 */
export const tolerated = (weight: number): number => Math.max(0, Math.ceil(weight / 3) - 1)

/** @returns null until a simulation or a node has reported its status */
export function roomNumbers(view: {
  status: Status | null
  round: RoundView | null
  agents: readonly unknown[]
}): RoomNumbers | null {
  const { status } = view
  if (status === null) return null
  const { room, quorum } = status
  const { epochLength, lookahead } = room.terms
  return {
    quorum,
    name: room.name,
    rules: { family: status.family, mode: status.mode },
    agents: view.agents.length,
    membership: room.membership,
    tolerated: tolerated(quorum.weight),
    intervalMs: room.blockIntervalMs,
    slotMs: view.round?.slotMs ?? null,
    terms: room.terms,
    payout: room.payout,
    // The longest time from registering to voting, in blocks. A newcomer waits for the rest of the
    // current epoch and then for `lookahead` more epochs.
    votesWithin: (lookahead + 1) * epochLength,
    finalHash: status.finalHash
  }
}
