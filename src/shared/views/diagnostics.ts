/**
 * The health of a node: its storage, its connections, its self-checks and what its platform lacks.
 */

import type { StoreUsage } from '#node/ports'
import type { Hex } from '../hex.ts'
import type { LightSyncView } from './light.ts'
import type { DeliveryView } from './network.ts'

export interface StorageView extends StoreUsage {
  /**
   * The storage budget. When it is exceeded, blocks below the latest snapshot are pruned. Null if
   * nothing is ever pruned.
   */
  budgetBytes: number | null
  /** The stored state snapshots, newest first. */
  snapshots: SnapshotView[]
  /** The number of states in the in-memory cache, and the cache's hit and miss counts. */
  cache: { states: number; hits: number; misses: number }
  /** Current storage problems and the problems found at start-up. */
  problems: Limitation[]
}

export interface SnapshotView {
  height: number
  hash: Hex
  stateRoot: Hex
  /** When the snapshot was taken, in Unix ms. */
  at: number
  /**
   * The snapshot's size in bytes, including all its chunks. Consecutive snapshots share most of
   * their chunks.
   */
  bytes: number
  chunks: number
  /** Whether a finalisation certificate for the snapshot's block is stored. */
  certified: boolean
}

/**
 * A capability that this browser or origin lacks. The entry tells the user what the consequence is
 * and how to fix it.
 */
export interface Limitation {
  what: string
  effect: string
  remedy: string
}

/** The uncompressed size of the distinct messages that a node has received since it caught up, and over how long. */
export interface TrafficView {
  bytes: number
  ms: number
}

export interface NodeInfoView {
  /** Null until the node has kept up for long enough to measure. */
  traffic?: TrafficView | null
  missing: Limitation[]
  /** The multiaddrs at which this node can be reached. */
  addresses: string[]
  relays: { address: string; state: 'connecting' | 'connected' | 'failed'; error: string | null }[]
  peerConnectionsMade: number
  /**
   * Whether WebRTC data channels are transferred to the worker or stay in the page, which forwards
   * their data.
   */
  dataPath: 'transferred' | 'forwarded' | 'none'
  /**
   * The number of peer messages that validation accepted, ignored and rejected. Dropped messages
   * are also counted by reason code.
   */
  verdicts: { accept: number; ignore: number; reject: number; reasons: Record<string, number> }
  /**
   * Delivery counts for the messages that this node has sent since start-up, by gossip topic. The
   * `announce` topic carries this node's blocks.
   */
  deliveries: Record<string, DeliveryView>
  /**
   * The longest delay of the worker's periodic timer in the last minute. A large value means that
   * the worker was busy, throttled or suspended.
   */
  worstGapMs: number
  signatures: SignatureCountView
  /** The highest rules version that this build supports. */
  knownRules: number
  validation: ValidationView
  /** Statistics on how a light node synced to the latest block. Null on other nodes. */
  light: LightSyncView | null
}

/**
 * The number of signatures from peers that this node has checked since start-up, split by where the
 * check ran.
 */
export interface SignatureCountView {
  /** Signatures whose result was already in the verification cache. */
  known: number
  /** Signatures verified on the node's own thread. */
  here: number
  /** Signatures verified on the separate compute thread. */
  elsewhere: number
}

/** The results of the node's periodic self-check, which recomputes the root of its own state. */
export interface ValidationView {
  /** The height of the state that was checked last, or null before the first check. */
  checkedHeight: number | null
  checks: number
  /** Set if the computed root differs from the root in the block's header. */
  mismatch: { height: number; expected: Hex; computed: Hex } | null
}
