/** The types and limits of a browser testnet that the page and the node worker share. */
import type { Hex } from './hex.ts'
import type { ConflictRule, FamilyRules } from './views/room.ts'

/**
 * The most nodes that a testnet runs in background workers. Each worker needs about 40 MB and
 * verifies signatures separately.
 */
export const MAX_TESTNET_WORKERS = 7

/** The number of blocks after which a silent testnet node drops out of future validator sets. */
export const TESTNET_HEARTBEAT_TTL = 16

/** What the user chooses for a new testnet. */
export interface TestnetChoice {
  /** The number of validators, including the one that a tab runs. */
  size: number
  rules: FamilyRules
  /** Whether the other validators are bots with personalities. */
  hasBots: boolean
  conflicts: ConflictRule
}

export interface TestnetMember {
  name: string
  publicKey: Hex
  peerId: string
}

/** A new testnet. The keys of its validators are already stored in this browser. */
export interface CreatedTestnet {
  networkId: Hex
  /**
   * The validators, except the one that the first tab to join becomes. An index in this list is a
   * `StartOptions.testnetWorker`.
   */
  workers: TestnetMember[]
}

/**
 * One node of a testnet that is never stored. Its validators derive their keys and the genesis from the same
 * values, so nothing needs to be created first or erased afterwards.
 */
export interface TrialNode {
  /** 32 random bytes. */
  seed: Uint8Array
  /** The time of the genesis, in Unix ms. */
  time: number
  /** The names of all validators, and the one that this node is. */
  names: string[]
  ownName: string
}
