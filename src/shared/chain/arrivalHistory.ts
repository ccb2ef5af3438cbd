/**
 * Types for the blocks and votes that a full node received in the last few minutes, which the user
 * can rewind and replay. Times are Unix ms by the node's own clock.
 */
import type { Hex } from '../hex.ts'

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
  /** The votes for this block in order of arrival, including this node's own vote. */
  votes: ReceivedVote[]
  finalVotes: ReceivedVote[]
  /**
   * `provedAt` is when this node learned that the block was notarised. `finalAt` is when it learned
   * that the block was final. Each is null until then.
   */
  provedAt: number | null
  finalAt: number | null
}

/**
 * The recent blocks and votes that this node has received. The history omits messages between other
 * nodes, and it has no send times.
 */
export interface ArrivalHistory {
  /** The start of the recorded period. */
  from: number
  until: number
  /** The blocks with new activity since the requested time. */
  blocks: ReceivedBlock[]
}
