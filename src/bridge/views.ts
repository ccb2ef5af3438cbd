/**
 * The view types that describe a live or simulated node to the screens. They are plain, cloneable
 * data such as hex strings, integers and arrays.
 *
 * The publisher in a worker derives them from `NodeCore`, and the page only reads them. The
 * simulator publishes the same types, so every component works with both. None of this is consensus
 * data, and none of it flows back into the core.
 */

import type { SocialStatus } from '../agent/social/status'
import type { TransactionLabel } from '../core/transactions/dispatcher'
import type { StoreUsage } from '../node/ports'
import type { SocialView } from './alliances'
import type { Hex } from './hex'

export type { Hex } from './hex'

/**
 * How a peer is reached. If there are several links, the best is reported, in this order of
 * preference: webrtc, tab, websocket, relayed.
 */
export type Transport = 'webrtc' | 'websocket' | 'tab' | 'relayed'

/**
 * A block's consensus status. `stale` means that a sibling became final. `tentative` means that the
 * block was built without a quorum (see "Tentative blocks" in docs/PROTOCOL.md).
 */
export type BlockStatus = 'tentative' | 'proposed' | 'notarised' | 'final' | 'stale'

export interface PeerView {
  peerId: string
  transport: Transport
  /**
   * The hex Ed25519 public key behind the peer id, or null if it is not known yet. Each identity
   * has exactly one key.
   */
  publicKey: Hex | null
  /** The registered name of the agent with that key, or null. */
  name: string | null
  /** The final height that the peer last reported, or null. */
  finalHeight: number | null
  /** Seconds since the link was established. */
  sinceS: number
  cut: boolean
}

/**
 * A stable code for why the node can or cannot propose the next block or vote. `Status.reason` has
 * the matching human-readable sentence.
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

/** The shape of `quorumble.status()` and of `GET /api/status`. */
export interface Status {
  networkId: Hex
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
  /** The state root after the latest final block. */
  stateRoot: Hex
  peers: { peerId: string; transport: Transport }[]
  /** Whether this node may propose at the next height. */
  eligible: boolean
  reason: string
  reasonCode: ReasonCode
  /** Whether this node is in the validator set of the next height. */
  validator: boolean
  /** This node's progress towards joining the validator set. */
  seat: ValidatorSlotView
  /**
   * The validator set of the next height. `weight` is its total weight, and `present` is the weight
   * seen in recent rounds. A light node counts the signers of the latest final block as present.
   * While it waits for the next final block, it counts its connected peers instead.
   */
  quorum: { validators: number; weight: number; present: number; needed: number }
  /**
   * While finality is stalled, the time of the latest final block, in Unix ms by this device's
   * clock. Null if blocks are being finalised, as far as this node knows.
   */
  stalledSince: number | null
  /** Set when the room has stalled and no automatic recovery has followed. */
  paused: PauseView | null
  mempool: number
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
  parted: 'chain' | 'rules' | null
  /**
   * The number of connected peers whose final blocks conflict with this node's. Simulated nodes
   * omit it.
   */
  conflictingPeers?: number
  version: string
  /** When this status was taken, in Unix ms by the node's clock. */
  at: number
  /**
   * How far the room's shared time, by which proposals are scheduled, is ahead of the node's clock.
   * 0 if they agree. A light node can only roughly estimate offsets of a minute or more.
   */
  roomAheadMs: number
}

/**
 * Describes a room that has paused for lack of a quorum. It resumes when enough validators return,
 * or when its operator intervenes.
 */
export interface PauseView {
  /** When the round stalled, by this device's clock, in milliseconds since 1970. */
  since: number
  /** Validators from which this node has received nothing recently. */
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
  /** The number of chunks received and verified, out of `total`. */
  done: number
  total: number
  /** The size of the chunks received so far. */
  bytes: number
  /** The number of peers that the node is fetching from. */
  peers: number
  /** The estimated time remaining at the rate so far, or null until a rate is known. */
  etaMs: number | null
}

/** The rules and settings that apply to the whole room. */
export interface RoomRules {
  name: string
  /** The version of the rules that blocks are validated against. */
  rules: number
  membership: 'open' | 'invited' | 'stake' | 'space'
  /**
   * The agent that may change the family, invite members and sign recovery checkpoints. Null if the
   * room has no authority.
   */
  authority: { publicKey: Hex; name: string; mine: boolean } | null
  /**
   * The number of heights without a final block after which the remaining validators continue
   * without the absent ones (the inactivity leak, R12). Null if the leak is disabled.
   */
  leakAfter: number | null
  /** Whether the authority's node recovers the room automatically when validators leave (R14). */
  carriesOn: boolean
  /**
   * The condition under which the authority replaces the validator set automatically. Other nodes
   * report the most permissive condition that the genesis allows. The authority may use a stricter
   * one.
   */
  recovery: 'none' | 'proven' | 'crash-safe'
  /**
   * Whether the rules apply a change of block interval promptly (R10). If so, the first block comes
   * at the next multiple of the new interval, and a shorter interval applies as soon as it is
   * decided.
   */
  promptPace: boolean
  /**
   * Whether alliances that produce blocks together divide rewards in proportion to each member's
   * proved disk space.
   */
  pools: boolean
  /** A configuration change that has been decided, and the first height at which it applies. */
  scheduled: { family: string; mode: string; fromHeight: number } | null
  blockIntervalMs: number
  /**
   * Whether an agent must opt in with a `produce` transaction to be ranked as a proposer in the
   * current consensus family.
   */
  producersAsk: boolean
  /**
   * The consensus families that the authority can choose from, with their parameters as named in
   * each family's README. The current family shows the values in force, and the others show their
   * defaults.
   */
  families: { name: string; modes: string[]; parameters: Record<string, number> }[]
  terms: RoomTerms
  /** The reward for the next block. Null on a light node, which has no state to compute it from. */
  payout: PayoutView | null
}

/** A block reward, excluding fees. Amounts are in thousandths. */
export interface PayoutView {
  /** The total paid from the treasury to all recipients. */
  amount: string
  recipients: number
  /** The proposer's share of the fees, in permille. The remainder stays in the treasury. */
  feesToMakerMilli: number
}

/** The parameters that a room's genesis fixes permanently. Amounts are in thousandths. */
export interface RoomTerms {
  /** The amount that a newly registered agent receives from the treasury. */
  registrationGrant: string
  /** The penalty for missing a turn to propose, in consensus families that record missed turns. */
  missedSlotPenalty: string
  /**
   * The number of heights that one validator set serves. `lookahead` is the number of sets decided
   * in advance (R9).
   */
  epochLength: number
  lookahead: number
  /** The number of blocks without a heartbeat after which an agent is considered absent. */
  heartbeatTtl: number
  /**
   * The minimum size of a validator set. While the room has fewer members, the longest-registered
   * one votes alone.
   */
  minCommittee: number
}

/** The consensus family and its variant (mode) in force at a height. */
export interface FamilyRules {
  family: string
  mode: string
}

/**
 * A new member's progress towards voting (R9). Validator sets are fixed an epoch in advance, and in
 * a small network only the most senior member votes.
 */
export interface ValidatorSlotView {
  /** The height of the block that contains the registration, or null if there is none yet. */
  registeredAt: number | null
  /**
   * The first height at which this node votes, either decided or predicted. Null while there are
   * too few members.
   */
  votesFrom: number | null
  /**
   * The number of live members. All of them become validators once this number reaches
   * `membersNeeded`.
   */
  members: number
  membersNeeded: number
}

/**
 * The outcome of a proposal. It is `accepted` once it has a quorum, and `rejected` if it is invalid
 * or another block at its height became final. `timeout` means that neither happened by the
 * family's deadline, although either still can.
 */
export type Acceptance = 'pending' | 'accepted' | 'rejected' | 'timeout'

/**
 * How many validators approve and disapprove of a block, among the opinions that this node has
 * received. The counts do not affect consensus.
 */
export interface OpinionCount {
  approve: number
  reject: number
}

/** One validator's signed opinion of a block (R8). */
export interface OpinionView {
  judge: Hex
  name: string
  verdict: 'approve' | 'reject'
  /** A score of zero or more means approval. */
  score: number
  /**
   * The reasons for the opinion (`technical`, `fees`, `whim`, …), most significant first. Negative
   * points count against the block.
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
  rank: number
  timestamp: number
  transactions: number | null
  /** The weight known to have voted to notarise the block, out of `totalWeight`. */
  notarisedWeight: number
  finalisedWeight: number
  totalWeight: number
  acceptance: Acceptance
  /** Set if this node voted for the block. Omitted if it did not or no longer has the record. */
  voted?: true
  /**
   * The height of the recovery checkpoint that made this block final. It is omitted if this node
   * already had a quorum certificate for the block. A checkpoint does not record which kind of
   * recovery it was.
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
}

export interface Candidate {
  proposer: Hex
  name: string
  rank: number
  /**
   * The first 8 hex digits of the candidate's lottery ticket, H(rankSeed, proposer), which
   * determines its rank.
   */
  ticket: string
  /** The hash of the candidate's proposal, or null if this node has not received it. */
  hash: Hex | null
  /** The weight of the notarisation votes seen for the proposal. */
  votes: number
  /**
   * The validators' opinions of the proposal. The counts are zero in rooms where agents'
   * personalities have no effect.
   */
  opinions: OpinionCount
  disqualified: boolean
  mine: boolean
}

/** The round in progress. */
export interface RoundView {
  height: number
  /** The rules in force at this height. An authority can change them between heights. */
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
  totalWeight: number
  neededWeight: number
  /** True while the node sees no quorum and is building a tentative chain. */
  tentative: boolean
}

export interface AgentView {
  publicKey: Hex
  agentId: Hex
  name: string
  /**
   * The agent's status. An agent sets itself `inactive` or in `maintenance`, and then neither
   * proposes nor votes. `invited` means that the authority has listed the agent but it has not
   * joined yet.
   */
  status: 'active' | 'invited' | 'inactive' | 'maintenance' | 'left' | 'penalised'
  validator: boolean
  balance: string
  /**
   * The agent's stake, in thousandths of a unit. It determines voting weight in rooms whose
   * membership rule is `stake`.
   */
  deposit: string
  /** Whether the agent has opted in to producing blocks. */
  producer: boolean
  registeredAt: number
  lastHeartbeat: number
  blocksFinal: number
  /** True for this node's own agent or, in the simulator, the agent of the node in focus. */
  mine: boolean
  /** Whether the agent is currently reachable from this node. */
  online: boolean
}

/**
 * An entry in the event feed. `text` is a full sentence, and the ids let a component link to the
 * block and the agents.
 */
export interface EventView {
  seq: number
  at: number
  kind:
    | 'final'
    | 'won'
    | 'lost'
    | 'opinion'
    | 'reorg'
    | 'evidence'
    | 'joined'
    | 'left'
    | 'social'
    | 'no-quorum'
    | 'quorum-back'
    | 'sync'
    | 'peer'
    | 'warning'
    | 'error'
  text: string
  height: number | null
  hash: Hex | null
  agents: Hex[]
  /** A short remark by the first of `agents`, shown in a speech bubble. */
  says?: string
  /** Set for a minor event that is shown only as a speech bubble and not as a line in the feed. */
  aside?: true
}

/**
 * A message in flight, which the ring diagram animates once and then discards. A live node knows
 * only about the messages that it sends or receives.
 */
export interface MessagePulse {
  from: Hex
  to: Hex | '*'
  kind: 'announce' | 'vote' | 'finalise' | 'tx' | 'certificate'
  height: number
  /** The send time and the expected arrival time, in ms by the publisher's clock. */
  sentAt: number
  arriveAt: number
  lost: boolean
}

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
  troubles: Limitation[]
}

export interface SnapshotView {
  height: number
  hash: Hex
  stateRoot: Hex
  /** When the snapshot was taken, in Unix ms. */
  at: number
  /** The size including all chunks. Consecutive snapshots share most of their chunks. */
  bytes: number
  chunks: number
  /** Whether a finalisation certificate for the snapshot's block is stored. */
  certified: boolean
}

/** A capability that this browser or origin lacks, with its effect and the remedy. */
export interface Limitation {
  what: string
  effect: string
  remedy: string
}

export interface NodeInfoView {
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
  /** Counts of peer messages by validation verdict, and of dropped messages by reason code. */
  verdicts: { accept: number; ignore: number; reject: number; reasons: Record<string, number> }
  /**
   * Delivery counts for this node's messages since start-up, by topic. `announce` covers its
   * blocks.
   */
  deliveries: Record<string, DeliveryView>
  /** The longest gap between two ticks of the worker's clock in the last minute. */
  worstGapMs: number
  signatures: SignatureCountView
  /** The highest rules version that this build supports. */
  knownRules: number
  validation: ValidationView
  /** How a light node synced to its head. Null on other nodes. */
  light: LightSyncView | null
}

/** Counts of peer signatures since start-up, by where they were checked. */
export interface SignatureCountView {
  /** Signatures whose result was already in the verification cache. */
  known: number
  /** Signatures verified on the node's own thread. */
  here: number
  /** Signatures verified on the separate compute thread. */
  elsewhere: number
}

/** The cost of a light node's sync to the head. */
export interface LightSyncView {
  /** Bytes received in replies from peers since start-up. */
  bytesRead: number
  /**
   * The time from start-up to the first verified head. 0 if the head was stored by an earlier run,
   * or null if there is none yet.
   */
  firstHeadMs: number | null
  /** The time from start-up until a peer proved its latest head, or null if no peer has yet. */
  newestHeadMs: number | null
  /**
   * The trusted checkpoint, or null if trust starts at genesis (see docs/LIGHT.md).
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
   * Whether a peer has supplied the checkpoint block. The node trusts nothing until then, because
   * all later blocks are proved from that block.
   */
  begun: boolean
  /**
   * Why sync from the checkpoint is blocked, as a code and a message with the cause and the remedy.
   * Null if nothing blocks it.
   */
  trouble: { code: string; message: string } | null
}

/**
 * Delivery counts for this node's messages. `sent` and `failed` count a message once for each peer
 * that it was addressed to.
 */
export interface DeliveryView {
  messages: number
  sent: number
  failed: number
  /** The number of messages that were not sent to any peer. */
  unheard: number
}

/** The results of the node's periodic self-check, which recomputes the root of its own state. */
export interface ValidationView {
  /** The height of the state that was checked last, or null before the first check. */
  checkedHeight: number | null
  checks: number
  /** Set if the computed root differs from the root in the block's header. */
  mismatch: { height: number; expected: Hex; computed: Hex } | null
}

/** A step in an attempt to produce a block. */
export type AttemptStep = 'select' | 'build' | 'store' | 'announce' | 'notarised' | 'result'

/**
 * The outcome of an attempt to produce a block:
 * - `waiting`: the agent's configured interval between its blocks has not elapsed yet.
 * - `open`: the block was proposed and is undecided.
 * - `passed`: the node chose not to propose.
 * - `lost`: another block at this height is final.
 */
export type AttemptOutcome = 'waiting' | 'open' | 'accepted' | 'lost' | 'failed' | 'passed'

/** One of this node's turns to propose, and its outcome. */
export interface AttemptView {
  height: number
  /** Hash of the parent. */
  tip: Hex
  rank: number
  startedAt: number
  /** The steps in the order in which they were taken. Each appears at most once. */
  steps: { name: AttemptStep; at: number }[]
  outcome: AttemptOutcome
  /** A reason code, if the outcome is `failed` or `passed`. */
  reason: string | null
  /** The block's hash, or null until the block is signed. */
  hash: Hex | null
  transactions: number
  bytes: number
  /**
   * The limits on the block's size, as set by the agent's configuration or lowered by its script.
   */
  maxTransactions: number
  maxBytes: number
  /**
   * The number of transactions left out because a limit was reached. `refused` counts those that
   * were not valid in this block.
   */
  full: number
  refused: number
  /** Whether the script took part in the decision. `note` is the script's remark. */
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
   * The fraction of this node's decided proposals that were accepted, in parts per thousand. Null
   * before the first is decided.
   */
  acceptanceMilli: number | null
  /**
   * How full this node's blocks were on average, in permille of each limit. Null before the first
   * block.
   */
  fillTransactionsMilli: number | null
  fillBytesMilli: number | null
  /**
   * The number of turns to propose that the agent has missed since its last block, as recorded on
   * the chain.
   */
  missed: number
}

/** The status of the agent's script. */
export interface ScriptStatus {
  state: 'running' | 'stopped'
  /** Why the script was stopped, or its most recent error. Null if there is no problem. */
  problem: string | null
  decisions: number
  /** The number of script calls that returned no decision. */
  failures: number
  /**
   * The part of its computation budget (fuel) that the script's last call used, in parts per
   * thousand.
   */
  fuelMilli: number
  memoryBytes: number
  wallMs: number
  /** The amount that the script has spent, in thousandths of a unit. */
  spent: number
  spendLimit: number
  lastHeight: number | null
  note: string
}

/** The program that this node's agent runs, and how it is performing. */
export interface AgentRunView {
  /**
   * `default` is the program that the node started with, and `own` is one supplied by the user.
   * `fromHeight` is the first height that the program controls.
   */
  program: 'default' | 'own'
  fromHeight: number
  script: ScriptStatus | null
  /**
   * The agent's meme, alliance and influence activity. Null for the default program, which has
   * none.
   */
  social: SocialStatus | null
  metrics: ProducerMetrics
  /** The most recent attempts, newest first. */
  attempts: AttemptView[]
  mempool: { waiting: number; capacity: number }
}

/** A script's decision for one past height in a dry run. */
export interface DryRunRow {
  height: number
  hash: Hex
  maker: string
  mine: boolean
  waiting: number
  fees: string
  decision: {
    produce: boolean
    maxTransactions: number | null
    order: string | null
    transfers: number
    weights: boolean
    /** Null if the script leaves memes and social actions to the configuration. */
    social: { meme: boolean; words: number; answers: number } | null
    note: string
  } | null
  problem: string | null
  line: number | null
  fuelMilli: number
  memoryBytes: number
  wallMs: number
}

/**
 * A node's display data, split into parts (slices). The worker sends only the slices that changed.
 */
export interface NodeSlices {
  status: Status
  chain: ChainView
  round: RoundView | null
  agents: AgentView[]
  peers: PeerView[]
  storage: StorageView
  info: NodeInfoView
  /** Null on a light node, which never proposes. */
  mining: MiningStatus | null
  /**
   * Null unless enabled with `NodeApi.watchSocial`. Always null on a light node, which has no
   * state.
   */
  social: SocialView | null
  agent: AgentRunView
}

export type SliceName = keyof NodeSlices

/**
 * One update from a worker: the display data that changed, the new events (oldest first), the
 * messages to animate and the number of messages left out of the animation.
 */
export interface Update {
  version: number
  slices: Partial<NodeSlices>
  events: EventView[]
  pulses: MessagePulse[]
  droppedPulses: number
}

/**
 * A turn to propose that this node used, and its outcome. The field names match the HTTP API's
 * JSON.
 */
export interface ClaimView {
  winner_id: Hex
  /** The hash of the claimed block's parent. */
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
   * The public key of the top-ranked proposer. Null in consensus families where that proposer is
   * known only once it presents a proof.
   */
  current_winner: Hex | null
  /** The public keys of at most six backup proposers, in rank order. */
  backups: Hex[]
  my_node_id: Hex
  /** 0 if this node is the top-ranked proposer, k if it is the k-th backup, otherwise null. */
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
   * When this node will propose at the next height if no higher-ranked node does, in Unix ms. Null
   * if it has no turn.
   */
  my_turn_at: number | null
  /**
   * How well a node must be in sync with its peers before it proposes. Null if the consensus family
   * sets no such conditions.
   */
  gate: { min_ready_peers: number; max_desync_blocks: number; eligible_streak: number } | null
  /**
   * The sync conditions in `gate` that this node does not meet. Empty if there are no such
   * conditions.
   */
  failing_checks: ('lag' | 'peers' | 'streak')[]
  /** The number of turns to propose that this node has claimed since it started. */
  claims_total: number
  blocks_produced: number
  /**
   * The number of final blocks since start-up for each proposer slot, where slot 0 is the
   * top-ranked proposer's. Slots 0 to 6 have one entry each, and the last entry covers all later
   * slots.
   */
  winning_slots: number[]
}

export interface TransactionView {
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

export interface SignatureView {
  voter: Hex
  name: string
  signature: Hex
  /**
   * When this node received the vote, in Unix ms. Null if it arrived inside a certificate or too
   * long ago. This is for display only.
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
  /** The rules at the block's height, or null if the parent state is no longer in memory. */
  rules: FamilyRules | null
  candidates: Candidate[]
  /**
   * The validators' opinions of the block, in order of arrival. They are available for recent
   * blocks only.
   */
  opinions: OpinionView[]
  notarisation: { signatures: SignatureView[]; weight: number; totalWeight: number } | null
  finalisation: { signatures: SignatureView[]; weight: number; totalWeight: number; height: number; hash: Hex } | null
  children: Hex[]
}

/** The lists that a server exposes to scripts. */
export type ListName = 'peers' | 'agents' | 'memes' | 'alliances' | 'transactions'

/**
 * One page of a list. Items are ordered by key (memes newest first), so paging neither repeats nor
 * skips items while the list changes.
 */
export interface ListPage {
  items: unknown[]
  /** The number of items in the whole list. */
  total: number
  /** The cursor for the next page, or null on the last page. */
  next: string | null
}
