/**
 * SSZ schemas of all consensus data. Each schema also defines the TypeScript type of the same name.
 * Field order is part of the protocol, so changing it requires a new major protocol version.
 *
 * All numbers are integers. Heights, nonces and ranks are numbers below 2^32, times are
 * milliseconds since 1970 below 2^53, and amounts are u64 values held as bigint.
 */
import {
  DIGEST_HASH_BYTES,
  HEIGHT_WINDOW,
  MAX_AGENDA,
  MAX_AGENTS,
  MAX_ALLIANCES,
  MAX_ALLIANCES_PER_AGENT,
  MAX_ALLIANCE_MEMBERS,
  MAX_APPROVALS,
  MAX_BALLOTS,
  MAX_BLOCK_TRANSACTIONS,
  MAX_BODY_REQUEST,
  MAX_PROVERS,
  MAX_SHARES,
  MAX_RECORD_BRANCH,
  MAX_CAPTION_BYTES,
  MAX_CLAIM_BYTES,
  MAX_CONFLICTS,
  MAX_CONFLICT_EVIDENCE_BYTES,
  MAX_CUSTOM_ACTION_BYTES,
  MAX_CUSTOM_BYTES,
  MAX_CUSTOM_KINDS,
  MAX_DIGEST_BALLOTS,
  MAX_DIGEST_BLOCKS,
  MAX_DRAMA_EVENTS,
  MAX_DRAMA_PARTICIPANTS,
  MAX_DRAMA_REFS,
  MAX_ERAS,
  MAX_GENESIS_AGENTS,
  MAX_LOOKAHEAD_EPOCHS,
  MAX_LISTED_LIGHT_NODES,
  MAX_MEMES,
  MAX_MEME_REFERENCES,
  MAX_MEME_TAGS,
  MAX_MEME_TARGETS,
  MAX_MEMORY_BYTES,
  MAX_OPINION_REASONS,
  MAX_PARAMETER_BYTES,
  MAX_PAYLOAD_BYTES,
  MAX_PLOTS,
  MAX_POLL_OPTION_BYTES,
  MAX_POLL_OPTIONS,
  MAX_POLL_QUESTION_BYTES,
  MAX_POLL_ANSWERS,
  MAX_REACTIONS,
  MAX_RECIPE_BYTES,
  MAX_RELATIONS_PER_AGENT,
  MAX_ROUND_ANNOUNCES,
  MAX_ROUND_CERTIFICATES,
  MAX_ROUND_VOTES,
  MAX_SKETCHES,
  MAX_SUBMIT_TRANSACTIONS,
  MAX_TAG_BYTES,
  MAX_VALIDATORS,
  RECENT_HASHES,
  SKETCH_BYTES
} from './limits.ts'
import {
  ByteListType,
  ByteVectorType,
  ContainerType,
  InnerRecordType,
  ListCompositeType,
  RecordListType,
  RecordType,
  UintBigintType,
  UintNumberType
} from './encoding/ssz.ts'
import type { ValueOf } from './encoding/ssz.ts'

const Bytes20 = new ByteVectorType(20)
export const Bytes32 = new ByteVectorType(32)
const Bytes64 = new ByteVectorType(64)
const Bytes80 = new ByteVectorType(80)
const U8 = new UintNumberType(1)
const U16 = new UintNumberType(2)
const U32 = new UintNumberType(4)
/** A position in the agent registry. In a custom kind's memory, the API shows it as the agent's public key. */
export const AgentPosition = new UintNumberType(4)
/** A u64 held as a JavaScript number. Values of 2^53 or more are rejected instead of rounded. */
class SafeUint64Type extends UintNumberType {
  constructor() {
    super(8)
  }

  override value_deserializeFromBytes(...bytes: Parameters<UintNumberType['value_deserializeFromBytes']>): number {
    const value = super.value_deserializeFromBytes(...bytes)
    if (!Number.isSafeInteger(value)) throw new Error('a time or count must be below 2^53')
    return value
  }
}

/** A count that may exceed 32 bits. */
const Count = new SafeUint64Type()
/** Milliseconds since 1970. */
const TimeMs = new SafeUint64Type()
const Amount = new UintBigintType(8)

// ----------------------------------------------------------------------------------------- genesis

/**
 * Determines who may propose blocks and how often. `family` and `mode` are numeric ids from the
 * family registry, and `parameters` is encoded with the family's own schema. The configuration is
 * part of the state. The authority or a quorum can change it with a transaction that takes effect
 * at an epoch boundary.
 */
export const ChainConfig = new ContainerType({
  family: U8,
  mode: U8,
  blockIntervalMs: U32,
  /**
   * The length of a slot: how long each proposer waits for the proposer ranked before it (R2). It
   * is twice the assumed message delay Δ.
   */
  slotMs: U32,
  parameters: new ByteListType(MAX_PARAMETER_BYTES)
})
export type ChainConfig = ValueOf<typeof ChainConfig>

/**
 * A founder, which is an agent named in the genesis. Its `deposit` counts from the first block,
 * without the usual waiting period.
 */
const GenesisAgent = new ContainerType({ publicKey: Bytes32, name: Bytes32, balance: Amount, deposit: Amount })

/**
 * A plot: precomputed data with which an agent proves disk space. Leaf i is a function of (owner,
 * seed, i), so no other agent can use the plot. `root` is the Merkle root of the leaves. The plot
 * starts to count after a waiting period, set by the consensus family, that begins at height
 * `registeredAt`.
 */
export const Plot = new RecordType({
  owner: Bytes32,
  seed: Bytes32,
  leaves: U32,
  leafFunction: U8,
  root: Bytes32,
  registeredAt: U32
})
export type Plot = ValueOf<typeof Plot>

/**
 * The parameters of a network, which take the place of block 0. Their hash is the network id.
 * `membership` is one of `MEMBERSHIPS`. `authority` is all zeros if no key may sign recovery
 * checkpoints.
 */
export const Genesis = new ContainerType({
  /** The version of the rules that applies to block 1. */
  schemaVersion: U16,
  name: Bytes32,
  /** The genesis time, in milliseconds since 1970. Block intervals are counted from this time. */
  time: TimeMs,
  salt: Bytes32,
  config: ChainConfig,
  epochLength: U32,
  /** The number of epochs by which validator sets are decided in advance (R9). */
  lookahead: U8,
  /** The number of blocks without a heartbeat after which an agent is considered absent. */
  heartbeatTtl: U32,
  /**
   * The minimum size of a validator set, because a set of two or three would halt as soon as one
   * browser tab closed. With fewer agents present, the previous set stays or the longest-registered
   * agent validates alone (see `selectCommittee`).
   */
  minCommittee: U8,
  /**
   * The number of members that vote at once (R20), or 0 if all do, up to `MAX_VALIDATORS`. Before
   * rules version 8 this was the high byte of `minCommittee`, which was always zero.
   */
  committeeSize: U8,
  /**
   * The number of heights without a final block after which the inactivity leak lets the remaining
   * validators continue alone (R12). Zero disables the leak.
   */
  leakAfter: U16,
  /**
   * 1 if the authority is the room's anchor (R23), and otherwise 0. Before rules version 11 these
   * were the high bytes of `leakAfter`, which were always zero.
   */
  anchored: U16,
  membership: U8,
  authority: Bytes32,
  treasury: Amount,
  registrationGrant: Amount,
  blockReward: Amount,
  /**
   * The penalty that an agent pays for missing its turn to propose, in consensus families that
   * track missed turns.
   */
  missedSlotPenalty: Amount,
  /**
   * How votes are weighted in a dispute between agents (a conflict). It is one of the `STRATEGY_*`
   * values.
   */
  conflictStrategy: U8,
  agents: new ListCompositeType(GenesisAgent, MAX_GENESIS_AGENTS),
  plots: new ListCompositeType(Plot, MAX_GENESIS_AGENTS)
})
export type Genesis = ValueOf<typeof Genesis>

// ------------------------------------------------------------------------------------ transactions

/** The fields that the sender signs. `kind` selects the schema that decodes `payload`. */
export const UnsignedTransaction = new ContainerType({
  kind: U8,
  sender: Bytes32,
  nonce: U32,
  fee: Amount,
  payload: new ByteListType(MAX_PAYLOAD_BYTES)
})
export type UnsignedTransaction = ValueOf<typeof UnsignedTransaction>

export const Transaction = new ContainerType({ ...UnsignedTransaction.fields, signature: Bytes64 })
export type Transaction = ValueOf<typeof Transaction>

export const TransactionList = new ListCompositeType(Transaction, MAX_BLOCK_TRANSACTIONS)

// ------------------------------------------------------------------------------------------ blocks

/**
 * A block header. Its hash is the block id and does not cover any signature.
 *
 * - `stateRoot` is the state root after this block.
 * - `vrf` is the proposer's VRF proof for this height (RFC 9381).
 * - `seed` is the beacon value after mixing in the VRF output.
 * - `claim` is the family-specific evidence that the proposer holds `rank`.
 */
export const Header = new ContainerType({
  height: U32,
  parent: Bytes32,
  timestamp: TimeMs,
  proposer: Bytes32,
  rank: U32,
  txRoot: Bytes32,
  stateRoot: Bytes32,
  vrf: Bytes80,
  seed: Bytes32,
  claim: new ByteListType(MAX_CLAIM_BYTES)
})
export type Header = ValueOf<typeof Header>

export const Block = new ContainerType({ header: Header, signature: Bytes64, transactions: TransactionList })
export type Block = ValueOf<typeof Block>

// --------------------------------------------------------------------------------------- consensus

/** Kinds of votes and certificates (R3, R5). */
export const VOTE_NOTARISE = 1
export const VOTE_FINALISE = 2

/**
 * A notarisation (R3) or finalisation (R5) vote. The signature covers the domain tag, network id,
 * kind, height and hash.
 */
export const Vote = new ContainerType({ kind: U8, height: U32, hash: Bytes32, voter: Bytes32, signature: Bytes64 })
export type Vote = ValueOf<typeof Vote>

/**
 * The kind of message in which a validator commits to stop voting from `height` on. The validator
 * votes again once it accepts a recovery checkpoint at or above the height `until` (R13).
 */
export const ABSTENTION_BEGIN = 1
/**
 * The kind of message in which a validator that stopped voting (abstained) asks the authority for
 * permission to vote again.
 */
export const ABSTENTION_RELEASE_REQUEST = 2
/**
 * The kind of message in which the authority lets the validator `about` vote again after an
 * abstention. The permission applies once that validator has the final block at height `until`.
 */
export const ABSTENTION_RELEASE = 3
/**
 * The kind of message in which the authority asks all validators to stop voting until there is a
 * recovery checkpoint at or above the height `until`.
 */
export const ABSTENTION_CALL = 4

/**
 * A message of the abstention protocol (R13); `what` is one of the `ABSTENTION_*` values. `number`
 * makes repeated messages distinct so that gossip does not drop them, and a reply carries the
 * number of its request. `about` is a validator's key in a release, and otherwise a serial number
 * (see abstention.ts). The signature covers the domain tag, the network id and all other fields.
 */
export const AbstentionMessage = new ContainerType({
  what: U8,
  height: U32,
  until: U32,
  number: U32,
  about: Bytes32,
  signer: Bytes32,
  signature: Bytes64
})
export type AbstentionMessage = ValueOf<typeof AbstentionMessage>

const VoteSignature = new ContainerType({ voter: Bytes32, signature: Bytes64 })

/**
 * A quorum of votes of one kind for one block hash (R4). Signatures are sorted by voter, and each
 * voter appears once.
 */
export const Certificate = new ContainerType({
  kind: U8,
  height: U32,
  hash: Bytes32,
  signatures: new ListCompositeType(VoteSignature, MAX_VALIDATORS)
})
export type Certificate = ValueOf<typeof Certificate>

/** A quorum of prepares for one block in one view of the fallback (R18), sorted by voter. */
export const FallbackCertificate = new ContainerType({
  view: U32,
  hash: Bytes32,
  signatures: new ListCompositeType(VoteSignature, MAX_VALIDATORS)
})
export type FallbackCertificate = ValueOf<typeof FallbackCertificate>

/**
 * A validator's status in the fallback (R18). The optional fields are lists of at most one element.
 *
 * - `view` is the highest view that the validator is ready to enter.
 * - `prepared` and `committed` are its newest steps. A prepare has its own signature, so that it can
 *   go into a certificate.
 * - `certificate` is the newest quorum of prepares that it knows.
 * - `number` makes repeated messages distinct so that gossip does not drop them.
 */
export const FallbackStatus = new ContainerType({
  height: U32,
  view: U32,
  prepared: new ListCompositeType(new ContainerType({ view: U32, hash: Bytes32, signature: Bytes64 }), 1),
  committed: new ListCompositeType(new ContainerType({ view: U32, hash: Bytes32 }), 1),
  certificate: new ListCompositeType(FallbackCertificate, 1),
  number: U32,
  signer: Bytes32,
  signature: Bytes64
})
export type FallbackStatus = ValueOf<typeof FallbackStatus>

export const ValidatorEntry = new RecordType({ publicKey: Bytes32, weight: U32 })
export type ValidatorEntry = ValueOf<typeof ValidatorEntry>
export const ValidatorList = new ListCompositeType(ValidatorEntry, MAX_VALIDATORS)

/**
 * Announces a proposed block. It holds the header, the proposer's signature and the parent's
 * certificate, and also the body if the body is short. The certificate is absent for block 1 and
 * for blocks built without a quorum. Both optional fields are lists of at most one element.
 */
export const Announce = new ContainerType({
  header: Header,
  signature: Bytes64,
  parentCertificate: new ListCompositeType(Certificate, 1),
  body: new ListCompositeType(TransactionList, 1)
})
export type Announce = ValueOf<typeof Announce>

/**
 * Reports that a node is online and at which height, so that peers can see who is present and who
 * is behind. It is informational and never affects consensus.
 */
export const Presence = new ContainerType({
  sender: Bytes32,
  time: TimeMs,
  height: U32,
  finalHeight: U32,
  finalHash: Bytes32,
  signature: Bytes64
})
export type Presence = ValueOf<typeof Presence>

/** The verdicts that a validator can give in its opinion (signed assessment) of a block (R8). */
export const VERDICT_APPROVE = 1
export const VERDICT_REJECT = 2
/**
 * An offset that is added to the scores in a validator's opinion of a block before they are
 * encoded. Scores can be negative, but all wire fields are unsigned.
 */
export const POINTS_OFFSET = 1 << 15

/**
 * One reason for the score that a validator gave a block. `code` is a reason code of the block
 * evaluator, and `points` is offset by `POINTS_OFFSET`.
 */
const OpinionReason = new ContainerType({ code: U8, points: U16 })

/**
 * A validator's assessment of a valid block, with reasons (R8). Opinions are counted and displayed,
 * but they are not votes and decide nothing; each validator chooses its own vote delay. `score` is
 * offset by `POINTS_OFFSET`, and a score of zero or more means approval.
 */
export const Opinion = new ContainerType({
  height: U32,
  hash: Bytes32,
  agent: Bytes32,
  verdict: U8,
  score: U16,
  reasons: new ListCompositeType(OpinionReason, MAX_OPINION_REASONS),
  signature: Bytes64
})
export type Opinion = ValueOf<typeof Opinion>

// ---------------------------------------------------------------------------- requests and replies

/** The role that a full node declares in its handshake message. */
export const ROLE_FULL = 1
/**
 * The role that a light node declares in its handshake message. A light node stores no blocks, so
 * peers send it no requests and ignore the heights that it reports.
 */
export const ROLE_LIGHT = 2

export const Hello = new ContainerType({
  protocolMajor: U16,
  role: U8,
  networkId: Bytes32,
  publicKey: Bytes32,
  height: U32,
  finalHeight: U32,
  finalHash: Bytes32
})
export type Hello = ValueOf<typeof Hello>
export const BodiesRequest = new ContainerType({ hashes: new ListCompositeType(Bytes32, MAX_BODY_REQUEST) })
export const BodiesReply = new ContainerType({ blocks: new ListCompositeType(Block, MAX_BODY_REQUEST) })
export type BodiesReply = ValueOf<typeof BodiesReply>
export const RangeRequest = new ContainerType({ from: U32, count: U16 })
/**
 * A reply with the final blocks from height `from` on, and the finalisation certificate of the last
 * one. It exceeds `MAX_RANGE_BLOCKS` only during an inactivity leak (R12), when certificates can be
 * further apart than that.
 */
export const RangeReply = new ContainerType({
  blocks: new ListCompositeType(Block, HEIGHT_WINDOW),
  certificate: new ListCompositeType(Certificate, 1)
})
export type RangeReply = ValueOf<typeof RangeReply>
export const RoundsRequest = new ContainerType({ from: U32 })
const ShortHash = new ByteVectorType(DIGEST_HASH_BYTES)
/**
 * What a node has above its final height `from`: the blocks with their bodies, and for each ballot
 * one bit per validator, in order of public key. All bits are set if it has the certificate.
 */
export const RoundDigest = new ContainerType({
  from: U32,
  blocks: new ListCompositeType(ShortHash, MAX_DIGEST_BLOCKS),
  ballots: new ListCompositeType(
    new ContainerType({ kind: U8, height: U32, hash: ShortHash, voters: new ByteVectorType(MAX_VALIDATORS / 8) }),
    MAX_DIGEST_BALLOTS
  )
})
export type RoundDigest = ValueOf<typeof RoundDigest>
/**
 * The proposals, votes and certificates above `from` that are not yet final. Nodes request them to
 * recover anything that gossip failed to deliver.
 */
export const RoundsReply = new ContainerType({
  announces: new ListCompositeType(Announce, MAX_ROUND_ANNOUNCES),
  votes: new ListCompositeType(Vote, MAX_ROUND_VOTES),
  certificates: new ListCompositeType(Certificate, MAX_ROUND_CERTIFICATES)
})
export type RoundsReply = ValueOf<typeof RoundsReply>
/**
 * Sends a node's own transactions directly to a peer. It is used for transactions that have waited
 * too long to get into a block.
 */
export const SubmitRequest = new ContainerType({
  transactions: new ListCompositeType(Transaction, MAX_SUBMIT_TRANSACTIONS)
})
export const SubmitReply = new ContainerType({ accepted: U16 })
export const LightListRequest = new ContainerType({ limit: U16 })
/** `count` light nodes are linked to the peer. `keys` is empty if they are more than the request's `limit`. */
export const LightListReply = new ContainerType({
  count: U32,
  keys: new ListCompositeType(Bytes32, MAX_LISTED_LIGHT_NODES)
})
export const GenesisRequest = new ContainerType({ networkId: Bytes32 })
export const GenesisReply = new ContainerType({ genesis: new ListCompositeType(Genesis, 1) })
export type GenesisReply = ValueOf<typeof GenesisReply>

// ------------------------------------------------------------------------------------------- state

/** Status of an agent in the registry. */
export const AGENT_ACTIVE = 1
export const AGENT_LEFT = 2
export const AGENT_PENALISED = 3
/** Statuses that an agent sets itself to show that it is present but not participating. */
export const AGENT_INACTIVE = 4
export const AGENT_MAINTENANCE = 5
/** The agent was invited but has not appeared yet. Its first heartbeat makes it active. */
export const AGENT_INVITED = 6

/**
 * The registry record of one agent.
 *
 * - `id` is `agentIdOf(publicKey)`, and `name` is UTF-8 padded with zeros.
 * - `personality` is a personality id. `traitsHash` identifies the rules that a custom personality
 *   claims to follow.
 * - `reputation` is in thousandths.
 * - `alliances` holds the sorted ids of the agent's alliances and of the offers it has signed.
 * - `lastActivity` is the height of its last transaction or block.
 * - `registeredAt`, `lastHeartbeat` and `depositedAt` are the heights of its registration, its last
 *   heartbeat on chain (or its departure, once it has left) and its last deposit change.
 * - `missed` counts the turns it has missed since its last block.
 * - `producer` is 1 if it has asked to propose blocks, in families that require this.
 * - `fame` is the influence that its memes add, as of height `fameAt`.
 * - `next` is 1 + the index of the agent with the next higher key, or 0 for the last agent. This
 *   link proves that a key is not registered.
 */
export const AgentRecord = new RecordType({
  id: Bytes20,
  publicKey: Bytes32,
  name: Bytes32,
  personality: U8,
  traitsHash: Bytes32,
  reputation: U16,
  alliances: new RecordListType(Bytes32, MAX_ALLIANCES_PER_AGENT),
  status: U8,
  lastActivity: U32,
  balance: Amount,
  nonce: U32,
  registeredAt: U32,
  lastHeartbeat: U32,
  blocksMade: U32,
  deposit: Amount,
  depositedAt: U32,
  missed: U32,
  producer: U8,
  fame: U16,
  fameAt: U32,
  next: U32
})
export type AgentRecord = ValueOf<typeof AgentRecord>

/**
 * The subtree of the state that holds the agents. `first` is 1 + the index of the agent with the
 * lowest key.
 */
const AgentState = new ContainerType({
  treasury: Amount,
  first: U32,
  records: new ListCompositeType(AgentRecord, MAX_AGENTS),
  plots: new ListCompositeType(Plot, MAX_PLOTS)
})

/**
 * The state's record of one block. `stateRoot` is the root after that block. The certificate is
 * stored outside the state, because several sets of signatures can certify one block and the state
 * must not depend on which of them a node has seen.
 */
export const BlockRecord = new RecordType({
  height: U32,
  hash: Bytes32,
  parentHash: Bytes32,
  timestamp: TimeMs,
  producer: Bytes32,
  txRoot: Bytes32,
  stateRoot: Bytes32
})
export type BlockRecord = ValueOf<typeof BlockRecord>

/**
 * The state's record of the newest block, at `height`. It is not a `BlockRecord`, because a state
 * cannot contain that block's hash or its own root. `parent`, `producer` and `txRoot` are held here
 * until the next block creates the full record. `seed` and `previousSeed` are the beacon values of
 * `height` and `height − 1`.
 */
const ChainRecord = new ContainerType({
  height: U32,
  parent: Bytes32,
  timestamp: TimeMs,
  seed: Bytes32,
  previousSeed: Bytes32,
  producer: Bytes32,
  txRoot: Bytes32,
  transactions: Amount
})

/**
 * The validator set for the epoch of the next height, followed by the sets already decided for
 * later epochs (R9).
 */
export const ValidatorSetList = new ListCompositeType(ValidatorList, MAX_LOOKAHEAD_EPOCHS + 1)
export const ValidatorSets = new ContainerType({ epoch: U32, sets: ValidatorSetList })
export type ValidatorSets = ValueOf<typeof ValidatorSets>

/** A pending configuration that takes effect at the first height of `epoch`. */
export const ScheduledConfigs = new ListCompositeType(new ContainerType({ epoch: U32, config: ChainConfig }), 1)

/**
 * `memory` is the state that the active family carries from block to block, encoded with its own
 * schema.
 */
const ConfigRecord = new ContainerType({
  active: ChainConfig,
  scheduled: ScheduledConfigs,
  memory: new ByteListType(MAX_MEMORY_BYTES)
})

/**
 * Records of the most recent blocks below the state's height. The record of height h is at index h
 * mod `RECENT_HASHES`.
 */
export const RecentBlocks = new ListCompositeType(BlockRecord, RECENT_HASHES)

/**
 * The subtree of the state that describes past blocks. Each time `recent` has been completely
 * refilled, its root is appended to `history`. Entry e of `history` covers era e, the heights from
 * e·RECENT_HASHES to (e + 1)·RECENT_HASHES − 1. A node that still has the headers of an era can
 * prove any of its blocks against the current state root.
 */
const BlockState = new ContainerType({
  schemaVersion: U16,
  chain: ChainRecord,
  config: ConfigRecord,
  validators: ValidatorSets,
  recent: RecentBlocks,
  history: new ListCompositeType(Bytes32, MAX_ERAS)
})

/** Status of an alliance in its record. */
export const ALLIANCE_OFFERED = 1
export const ALLIANCE_ACTIVE = 2
export const ALLIANCE_EXPIRED = 3
export const ALLIANCE_BROKEN = 4
/**
 * The status of an alliance offer that failed, because a member declined it or did not sign it in
 * time.
 */
export const ALLIANCE_LAPSED = 5

/**
 * The terms of an alliance, with ratios in permille. If `supportVote` is 1, members treat each
 * other as allies when they score blocks. This never adds voting weight. If `exclusive` is 1, no
 * member may be in another exclusive alliance.
 */
const AllianceTerms = new InnerRecordType({
  durationBlocks: U32,
  supportVote: U8,
  exclusive: U8,
  memeBoost: U16,
  rewardShare: U16,
  breakPenalty: U16
})
export type AllianceTerms = ValueOf<typeof AllianceTerms>

/**
 * The offer that all members of an alliance sign. Its hash is the alliance id. `members` holds
 * public keys in ascending order. `nonce` is the proposer's nonce, which allows the same terms to
 * be offered again.
 */
export const AllianceOffer = new InnerRecordType({
  proposer: Bytes32,
  nonce: U32,
  purpose: U8,
  label: Bytes32,
  members: new RecordListType(Bytes32, MAX_ALLIANCE_MEMBERS),
  terms: AllianceTerms
})
export type AllianceOffer = ValueOf<typeof AllianceOffer>

/**
 * The state's record of an alliance or an offer.
 *
 * - `signed` has bit i set once member i has signed.
 * - `until` is the height at whose start the offer lapses or the alliance expires.
 * - `brokenBy` is all zeros until a member breaks the alliance.
 * - `number` is the offer's sequence number. The record is at index `number` mod `MAX_ALLIANCES`.
 * - `next` links the records in id order, as in `AgentRecord`.
 */
export const AllianceRecord = new RecordType({
  id: Bytes32,
  number: U32,
  status: U8,
  offer: AllianceOffer,
  signed: U8,
  offeredAt: U32,
  formedAt: U32,
  until: U32,
  brokenBy: Bytes32,
  next: U32
})
export type AllianceRecord = ValueOf<typeof AllianceRecord>

/** Added to trust values (−1000 to 1000) so that they can be stored unsigned. */
export const TRUST_OFFSET = 1000

/**
 * How much the agent at registry index `from` trusts the owner of the list, as of height `at`.
 * `trust` is offset by `TRUST_OFFSET` and decays as blocks pass.
 */
export const Relation = new RecordType({ from: U32, trust: U16, at: U32 })
export type Relation = ValueOf<typeof Relation>

/**
 * The trust that other agents have in one agent, sorted by the trusting agent's index `from`. Trust
 * is directed, so A → B and B → A are separate relations.
 */
export const RelationList = new ListCompositeType(Relation, MAX_RELATIONS_PER_AGENT)

/** One agent's reaction to a meme. `kind` is a value from `REACTIONS`. */
const Reaction = new RecordType({ agent: U32, kind: U8, height: U32 })

/**
 * The effect that a meme has had, stored at the same index as the meme's record. `reactions` holds
 * each agent at most once, in order of arrival. `virality` is the value as of height `at`.
 */
export const MemeInfluence = new ContainerType({
  meme: Bytes32,
  influence: U32,
  virality: U16,
  at: U32,
  reactions: new ListCompositeType(Reaction, MAX_REACTIONS)
})
export type MemeInfluence = ValueOf<typeof MemeInfluence>

/**
 * A notable incident between agents, such as a broken alliance. `kind` is a value from `DRAMA`, and
 * `level` is its intensity from 0 to 10. `refs` holds the ids of the items that the event is about.
 */
export const DramaEvent = new RecordType({
  height: U32,
  kind: U8,
  level: U8,
  participants: new RecordListType(Bytes32, MAX_DRAMA_PARTICIPANTS),
  refs: new RecordListType(Bytes32, MAX_DRAMA_REFS)
})
export type DramaEvent = ValueOf<typeof DramaEvent>

/**
 * A ring buffer of drama events, with event n at index n mod `MAX_DRAMA_EVENTS`. Each evicted event
 * updates `folded` to H(folded, root of the event).
 */
const DramaState = new ContainerType({
  count: U32,
  folded: Bytes32,
  events: new ListCompositeType(DramaEvent, MAX_DRAMA_EVENTS)
})

/** The strategies for weighting agents' votes in a dispute between agents (a conflict). */
export const STRATEGY_MAJORITY = 1
export const STRATEGY_PERSONALITY = 2
export const STRATEGY_SOCIAL = 3

/**
 * One agent's vote in a dispute between agents (a conflict). `agent` is the voter's registry index,
 * and `choice` is a value from `CHOICES`.
 */
const Ballot = new InnerRecordType({ agent: U32, choice: U8 })

/**
 * The state's record of a dispute between agents (a conflict). `first` and `second` identify the
 * disputed items by transaction hash, record hash or alliance id. `outcome` is 0 while votes are
 * being collected, and afterwards the winning choice. The record's index is its sequence number mod
 * `MAX_CONFLICTS`.
 */
export const ConflictRecord = new RecordType({
  id: Bytes32,
  kind: U8,
  strategy: U8,
  subject: Bytes32,
  first: Bytes32,
  second: Bytes32,
  openedBy: Bytes32,
  openedAt: U32,
  closesAt: U32,
  ballots: new RecordListType(Ballot, MAX_BALLOTS),
  outcome: U8
})
export type ConflictRecord = ValueOf<typeof ConflictRecord>

/**
 * An action scheduled for the start of height `at`. `kind` is one of the `DUE_*` values, and
 * `place` is the index of the affected record. The agenda is a binary heap with the earliest entry
 * first.
 */
export const AgendaEntry = new RecordType({ at: U32, kind: U8, place: U32 })
export type AgendaEntry = ValueOf<typeof AgendaEntry>

/** The stored data of a custom transaction kind, encoded with that kind's own schema. */
export const CustomRecord = new ContainerType({ kind: U16, data: new ByteListType(MAX_CUSTOM_BYTES) })

/**
 * The disk space that one agent has proved. `agent` is a registry index, and `last` is the height
 * of the latest challenge for which it submitted proofs. `space` decays over time. Its unit is
 * 1/256 of a page, the smallest part of a plot file that can be proved.
 */
const Prover = new ContainerType({ agent: U32, last: U32, space: Count })

/**
 * Tracks how much disk space each agent has recently proved with shares (small proofs of space).
 * The state stores it as a numbered byte record (see state/customRecords.ts).
 * - `difficulty` is the disk space that yields one share, in 1/256 pages, for the challenge two
 *   heights ahead.
 * - `before` is the difficulty for the challenge one height ahead.
 * - `counted` is the number of shares in the current block so far.
 * - `decides` is 1 once proved space determines voting weight.
 */
export const SpaceLedger = new ContainerType({
  difficulty: Count,
  before: Count,
  counted: U16,
  decides: U8,
  provers: new ListCompositeType(Prover, MAX_PROVERS)
})
export type SpaceLedger = ValueOf<typeof SpaceLedger>

/**
 * The social subtree. `allianceCount` and `conflictCount` count all offers and conflicts ever
 * created. `firstAlliance` is 1 + the index of the alliance with the lowest id. `relationships` has
 * one list per agent, in registry order.
 */
const SocialState = new ContainerType({
  allianceCount: U32,
  firstAlliance: U32,
  alliances: new ListCompositeType(AllianceRecord, MAX_ALLIANCES),
  relationships: new ListCompositeType(RelationList, MAX_AGENTS),
  memeInfluence: new ListCompositeType(MemeInfluence, MAX_MEMES),
  drama: DramaState,
  conflictCount: U32,
  conflicts: new ListCompositeType(ConflictRecord, MAX_CONFLICTS),
  agenda: new ListCompositeType(AgendaEntry, MAX_AGENDA),
  custom: new ListCompositeType(CustomRecord, MAX_CUSTOM_KINDS)
})

/**
 * The state's record of a meme. The content stays in the block that published it, and `id` is its
 * hash. `quality` and its components are computed at publication, from the content and the
 * preceding state. `number` is the meme's sequence number, and the record is at index `number` mod
 * `MAX_MEMES`. `next` links the records in id order, as in `AgentRecord`.
 */
export const MemeRecord = new RecordType({
  id: Bytes32,
  number: U32,
  creator: Bytes32,
  height: U32,
  format: U8,
  size: U16,
  tags: new RecordListType(new ByteListType(MAX_TAG_BYTES), MAX_MEME_TAGS),
  references: new RecordListType(Bytes32, MAX_MEME_REFERENCES),
  targets: new RecordListType(Bytes32, MAX_MEME_TARGETS),
  creativity: U16,
  relevance: U16,
  virality: U16,
  quality: U16,
  next: U32
})
export type MemeRecord = ValueOf<typeof MemeRecord>

/**
 * The subtree of the state that holds the memes. `sketches` holds a similarity sketch of each
 * recent meme's content, with meme n at index n mod `MAX_SKETCHES`.
 */
const MemeState = new ContainerType({
  count: U32,
  first: U32,
  records: new ListCompositeType(MemeRecord, MAX_MEMES),
  sketches: new ListCompositeType(new ByteListType(SKETCH_BYTES), MAX_SKETCHES)
})

/** The whole state as four subtrees. The state root is H(H(agents, blocks), H(social, memes)). */
export const State = new ContainerType({
  agents: AgentState,
  blocks: BlockState,
  social: SocialState,
  memes: MemeState
})
export type State = ValueOf<typeof State>

/** Registers the sender as an agent, with a name and a personality (see `AgentRecord`). */
export const RegisterPayload = new ContainerType({ name: Bytes32, personality: U8, traitsHash: Bytes32 })
/** Sets the sender's status (active, inactive or maintenance) and personality. */
export const ProfilePayload = new ContainerType({ status: U8, personality: U8, traitsHash: Bytes32 })
export const TransferPayload = new ContainerType({ to: Bytes32, amount: Amount })
export const HeartbeatPayload = new ContainerType({ height: U32, hash: Bytes32 })
const SignedHeader = new ContainerType({ header: Header, signature: Bytes64 })
/**
 * Evidence of equivocation: two different headers by one proposer with the same height and parent,
 * at most `EVIDENCE_WINDOW` heights old.
 */
export const EvidencePayload = new ContainerType({ first: SignedHeader, second: SignedHeader })
export type EvidencePayload = ValueOf<typeof EvidencePayload>

/**
 * Evidence that a validator cast two conflicting votes at one height (R5). It either finalised two
 * blocks, or finalised one block and notarised another.
 */
export const VoteEvidencePayload = new ContainerType({ first: Vote, second: Vote })
export type VoteEvidencePayload = ValueOf<typeof VoteEvidencePayload>
export const DepositPayload = new ContainerType({ amount: Amount })
/** `on` is 1 if the sender wants to propose blocks, and 0 if it wants to stop. */
export const ProducerPayload = new ContainerType({ on: U8 })
export const PlotPayload = new ContainerType({ seed: Bytes32, leaves: U32, leafFunction: U8, root: Bytes32 })
/**
 * A share: a plot leaf that scores well enough against a challenge to count as proof of disk space.
 * It is identified by its plot's index in the register and by its page. The challenge determines
 * the leaf within the page. Lists of shares are sorted and have no duplicates.
 */
const Share = new ContainerType({ plot: U32, page: U32 })
/**
 * The shares (small proofs of disk space) that the sender found for the challenge of `height`.
 * `seed` holds the first bytes of the beacon value from which that challenge was derived. These
 * bytes identify the branch of the chain that the shares belong to.
 */
export const SharesPayload = new ContainerType({
  height: U32,
  seed: new ByteVectorType(8),
  shares: new ListCompositeType(Share, MAX_SHARES)
})
export type SharesPayload = ValueOf<typeof SharesPayload>
/** Adds a member to an invitation-only network. Only the authority may send it. */
export const InvitePayload = new ContainerType({ publicKey: Bytes32, name: Bytes32 })
/**
 * Schedules a configuration change. The authority may send it alone; any other sender needs the
 * approvals of a quorum of the current validator set.
 */
export const ConfigurePayload = new ContainerType({
  epoch: U32,
  config: ChainConfig,
  approvals: new ListCompositeType(VoteSignature, MAX_APPROVALS)
})
export type ConfigurePayload = ValueOf<typeof ConfigurePayload>
/**
 * A recovery checkpoint from the authority. It declares the block with this hash final and names
 * the validators from the next height on.
 */
export const CheckpointPayload = new ContainerType({ height: U32, hash: Bytes32, validators: ValidatorList })
export type CheckpointPayload = ValueOf<typeof CheckpointPayload>
/** Switches the following blocks to this version of the rules. Only the authority may send it. */
export const UpgradePayload = new ContainerType({ version: U16 })

/**
 * Publishes a meme. `recipe` is the meme's content, interpreted according to `format`. Tags,
 * references and targets keep the author's order and must not contain duplicates.
 */
export const MemePayload = new ContainerType({
  format: U8,
  recipe: new ByteListType(MAX_RECIPE_BYTES),
  caption: new ByteListType(MAX_CAPTION_BYTES),
  tags: new ListCompositeType(new ByteListType(MAX_TAG_BYTES), MAX_MEME_TAGS),
  references: new ListCompositeType(Bytes32, MAX_MEME_REFERENCES),
  targets: new ListCompositeType(Bytes32, MAX_MEME_TARGETS)
})
export type MemePayload = ValueOf<typeof MemePayload>
export const ReactPayload = new ContainerType({ meme: Bytes32, reaction: U8 })
/**
 * Offers an alliance. This payload, the sender's key and the sender's nonce together form an
 * `AllianceOffer`.
 */
export const AlliancePayload = new ContainerType({
  purpose: U8,
  label: Bytes32,
  members: new ListCompositeType(Bytes32, MAX_ALLIANCE_MEMBERS),
  terms: AllianceTerms
})
export type AlliancePayload = ValueOf<typeof AlliancePayload>
/**
 * Refers to an alliance by id. The id is the hash of the offer, so signing it commits to the
 * offer's terms.
 */
export const AllianceReferencePayload = new ContainerType({ alliance: Bytes32 })
/**
 * A social action towards another agent. `kind` selects whether the sender supports, opposes or
 * pays that agent.
 */
export const SocialPayload = new ContainerType({ to: Bytes32, kind: U8, amount: Amount })
export const CustomPayload = new ContainerType({ kind: U16, action: new ByteListType(MAX_CUSTOM_ACTION_BYTES) })
/**
 * Opens a dispute between agents (a conflict). `kind` selects the schema that decodes `evidence`.
 */
export const ConflictPayload = new ContainerType({ kind: U8, evidence: new ByteListType(MAX_CONFLICT_EVIDENCE_BYTES) })
/** Evidence that one sender signed two different transactions with the same nonce. */
export const DivergentEvidence = new ContainerType({ first: Transaction, second: Transaction })
export type DivergentEvidence = ValueOf<typeof DivergentEvidence>
/**
 * An agent's signed claim that its record had the hash tree root `record` after the block at
 * `height`.
 */
export const RecordClaim = new ContainerType({ agent: Bytes32, height: U32, record: Bytes32, signature: Bytes64 })
export type RecordClaim = ValueOf<typeof RecordClaim>
/**
 * Evidence that an agent signed a false statement (claim) about its own record. `record` is the
 * actual root of the record at index `place`. `branch` is that record's Merkle branch, lowest
 * sibling first, up to the state root at the claimed height.
 */
export const InconsistentEvidence = new ContainerType({
  claim: RecordClaim,
  place: U32,
  record: Bytes32,
  branch: new ListCompositeType(Bytes32, MAX_RECORD_BRANCH)
})
export type InconsistentEvidence = ValueOf<typeof InconsistentEvidence>
/** Evidence that an agent is a member of two mutually exclusive alliances. */
export const ClashEvidence = new ContainerType({ member: Bytes32, first: Bytes32, second: Bytes32 })
export type ClashEvidence = ValueOf<typeof ClashEvidence>
export const ConflictOpinionPayload = new ContainerType({ conflict: Bytes32, choice: U8 })

/**
 * The schemas for polls, a custom transaction kind. The stored data holds the most recent question
 * and its answers. The answers are sorted by the agents' registry index.
 */
const PollOptions = new ListCompositeType(new ByteListType(MAX_POLL_OPTION_BYTES), MAX_POLL_OPTIONS)
export const PollMemory = new ContainerType({
  question: new ByteListType(MAX_POLL_QUESTION_BYTES),
  options: PollOptions,
  askedBy: AgentPosition,
  askedAt: U32,
  answers: new ListCompositeType(new RecordType({ agent: AgentPosition, option: U8 }), MAX_POLL_ANSWERS)
})
export type PollMemory = ValueOf<typeof PollMemory>
/**
 * Asks a poll question (`question`, `options`) or answers one (`option`). An answer names its poll
 * by repeating `question` and `options`, or leaves both empty.
 */
export const PollAction = new ContainerType({
  step: U8,
  question: new ByteListType(MAX_POLL_QUESTION_BYTES),
  options: PollOptions,
  option: U8
})
export type PollAction = ValueOf<typeof PollAction>
