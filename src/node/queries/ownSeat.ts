/** Says what a crowded room's committee means for this node's own blocks (R20). */
import { cachedHex } from '#core/encoding/bytes'
import { seatingOf } from '#core/state/seating'
import type { NodeCore } from '../full/nodeCore.ts'

/**
 * Whether the room is crowded and this node neither votes nor is ranked at the next height. The rules
 * still give it a turn, but only after the whole committee has missed its own.
 */
export function isWaitingForSeat(core: NodeCore): boolean {
  const state = core.head().state ?? core.tree.final.state!
  const seating = seatingOf(state)
  if (seating === null) return false
  const self = cachedHex(core.publicKey)
  const deputies = seating.standby.slice(0, seating.vacancies)
  return !state.currentSet.weights.has(self) && !deputies.some(({ publicKey }) => cachedHex(publicKey) === self)
}

/**
 * Whether this node proposes soon enough for a meme to wait for that block. In a crowded room its
 * seat may end before its next turn, which would keep the meme back until it has a seat again.
 */
export function expectsOwnBlock(core: NodeCore): boolean {
  if (!core.hasTurn()) return false
  const head = core.head()
  return seatingOf(head.state!) === null || core.rounds.turnOn(head)?.rank === 0
}
