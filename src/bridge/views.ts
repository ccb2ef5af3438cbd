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
import type { ValidatorVotes } from './blockVotes'
import type { Hex } from './hex'
import type { PersuasionView } from './persuasion'
import type { TransactionContent } from './transactionFields'

export type { Restraint } from '../agent/social/status'

export type { Hex } from './hex'

/**
 * How a peer is reached. If there are several links, the best is reported, in this order of
 * preference: webrtc, tab, websocket, relayed.
 */
export type Transport = 'webrtc' | 'websocket' | 'tab' | 'relayed'

/**
 * A block's consensus status. `stale` means that a competing block became final. `tentative` means
 * that the block was built while there was no quorum (see "Tentative blocks" in docs/PROTOCOL.md).
 */
export type BlockStatus = 'tentative' | 'proposed' | 'notarised' | 'final' | 'stale'

export interface PeerView {
  peerId: string
  transport: Transport
  /**
   * The peer's Ed25519 public key in hex, or null if it is not known yet. Each peer id has exactly
   * one key.
   */
  publicKey: Hex | null
  /**
   * The name under which the peer's public key is registered on the chain, or null if there is
   * none.
   */
  name: string | null
  /** The final height that the peer last reported, or null. */
  finalHeight: number | null
  /** Seconds since the link was established. */
  sinceS: number
  cut: boolean
}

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
  | 'below-watermark'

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
   * The quorum status at the next height. `weight` is the total weight of the validator set.
   * `present` is the weight of the validators seen in recent rounds. A light node counts the
   * signers of the latest final block as present. While a light node waits for the next final
   * block, it counts its connected peers instead.
   */
  quorum: { validators: number; weight: number; present: number; needed: number }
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
   * The offset of the room's shared clock from this node's clock, in ms. It is positive if the
   * shared clock is ahead. Proposals are scheduled by the shared clock. A light node has only a
   * rough estimate, and only for offsets of a minute or more.
   */
  roomAheadMs: number
}

/**
 * Describes a room that has paused for lack of a quorum. It resumes when enough validators return,
 * or when its operator intervenes.
 */
export interface PauseView {
  /**
   * When the round stalled, by this device's clock, in milliseconds since 1970. After sleep or a
   * change of the clock, it is the time at which the node noticed the stall again.
   */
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

/** The rules and settings that apply to the whole room. */
export interface RoomRules {
  name: string
  /** The version of the rules that blocks are validated against. */
  rules: number
  membership: 'open' | 'invited' | 'stake' | 'space'
  /**
   * The room's administrator (its authority). This agent may change the consensus rules, invite
   * members and sign recovery checkpoints. Null if the room has no authority.
   */
  authority: { publicKey: Hex; name: string; mine: boolean } | null
  /**
   * The number of heights without a final block after which the remaining validators continue
   * without the absent ones (the inactivity leak, R12). Null if the leak is disabled.
   */
  leakAfter: number | null
  /**
   * Whether the node of the room's administrator (its authority) replaces the validator set
   * automatically when too many validators leave (R14).
   */
  carriesOn: boolean
  /**
   * The condition under which the room's administrator (its authority) replaces the validator set
   * automatically. The authority's node reports the condition that it uses. Other nodes report the
   * most permissive condition that the genesis allows.
   */
  recovery: 'none' | 'proven' | 'crash-safe'
  /**
   * Whether a change of block interval takes effect promptly (R10). If true, the first block after
   * the change comes at the next multiple of the new interval. A shorter interval also applies as
   * soon as it is decided.
   */
  promptPace: boolean
  /**
   * Whether mining pools (alliances that produce blocks together) divide their rewards in
   * proportion to each member's proved disk space.
   */
  pools: boolean
  /** A configuration change that has been decided, and the first height at which it applies. */
  scheduled: { family: string; mode: string; fromHeight: number } | null
  blockIntervalMs: number
  /**
   * Whether the current consensus rules rank an agent as a proposer only after it has opted in with
   * a `produce` transaction.
   */
  producersAsk: boolean
  /**
   * The consensus families (rules for ranking proposers) that the room can switch to. Each family's
   * README describes its parameters. The current family lists the parameter values in force, and
   * the other families list their defaults.
   */
  families: { name: string; modes: string[]; parameters: Record<string, number> }[]
  terms: RoomTerms
  /** The reward for the next block. Null on a light node, which has no state to compute it from. */
  payout: PayoutView | null
}

/** A block reward, excluding fees. Amounts are in thousandths of a currency unit. */
export interface PayoutView {
  /** The total paid from the treasury to all recipients. */
  amount: string
  recipients: number
  /** The proposer's share of the fees, in permille. The remainder stays in the treasury. */
  feesToMakerMilli: number
}

/**
 * The parameters that a room's genesis fixes permanently. Amounts are in thousandths of a currency
 * unit.
 */
export interface RoomTerms {
  /** The amount that a newly registered agent receives from the treasury. */
  registrationGrant: string
  /**
   * The fine for missing a turn to propose a block. It applies only under consensus rules that
   * record missed turns.
   */
  missedSlotPenalty: string
  /**
   * The number of heights in an epoch, during which the validator set stays the same. `lookahead`
   * is the number of future validator sets that are decided in advance (R9).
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
 * A new member's progress towards becoming a validator (R9). Validator sets are fixed an epoch in
 * advance. In a very small network, only the longest-registered member votes.
 */
export interface ValidatorSlotView {
  /** The height of the block that contains the registration, or null if there is none yet. */
  registeredAt: number | null
  /**
   * The first height at which this node votes. It is a prediction until that height's validator set
   * is decided. Null while the room has too few members.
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
}

export interface AgentView {
  publicKey: Hex
  agentId: Hex
  name: string
  /**
   * The agent's status. An agent can set its own status to `inactive` or `maintenance`, and then
   * neither proposes nor votes. `invited` means that the room's administrator has invited the agent
   * but the agent has not joined yet.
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
  /**
   * True if this is the node's own agent. In the simulator, it is true for the agent of the
   * selected node.
   */
  mine: boolean
  /** Whether the agent is currently reachable from this node. */
  online: boolean
}

/**
 * An entry in the event feed. `text` describes the event in a full sentence. The ids let the UI
 * link to the block and the agents involved.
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
  /**
   * A short remark that the UI shows in a speech bubble. The speaker is the first agent in
   * `agents`.
   */
  says?: string
  /** Set for a minor event that is shown only as a speech bubble and not as a line in the feed. */
  aside?: true
  /** What the event adds to the room's story. A routine block has no topic. */
  topic?: 'meme' | 'reaction' | 'offer' | 'alliance' | 'declined' | 'broken' | 'heldBack' | 'swayed' | 'skipped'
  /** The id of the meme or alliance that the event is about. */
  subject?: Hex
  /** Set if the event has a topic and concerns this node's agent. */
  mine?: true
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
  /**
   * When the message was sent and when it is expected to arrive. Both times are in ms, by the clock
   * of the worker that reports the message.
   */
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
   * (see docs/LIGHT.md).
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
  trouble: { code: string; message: string } | null
}

/**
 * Delivery counts for the messages that this node sends. `sent` and `failed` count each message
 * once per recipient.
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
   * The fraction of this node's decided proposals that were accepted, in parts per thousand. Null
   * before the first is decided.
   */
  acceptanceMilli: number | null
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

/** The status of the user-written script that controls this node's agent. */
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
   * The agent's social activity: its memes, alliances and influence. Null if the agent runs the
   * default program, which has no social activity.
   */
  social: SocialStatus | null
  metrics: ProducerMetrics
  /** The node's most recent attempts to propose a block, newest first. */
  attempts: AttemptView[]
  mempool: { waiting: number; capacity: number }
}

/**
 * What an agent script would have decided at one past height. A dry run computes this without
 * acting on it.
 */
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
    /**
     * The script's decision on memes and other social actions. Null if the script makes no such
     * decision, so that the agent's configuration applies.
     */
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
  /** The node's block production status. Null on a light node, which never proposes. */
  mining: MiningStatus | null
  /**
   * The data on the agents' social activity. Null unless the page has requested it with
   * `NodeApi.watchSocial`. Always null on a light node, which has no state.
   */
  social: SocialView | null
  /** The opinions of recent blocks. It is requested with `social`, and null in a family without them. */
  persuasion?: PersuasionView | null
  agent: AgentRunView
}

export type SliceName = keyof NodeSlices

/**
 * One update from a worker to the page. It holds the changed display data, the new events (oldest
 * first) and the network messages to animate. It also counts the messages that were left out of the
 * animation.
 */
export interface Update {
  version: number
  slices: Partial<NodeSlices>
  events: EventView[]
  pulses: MessagePulse[]
  droppedPulses: number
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

/** The names of the lists that scripts can request from a server. */
export type ListName = 'peers' | 'agents' | 'memes' | 'alliances' | 'transactions'

/**
 * One page of a list. Items are ordered by key, and memes are ordered newest first. Paging
 * therefore neither repeats nor skips items when the list changes.
 */
export interface ListPage {
  items: unknown[]
  /** The number of items in the whole list. */
  total: number
  /** The cursor for the next page, or null on the last page. */
  next: string | null
}
