/**
 * What a node reports in its events about its turns to propose: the outcome of each turn (see
 * claimLedger.ts) and whether it is in sync (see proofOfSync.ts).
 */

/**
 * The status of a proposer turn that this node has claimed. It moves from `claimed` to `produced`
 * (published), and then to `accepted` (final) or `lost` (another block became final at its height).
 * It is `failed` if the block was never published or its parent did not become final.
 */
export type ClaimStatus = 'claimed' | 'produced' | 'accepted' | 'lost' | 'failed'

export interface ClaimReceipt {
  /** This node's public key, in hex. */
  readonly winnerId: string
  readonly height: number
  /** The hash of the parent block, in hex. */
  readonly tipHash: string
  /** Milliseconds since the Unix epoch, by this node's clock. */
  readonly claimedAt: number
  /**
   * This node's proposer rank: 0 for the primary proposer and k for the k-th backup. It has no
   * fixed upper limit, because further agents get a turn if all the drawn backups miss theirs.
   */
  readonly slotIndex: number
  readonly status: ClaimStatus
  /** The hash of the block in hex, or null until it is published. */
  readonly hash: string | null
  /** The error code, if the status is `failed`. */
  readonly reason: string | null
}

/**
 * A node's position relative to its peers. `Isolated` means that there is no responsive peer to
 * compare with.
 */
export type SyncState = 'AtTip' | 'CatchingUp' | 'Behind' | 'TooFarAhead' | 'Isolated'

/** A check that can stop a node from proposing a block. */
export type SyncCheck = 'lag' | 'peers' | 'streak'

/** One observation of the network. It is immutable, so readers never see a partial update. */
export interface NetworkSnapshot {
  /** The time of the snapshot in ms, by this node's clock. */
  readonly at: number
  /** The height of the head. */
  readonly localHeight: number
  /** The hash of the head, in hex. */
  readonly tipHash: string
  readonly readyPeers: number
  /** The network's height, computed as `localHeight + lag`. Null if there is no responsive peer. */
  readonly networkHeight: number | null
  /**
   * The number of blocks by which this node is behind the network: negative if it is ahead, and 0
   * if there is no ready peer. It compares final heights, which a fork cannot revert.
   */
  readonly lag: number
  readonly state: SyncState
  /** The number of consecutive snapshots in which the lag was within the tolerance. */
  readonly eligibleStreak: number
  /** The failing checks, in the order in which a user should investigate them. */
  readonly failing: readonly SyncCheck[]
  readonly eligible: boolean
}
