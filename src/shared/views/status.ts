/**
 * The status of a node: its place in the chain, the quorum, and its progress in joining and syncing.
 */

import type { FinalisedBy } from '#core/light/finalisedBy'
import type { Hex } from '../hex.ts'
import type { Transport } from './network.ts'
import type { RoomRules } from './room.ts'

/**
 * A stable code for the reason why the node can or cannot propose or vote at the next height.
 * `Status.reason` gives the same reason as a sentence.
 */
export type ReasonCode =
  | 'eligible'
  | 'not-registered'
  | 'left'
  | 'resting'
  | 'penalised'
  | 'syncing'
  | 'no-quorum'
  | 'called'
  | 'not-synced'
  | 'alone'
  | 'store-doubtful'
  | 'light'
  | 'fork'
  | 'no-turn'
  | 'no-seat'
  | 'below-watermark'
  | 'ahead-of-peers'

/** The shape of `quorumble.status()` and of `GET /api/status`. */
export interface Status {
  networkId: Hex
  /** On a full node, the family of the next block. Just after a switch, tentative blocks may have the previous one. */
  family: string
  mode: string
  room: RoomRules
  publicKey: Hex
  agentId: Hex
  peerId: string
  name: string
  /**
   * A `light` node stores no blocks, verifies data by signatures and does not vote. Its height is
   * that of the latest final block that it has verified.
   */
  role: 'light' | 'full' | 'archive'
  height: number
  headHash: Hex
  finalHeight: number
  finalHash: Hex
  /**
   * Who made the latest final block final. Null if the node has not seen that, as at the genesis or
   * at a snapshot or trusted checkpoint from which it starts.
   */
  finalisedBy: FinalisedBy | null
  /** The state root after the latest final block. */
  stateRoot: Hex
  peers: { peerId: string; transport: Transport }[]
  /**
   * Whether the node is in contact with the room and has caught up with the newest final block that
   * its peers have shown. It stays true while the room is paused.
   */
  isCurrent: boolean
  /** The contact with the room's server. Null on a server, a testnet's validator and the page's own node. */
  connection: ConnectionView | null
  /** Whether this node may propose at the next height. */
  eligible: boolean
  reason: string
  reasonCode: ReasonCode
  /** Set if the reason is `left` although the user has not left, as after a locked screen. The node rejoins by itself. */
  isReturning?: true
  /** Whether this node is in the validator set of the next height. */
  validator: boolean
  /** This node's progress towards joining the validator set. */
  registration: ValidatorSlotView
  /** Null unless the room has more members than seats, and always on a light node. */
  committee: CommitteeView | null
  /**
   * Set while a full node gets only final blocks from a server. Like a light node, it then hears no
   * votes and cannot tell who is online.
   */
  isFollowing?: boolean
  /**
   * The quorum status at the next height. `weight` is the total weight of the validator set.
   * `present` is the weight of the validators seen in recent rounds. A light node counts the
   * signers of the latest final block as present. While a light node waits for the next final
   * block, it counts its connected peers instead.
   */
  quorum: { validators: number; weight: number; present: number; needed: number }
  /**
   * The state of the room's anchor, the server without whose vote no block is final. It is absent if
   * the room has none.
   * - `seated`: the anchor votes.
   * - `awaited`: it has its seat, and finality waits for it. This node has not heard it for some
   *   seconds, or the next final block is later than any recovery explains.
   * - `handed-over`: release 0.10.0 gave up its seat, and the other validators finalise on their own.
   */
  anchor?: 'seated' | 'awaited' | 'handed-over'
  /**
   * While finality is stalled, the time of the latest final block, in Unix ms by this device's
   * clock. Null if blocks are being finalised, as far as this node knows.
   */
  stalledSince: number | null
  /**
   * Details of the pause if the room has lost its quorum and has not recovered automatically.
   * Otherwise null.
   */
  paused: PauseView | null
  mempool: number
  /** Whether the node can store its blocks and votes. Simulated nodes omit it. */
  storage?: StorageStatus
  /**
   * The progress of state sync, which fetches a recent state instead of the blocks that led to it.
   * Null if no state sync is running.
   */
  syncing: SyncingView | null
  /**
   * Set if this node has diverged from the room and cannot rejoin by itself. `chain` means that the
   * room finalised different blocks. `rules` means that the room uses rules that this build does
   * not support. Null if no divergence is known.
   */
  divergence: 'chain' | 'rules' | null
  /**
   * The number of connected peers whose final blocks conflict with this node's. Simulated nodes
   * omit it.
   */
  conflictingPeers?: number
  version: string
  /** When this status was taken, in Unix ms by the node's clock. */
  at: number
  /**
   * The offset of the room's shared clock from this node's clock, in ms. It is positive if the
   * shared clock is ahead. Proposals are scheduled by the shared clock. A light node has only a
   * rough estimate, and only for offsets of a minute or more.
   */
  roomAheadMs: number
}

/**
 * A node's contact with its room. It keeps trying to connect until it is `stopped`.
 * - `room-replaced`: the server now hosts another room.
 * - `no-such-room`: the room has been deleted, or has expired.
 * - `room-unavailable`: the room is damaged, or its server is at a limit.
 * - `websocket-blocked`: the server answers over HTTP, but no WebSocket to it works.
 * - `server-silent`: requests get no answer in time.
 * - `server-unreachable`: requests fail, or something other than the server answers them.
 * - `server-full`: the server accepts no more nodes in this room, or has no disk space for it.
 */
export interface ConnectionView {
  state:
    | 'connecting'
    | 'connected'
    | 'room-replaced'
    | 'no-such-room'
    | 'room-unavailable'
    | 'websocket-blocked'
    | 'server-silent'
    | 'server-unreachable'
    | 'server-full'
    | 'stopped'
  /** The state as a sentence, with the remedy. */
  message: string
}

/**
 * The state of a node's storage. The node does not vote while it is `full` or `failing`, and resumes by
 * itself once a write succeeds. `low` means that a disk has less than 1 GB free.
 */
export interface StorageStatus {
  state: 'ok' | 'low' | 'full' | 'failing'
  /** The free space of the disk that holds the node's data. Null in a browser, or if it is not known. */
  freeBytes: number | null
  /** The state as a sentence, with the remedy. */
  message: string
}

/** The committee of a room in which only some of the members vote at once (R20). */
export interface CommitteeView {
  seats: number
  /** The number of members, with or without a seat. Light nodes are not members. */
  members: number
  /** The number of blocks between two changes of a seat. */
  rotationBlocks: number
  /** This node's turn, or null if it is not a member with voting weight. */
  turn: CommitteeTurnView | null
}

/**
 * When a member gets or gives up its seat. The height is a prediction unless `stage` is `elected`.
 * - `voting`: it votes up to `height`, or indefinitely if that is null.
 * - `elected`: it votes from `height`.
 * - `queued`: its turn should come at `height`.
 * - `next-lap`: its turn comes after `height`, when everyone ahead of it has had one and the order
 *   is drawn again.
 * - `outweighed`: every validator has more stake or space, so `height` is null.
 */
export interface CommitteeTurnView {
  stage: 'voting' | 'elected' | 'queued' | 'next-lap' | 'outweighed'
  height: number | null
  /** The number of waiting members whose turn comes first. Set only if `stage` is `queued`. */
  ahead?: number
  /** The height from which the member must be awake for its turn. Set if `stage` is `queued` or `next-lap`. */
  awakeFrom?: number
}

/**
 * Describes a room that has paused. It resumes when those that it waits for return, or when its
 * operator intervenes.
 */
export interface PauseView {
  /**
   * - `quorum`: too few validators are present.
   * - `anchor`: the room's anchor is `awaited`.
   * - `restored`: this node is the room's authority, and signs nothing because its data is a backup.
   */
  cause: 'quorum' | 'anchor' | 'restored'
  /**
   * When the round stalled, by this device's clock, in milliseconds since 1970. After sleep or a
   * change of the clock, it is the time at which the node noticed the stall again.
   */
  since: number
  /** Validators from which this node has received nothing recently. If the cause is `anchor`, only the anchor. */
  missing: { publicKey: Hex; name: string }[]
  /** The number of connected peers whose registration is not yet in a final block. */
  newcomers: number
}

/** The progress of a state sync. */
export interface SyncingView {
  /**
   * `checking` verifies a peer's latest snapshot against what this node trusts. `fetching`
   * downloads the snapshot's chunks.
   */
  phase: 'checking' | 'fetching'
  /** The height of the snapshot, or null while it is being checked. */
  height: number | null
  /**
   * `done` is the number of snapshot chunks received and verified so far. `total` is the number of
   * chunks in the snapshot.
   */
  done: number
  total: number
  /** The size of the chunks received so far. */
  bytes: number
  /** The number of peers that the node is fetching from. */
  peers: number
  /** The estimated time remaining at the rate so far, or null until a rate is known. */
  etaMs: number | null
}

/**
 * A new member's progress towards becoming a validator (R9). Validator sets are fixed an epoch in
 * advance. In a very small network, only the longest-registered member votes.
 */
export interface ValidatorSlotView {
  /** The height of the block that contains the registration, or null if there is none yet. */
  registeredAt: number | null
  /**
   * The first height at which this node votes. It is a prediction until that height's validator set
   * is decided. Null while the room has too few members, or if the node waits for a seat on the
   * committee and its turn is not known.
   */
  votesFrom: number | null
  /**
   * The number of live members. They become validators once this number reaches `membersNeeded`,
   * and take turns if it exceeds the committee's seats.
   */
  members: number
  membersNeeded: number
}
