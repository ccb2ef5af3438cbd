/** The options with which the core of a full node is opened. */
import type { ChainRules } from '#core/chain/execute'
import type { MempoolLimits } from '#core/chain/mempool'
import type { RankedRounds } from '#core/consensus/rankedRounds'
import type { RankedRoundsOptions } from '#core/consensus/rankedRounds'
import type { Signer } from '#core/crypto/ed25519'
import type { Genesis } from '#core/schema'
import type { Personality } from '#core/opinions/personalities'
import type { OrphanLimits } from '../chain/blockIntake.ts'
import type { RecoveryCoordinator } from '../recovery/coordinator.ts'
import type { RecoveryOptions } from '../recovery/coordinator.ts'
import type { AgentIndex } from '../base/agentIndex.ts'

export interface NodeOptions extends RecoveryOptions {
  genesis: Genesis
  signer: Signer
  /** The name under which the node registers automatically, or null to skip registration. */
  name: string | null
  /**
   * Supplies the vote delay (R8) when the active consensus family ignores personalities. Only the
   * simulator sets it.
   */
  taste?: RankedRoundsOptions['taste']
  /**
   * The personality with which the node scores blocks (R8). The node publishes the scores as
   * opinions and delays its votes for blocks that it dislikes. It does neither if it has no
   * personality or if the consensus family ignores personalities.
   */
  personality?: Personality
  /**
   * An `archive` node (the default) retains all blocks. A `full` node retains blocks from its
   * oldest snapshot onwards.
   */
  role?: 'full' | 'archive'
  /** Set for a server, which sends feeds to its followers and never follows one itself. */
  isRelay?: boolean
  /** Set for a node in a tab, which the browser may end after it has sent a leave and before it has stored it. */
  isTab?: boolean
  /** Whether the node starts as after an `announceAll` input. Only the simulator sets it. */
  announcesAll?: boolean
  /** Encoded state headers from the store, in ascending order, to serve to light nodes. */
  stateHeaders?: readonly Uint8Array[]
  /** The store's watermark: the height up to which it refuses every vote and proposal (R6). */
  closedUpTo?: number
  /**
   * Set for an authority whose data may be a backup, with no watermark to bound what its key has signed since. The
   * node follows and serves the chain, and signs nothing.
   */
  isRestored?: boolean
  /**
   * Replaces the implementation of the consensus rules. Only the simulator sets this option and the
   * next three. It uses them to substitute deliberately flawed rules, a cheaper VRF, and caches
   * that all nodes in the process share.
   */
  rounds?: typeof RankedRounds
  coordinator?: typeof RecoveryCoordinator
  rules?: Partial<Pick<ChainRules, 'familyOf' | 'vrf' | 'executions' | 'transactions'>>
  agentIndex?: AgentIndex
  /**
   * Overrides the production limits on the mempool and on blocks with unknown parents. The
   * simulator would rarely reach those limits.
   */
  limits?: { mempool?: MempoolLimits; orphans?: OrphanLimits }
}
