/** Selects the block whose votes the class sees, and counts the votes that the host has verified. */
import type { ClassTally } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { quorumWeight } from '#core/state/worldState'
import type { VerifiedBlock } from '#node/views/finalityView'
import { totalWeight } from './roomSnapshot.ts'
import type { RoomSnapshot } from './roomSnapshot.ts'

/** A block is overdue this long after it was due. One skipped proposer delays it by less. */
const OVERDUE_MS = 3000

export interface CountedVotes {
  tally: ClassTally
  /** Whether the validator has voted for the block, even if too late for its certificate. Undefined for an agent outside its set. */
  hasVoted(publicKey: Hex): boolean | undefined
}

/**
 * Counts the votes for the latest final block or, once the next block is overdue, for the block
 * that is closest to a quorum. A final block has the votes of its certificate, as on every phone.
 * The votes that arrive besides those differ from node to node.
 * @returns null if the host has no votes to show
 */
export function countVotes(room: RoomSnapshot, latest: VerifiedBlock | null, now: number): CountedVotes | null {
  const isOverdue = latest !== null && now > latest.timestamp + room.blockIntervalMs + OVERDUE_MS
  const block = isOverdue && room.leading !== null && room.leading.voters.length > 0 ? room.leading : latest
  if (block === null || block.weights.size === 0) return null
  const total = totalWeight(block.weights)
  const counted = block === latest ? (block.signers ?? []) : block.voters
  const votes = totalWeight(block.weights, counted)
  const needed = quorumWeight(total)
  const status = block !== latest ? 'waiting' : votes >= needed ? 'final' : block.isRecovery ? 'checkpoint' : null
  if (status === null) return null
  const excluded = totalWeight(
    block.weights,
    room.convicted.filter(key => counted.includes(key))
  )
  return {
    tally: { height: block.height, status, votes, total, needed, ...(excluded > 0 && { excluded }) },
    hasVoted: key => (block.weights.has(key) ? block.voters.includes(key) : undefined)
  }
}
