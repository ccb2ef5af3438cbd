/**
 * Types for the blocks and votes that a full node received in the last few minutes, which the user
 * can rewind and replay. Times are Unix ms by the node's own clock.
 */
import type { Hex } from './hex'

export interface ReceivedVote {
  voter: Hex
  at: number
}

export interface ReceivedBlock {
  hash: Hex
  height: number
  /** Null if the node has received votes for the block but not the block itself. */
  proposer: Hex | null
  rank: number
  /** When the node first learned of the block, either from the block or from an earlier vote. */
  at: number
  /** In order of arrival, including this node's own vote. */
  votes: ReceivedVote[]
  finalVotes: ReceivedVote[]
  /**
   * When this node learned that the block was notarised (`provedAt`) and final (`finalAt`). Null if
   * it has not.
   */
  provedAt: number | null
  finalAt: number | null
}

/**
 * Covers only this node's view. It cannot see messages between other nodes or know when a message
 * was sent.
 */
export interface ArrivalHistory {
  /** The start of the recorded period. */
  from: number
  until: number
  /** The blocks with new activity since the requested time. */
  blocks: ReceivedBlock[]
}
