/** This node's turns to propose a block, and their outcomes. */

import type { Hex } from '../hex.ts'

/** A step in an attempt to produce a block. */
export type AttemptStep = 'select' | 'build' | 'store' | 'announce' | 'notarised' | 'result'

/**
 * The outcome of an attempt to produce a block:
 * - `waiting`: the agent has configured a pause between its own blocks, and the pause is not over.
 * - `open`: the block was proposed and is undecided.
 * - `passed`: the node chose not to propose.
 * - `lost`: another block at this height is final.
 */
export type AttemptOutcome = 'waiting' | 'open' | 'accepted' | 'lost' | 'failed' | 'passed'

/** One attempt by this node to propose a block, and its outcome. */
export interface AttemptView {
  height: number
  /** The hash of the parent block. */
  tip: Hex
  rank: number
  startedAt: number
  /** The steps in the order in which they were taken. Each appears at most once. */
  steps: { name: AttemptStep; at: number }[]
  outcome: AttemptOutcome
  /** Set if the outcome is still `open` after the family's deadline. The block can still be accepted. */
  isTimedOut?: true
  /**
   * A code for the reason why no block was proposed. It is set if the outcome is `failed` or
   * `passed`.
   */
  reason: string | null
  /** The block's hash, or null until the block is signed. */
  hash: Hex | null
  transactions: number
  bytes: number
  /**
   * The size limits for the proposed block. The agent's configuration sets them, and the agent's
   * script may lower them.
   */
  maxTransactions: number
  maxBytes: number
  /**
   * `full` is the number of transactions left out because the block reached a size limit. `refused`
   * is the number left out because they were not valid in this block.
   */
  full: number
  refused: number
  /**
   * Whether the agent's user-written script helped to decide on this proposal. `note` is the
   * script's own comment on the decision.
   */
  scripted: boolean
  note: string
}

/** Block production metrics since this node started. */
export interface ProducerMetrics {
  blocksMade: number
  accepted: number
  lost: number
  failed: number
  passed: number
  /**
   * How full this node's blocks were on average, in parts per thousand of the transaction limit and
   * of the byte limit. Null before the node's first block.
   */
  fillTransactionsMilli: number | null
  fillBytesMilli: number | null
  /**
   * The number of turns to propose that the agent has missed since its last block, as recorded on
   * the chain.
   */
  missed: number
}

/** One block proposal by this node, and its outcome. The field names match the HTTP API's JSON. */
export interface ClaimView {
  winner_id: Hex
  /** The hash of the proposed block's parent. */
  tip_hash: Hex
  /** Unix time in ms. */
  claimed_at: number
  /** 0 for the primary proposer, or k for the k-th backup. */
  slot_idx: number
  status: 'claimed' | 'produced' | 'accepted' | 'lost' | 'failed'
  reason: string | null
}

/** The shape of `GET /api/mining/status` and of `quorumble.mining()`. */
export interface MiningStatus {
  next_height: number
  /**
   * The public key of the top-ranked proposer. Null if the consensus rules reveal that proposer
   * only when it presents its proof.
   */
  current_winner: Hex | null
  /** The public keys of at most six backup proposers, in rank order. */
  backups: Hex[]
  my_node_id: Hex
  /**
   * This node's position among the proposers: 0 if it is top-ranked, k if it is the k-th backup,
   * and otherwise null.
   */
  my_slot: number | null
  /** Whether this node is currently allowed to propose when its turn comes. */
  eligible: boolean
  sync_state: 'AtTip' | 'CatchingUp' | 'Behind' | 'TooFarAhead' | 'Isolated'
  local_height: number
  /** The median height reported by ready peers, or null if there are none. */
  network_height: number | null
  /**
   * The number of blocks by which this node is behind its peers. It is never negative; `sync_state`
   * shows whether the node is ahead.
   */
  lag_blocks: number
  eligible_pool_size: number
  ready_peers: number
  /** The number of consecutive checks in which this node was in sync with its peers. */
  eligible_streak: number
  /** This node's last ten proposals as [height, outcome] pairs, newest first. */
  recent_claims: [number, ClaimView][]
  /** Whether this node is in the pool from which proposers are drawn. */
  in_pool: boolean
  /**
   * The time, in Unix ms, at which this node will propose the next block unless a better-ranked
   * node proposes first. Null if this node may not propose at that height.
   */
  my_turn_at: number | null
  /**
   * How well a node must be in sync with its peers before it proposes. Null if the consensus family
   * sets no such conditions.
   */
  gate: { min_ready_peers: number; max_desync_blocks: number; eligible_streak: number } | null
  /**
   * The sync conditions for proposing (see `gate`) that this node currently fails. Empty if it
   * meets them all or none apply.
   */
  failing_checks: ('lag' | 'peers' | 'streak')[]
  /** The number of times that this node has used its turn to propose a block since it started. */
  claims_total: number
  blocks_produced: number
  /**
   * The number of final blocks since start-up, grouped by the position of their proposer. Entry 0
   * counts blocks from the top-ranked proposer. Entries 1 to 6 count blocks from the first six
   * backups. The last entry counts all other blocks.
   */
  winning_slots: number[]
}
