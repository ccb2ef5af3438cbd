/** Where a light node starts, and what it cost to reach the latest block. */

import type { Hex } from '../hex.ts'

/** The data and time that a light node needed to sync to the latest block. */
export interface LightSyncView {
  /** Bytes received in replies from peers since start-up. */
  bytesRead: number
  /**
   * The time from start-up until the light node first verified a chain head. It is 0 if an earlier
   * run had stored a verified head. It is null if no head is verified yet.
   */
  firstHeadMs: number | null
  /**
   * The time from start-up until the light node verified a peer's latest block. Null if that has
   * not happened yet.
   */
  newestHeadMs: number | null
  /**
   * The block that the light node trusts as its starting point, or null if it starts from genesis
   * (see docs/internals/protocol.md).
   */
  checkpoint: CheckpointTrustView | null
}

/** A trusted checkpoint: a block, named in a room link, at which a light node starts. */
export interface Checkpoint {
  height: number
  hash: Hex
}

export interface CheckpointTrustView extends Checkpoint {
  /**
   * Whether a peer has supplied the trusted checkpoint block. The node can verify nothing until
   * then, because all later blocks are proved from that block.
   */
  begun: boolean
  /**
   * The problem that prevents syncing from the trusted checkpoint, or null if there is none. The
   * message gives the cause and the remedy.
   */
  problem: { code: string; message: string } | null
}

/** The header of a block that a light node has verified to be final. */
export interface FinalHead {
  height: number
  hash: Hex
  parent: Hex
  stateRoot: Hex
  proposer: Hex
  /** Unix time in ms. */
  timestamp: number
  /** The voting weight that signed the certificate of this block, or of the descendant that finalised it. */
  signedWeight: number
  totalWeight: number
}
