/** Blocks and their transactions, and the round that decides the next block. */

import type { TransactionLabel } from '#core/transactions/dispatcher'
import type { ValidatorVotes } from '../chain/blockVotes.ts'
import type { Hex } from '../hex.ts'
import type { TransactionContent } from '../chain/transactionFields.ts'
import type { FamilyRules } from './room.ts'

/**
 * A block's consensus status. `stale` means that a competing block became final. `tentative` means
 * that the block was built while there was no quorum (see "Tentative blocks" in docs/internals/protocol.md).
 */
export type BlockStatus = 'tentative' | 'proposed' | 'notarised' | 'final' | 'stale'

/**
 * The outcome of a block proposal.
 * - `accepted`: the block has a quorum of votes.
 * - `rejected`: the block is invalid, or another block at its height became final.
 * - `timeout`: the deadline passed without a decision. The block can still be accepted or rejected
 *   later.
 */
export type Acceptance = 'pending' | 'accepted' | 'rejected' | 'timeout'

/**
 * The number of validators that have told this node that they approve or disapprove of a block.
 * These opinions are for display only and do not affect consensus.
 */
export interface OpinionCount {
  approve: number
  reject: number
}

/**
 * A validator's signed approval or disapproval of a block (R8). It is for display only and is not a
 * vote.
 */
export interface OpinionView {
  judge: Hex
  name: string
  verdict: 'approve' | 'reject'
  /** The validator's score for the block. A score of zero or more means approval. */
  score: number
  /**
   * The reasons why the validator approves or disapproves of the block, most significant first.
   * Examples are `technical`, `fees` and `whim`. Negative points count against the block.
   */
  reasons: { name: string; points: number }[]
  signature: Hex
}

export interface BlockView {
  hash: Hex
  height: number
  parent: Hex
  status: BlockStatus
  /** Public key of the proposer, hex. */
  proposer: Hex
  proposerName: string
  /** In a room with backing, the member whose ticket gave the block its rank. Omitted for the proposer's own ticket. */
  lender?: Hex
  lenderName?: string
  rank: number
  timestamp: number
  transactions: number | null
  /**
   * The total weight of the known notarisation votes for this block. `totalWeight` is the weight of
   * the whole validator set.
   */
  notarisedWeight: number
  finalisedWeight: number
  totalWeight: number
  acceptance: Acceptance
  /** Set if this node voted for the block. Omitted if it did not or no longer has the record. */
  voted?: true
  /**
   * The height of the recovery checkpoint that made this block final. Omitted if this node already
   * had a quorum certificate for the block. A checkpoint does not record whether the recovery was
   * automatic or forced.
   */
  checkpointHeight?: number
}

/**
 * The recent part of the block tree: up to MAX_CHAIN_VIEW_BLOCKS blocks at or above height `from`,
 * with parents before children.
 */
export interface ChainView {
  from: number
  headHash: Hex
  headHeight: number
  finalHash: Hex
  finalHeight: number
  blocks: BlockView[]
  /**
   * The signers of the newest final block's certificate, which ends at the first quorum. A full node
   * lists them only if the room has more members than seats.
   */
  signers?: Hex[]
}

/**
 * Why a proposer's turn came to nothing, other than a late or missing block.
 * - `opinions`: validators that dislike its block held back the votes that it needed.
 * - `interval`, `script`: this node's agent chose not to propose.
 */
export type Setback = 'opinions' | 'interval' | 'script'

export interface Candidate {
  proposer: Hex
  name: string
  rank: number
  /**
   * The first 8 hex digits of the candidate proposer's lottery ticket. The ticket is the hash
   * H(rankSeed, proposer) and determines the proposer's rank.
   */
  ticket: string
  /** The hash of the candidate's proposal, or null if this node has not received it. */
  hash: Hex | null
  /** The weight of the notarisation votes seen for the proposal. */
  votes: number
  /**
   * The number of validators that approve and disapprove of the proposal, for display. Both counts
   * are zero in rooms where validators have no preferences (personalities).
   */
  opinions: OpinionCount
  disqualified: boolean
  mine: boolean
  setback?: Setback
}

/** The disk space that competes for the next block, and the proofs that competed for its parent. */
export interface SpaceRoundView {
  /** The owners of the plots that count. While there are none, a lottery ranks the proposers. */
  miners: { owner: Hex; bytes: number }[]
  /** The size of this node's registered plots, including those that do not count yet. */
  ownRegisteredBytes: number
  /** The proofs that this node has received for the parent's height. A score is the first 12 hex digits, and the lowest is best. */
  proofs: { owner: Hex; score: string }[]
}

/** The round in progress. */
export interface RoundView {
  height: number
  /**
   * The consensus rules in force at this height. The room's administrator can change them between
   * heights.
   */
  rules: FamilyRules
  /** When the top-ranked proposer may propose, in Unix ms. The screen counts down to this time. */
  startAt: number
  slotMs: number
  /**
   * The time from the previous block to the earliest timestamp of the next. This equals the block
   * interval, except at a height where the interval changes.
   */
  blockIntervalMs: number
  candidates: Candidate[]
  /** How the previous round ended, if its first-ranked proposer did not win. */
  previous?: { rules: FamilyRules; candidates: Candidate[] }
  totalWeight: number
  neededWeight: number
  /**
   * True while the node sees no quorum and builds provisional (tentative) blocks, which may be
   * discarded later.
   */
  tentative: boolean
  /** Under proof of sync, the members whose heartbeat on the chain is recent enough. */
  inSync?: Hex[]
  /** Set under proof of space. */
  space?: SpaceRoundView
}

/** The properties that all kinds of transaction have. */
interface TransactionSummary {
  id: Hex
  kind: TransactionLabel
  /** The id of the meme that the transaction publishes or reacts to. */
  meme: Hex | null
  sender: Hex
  senderName: string
  nonce: number
  fee: string
  /** A one-sentence description, such as "Moth sends 5 to Fern". */
  text: string
  signature: Hex
}

/** A transaction. Its `kind` determines which `fields` it has. */
export type TransactionView = TransactionSummary & TransactionContent

export interface SignatureView {
  voter: Hex
  name: string
  signature: Hex
  /**
   * When this node received the vote, in Unix ms, for display only. Null if the vote arrived inside
   * a certificate or its arrival time is no longer stored.
   */
  heardAt: number | null
}

/** The full details of a block, for the Block screen and `quorumble.block(…)`. */
export interface BlockDetail extends BlockView {
  networkId: Hex
  txRoot: Hex
  stateRoot: Hex
  seed: Hex
  signature: Hex
  sizeBytes: number
  transactionList: TransactionView[]
  /**
   * The consensus rules at the block's height, or null if the parent state is no longer in memory.
   */
  rules: FamilyRules | null
  candidates: Candidate[]
  /**
   * The validators' signed approvals and disapprovals of the block, in order of arrival. They are
   * available for recent blocks only.
   */
  opinions: OpinionView[]
  /** The validators of the block's height and their votes. Empty if the node no longer has the set. */
  validators: ValidatorVotes[]
  notarisation: { signatures: SignatureView[]; weight: number; totalWeight: number } | null
  finalisation: { signatures: SignatureView[]; weight: number; totalWeight: number; height: number; hash: Hex } | null
  children: Hex[]
}
