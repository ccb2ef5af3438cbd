/**
 * The size and count limits of the core, each with its reason. docs/reference/limits.md lists the
 * limits that users can run into.
 */

/**
 * Maximum length of an agent's name in UTF-8: it fits in one SSZ leaf and on one line of a phone
 * screen.
 */
export const MAX_NAME_BYTES = 32
/**
 * Maximum size of a transaction payload: a configuration change signed by a hundred validators
 * needs about 10 kB.
 */
export const MAX_PAYLOAD_BYTES = 16 * 1024
/** Maximum number of validator signatures on a configuration change. */
export const MAX_APPROVALS = 128
/** Maximum size of the encoded parameters of a consensus family. */
export const MAX_PARAMETER_BYTES = 256
/** Maximum size of the encoded state that a consensus family carries from block to block. */
export const MAX_MEMORY_BYTES = 256
/** Maximum number of epochs for which validator sets are decided in advance (R9). */
export const MAX_LOOKAHEAD_EPOCHS = 8
/**
 * Maximum number of epochs between scheduling a configuration change and applying it: a pending
 * change blocks all other changes and cannot be withdrawn. The limit is about four minutes with the
 * playground defaults.
 */
export const MAX_CONFIG_NOTICE_EPOCHS = 64
/**
 * Maximum number of proof-of-space plots per owner: an owner that doubles its disk space with each
 * plot needs 14 plots to reach the most space that a room counts. At the limit, a new plot replaces
 * the oldest.
 */
export const MAX_PLOTS_PER_OWNER = 16
/**
 * Maximum number of shares (small proofs of disk space) in one transaction: an owner of all the
 * disk space finds 16 per height on average. Even that owner exceeds this limit only once in ten
 * million heights.
 */
export const MAX_SHARES = 40
/**
 * Maximum number of shares (small proofs of disk space) counted in one block: each takes 0.2 ms to
 * verify. A block accepts shares for two heights, and one owner's shares for both heights always
 * fit.
 */
export const MAX_BLOCK_SHARES = 128
/**
 * Maximum number of plot owners whose proved disk space is recorded: this is nearly twice the
 * largest validator set. The list still fits in `MAX_CUSTOM_BYTES`.
 */
export const MAX_PROVERS = 240
/**
 * Size range of a proof-of-space plot that a user creates, in bytes: the smallest plot takes a
 * second to create. By default, a room counts no more disk space per owner than the largest plot.
 */
export const PLOT_BYTES = { min: 1 << 20, max: 1 << 26 } as const
/**
 * Maximum size of a proof-of-space plot for a server or miner, from version 6 of the rules: the
 * Merkle path of one leaf of such a plot just fits in a block header.
 */
export const LARGEST_PLOT_BYTES = 1 << 29
/**
 * Maximum total size of one agent's proof-of-space plots: one plot is small and created
 * automatically, and each of the others may have the largest size.
 */
export const MAX_AGENT_SPACE_BYTES = (MAX_PLOTS_PER_OWNER - 1) * LARGEST_PLOT_BYTES
/**
 * Maximum number of proof-of-space plots registered on the chain: at the limit, a new plot replaces
 * a plot whose owner is no longer present.
 */
export const MAX_PLOTS = 1 << 16
/**
 * Maximum transactions in a block: 512 transfers take about 100 kB and about 50 ms to verify with a
 * cold cache.
 */
export const MAX_BLOCK_TRANSACTIONS = 512
/** Maximum size of a block: it fits in one chunked data-channel message and holds 512 transfers. */
export const MAX_BLOCK_BYTES = 256 * 1024
/**
 * Bytes of a block that transactions cannot use: they are reserved for the header, the proof of the
 * proposer's rank, the VRF proof and the signature.
 */
export const BLOCK_HEADROOM_BYTES = 4096
/**
 * Maximum size of a block header's claim, which proves the proposer's rank: a proof of space with a
 * 24-step Merkle path needs about 800 bytes.
 */
export const MAX_CLAIM_BYTES = 1024
/** Maximum validators in one set: this keeps a certificate below 13 kB. */
export const MAX_VALIDATORS = 128
/**
 * Default number of seats on a room's committee: everybody in a class of 30 votes, and one laptop
 * can still forward every vote.
 */
export const DEFAULT_COMMITTEE_SIZE = 32
/**
 * Number of blocks between two changes of a committee seat: with 2 s blocks, 300 members all get a
 * turn within a 45-minute lesson, and a light node can still skip about 50 blocks at a time.
 */
export const ROTATION_BLOCKS = 4
/**
 * Number of members on standby for a committee seat: enough answer their call to keep the seats
 * rotating even if three in four have gone.
 */
export const STANDBY_MEMBERS = 8
/** Maximum number of members on standby while seats are empty: their list fits in one state record. */
export const MAX_STANDBY = 40
/**
 * Factor by which a heartbeat lasts longer while its sender waits for a committee seat: 300 waiting
 * members then send three or four heartbeats per block.
 */
export const WAITING_LIFETIMES = 16
/**
 * Number of heartbeat lifetimes for which a member that is away keeps its place in the queue: that
 * is one lap of 300 members.
 */
export const AWAY_LIFETIMES = 80
/** Maximum number of calls that are held for members that are away: they share the standby's state record. */
export const MAX_HELD_CALLS = 64
/**
 * The number of blocks from an agent's registration until the beacon may rank it. The wait ensures
 * that the agent chose its key before the beacon value was known.
 */
export const SETTLING_BLOCKS = 3
/** Maximum agents in the registry: this gives its Merkle tree 20 levels. Under rules 7 to 9, the attendance list holds fewer. */
export const MAX_AGENTS = 1 << 20
/**
 * Maximum agents in a genesis: this matches the largest validator set and keeps a genesis below its
 * 32 KiB limit.
 */
export const MAX_GENESIS_AGENTS = 128
/**
 * Number of recent blocks that have a record in the state: heartbeats and evidence refer to these
 * records. Older blocks are summarised in groups (eras) of the same size.
 */
export const RECENT_HASHES = 256
/**
 * Maximum number of era roots in the state: an era root is the Merkle root of 256 consecutive
 * blocks, so this covers every 32-bit height.
 */
export const MAX_ERAS = 1 << 24
/**
 * Maximum number of alliances and alliance offers in the state: at the limit, a new record replaces
 * the oldest one if that alliance or offer has ended. A class that forms one alliance per minute
 * reaches the limit in three days.
 */
export const MAX_ALLIANCES = 4096
/** The recent offers and alliances that a node lists for its page. Its agent's older ones are found through its record. */
export const MAX_ALLIANCES_SHOWN = 64
/**
 * Maximum number of alliances per agent: this keeps an agent's record below 600 bytes. An alliance
 * can have the same number of members.
 */
export const MAX_ALLIANCES_PER_AGENT = 8
export const MAX_ALLIANCE_MEMBERS = 8
/**
 * Maximum number of agents whose trust in one agent is stored: at the limit, a new trust relation
 * evicts the weakest one.
 */
export const MAX_RELATIONS_PER_AGENT = 64
/**
 * Maximum meme records in the state: they take about 2 MB. Older memes have no influence left and
 * are replaced.
 */
export const MAX_MEMES = 8192
/** Maximum number of reactions counted per meme: this is enough for two classes of students. */
export const MAX_REACTIONS = 64
/** Number of recent memes that a new meme is compared with to measure how original it is. */
export const MAX_SKETCHES = 64
/**
 * Size of the sketch used to compare memes for similarity, in bytes: it holds the 64 smallest
 * 32-bit hashes of the content's four-byte substrings.
 */
export const SKETCH_BYTES = 64 * 4
/**
 * Maximum size of a meme's content: this is enough for drawings and text, but not for photographs.
 */
export const MAX_RECIPE_BYTES = 4096
/** Maximum size of a caption: it has up to 280 characters of up to four bytes each. */
export const MAX_CAPTION_BYTES = 4 * 280
/** Maximum number of tags per meme. */
export const MAX_MEME_TAGS = 4
/** Maximum size of a meme's tag: it has up to 24 characters of up to four bytes each. */
export const MAX_TAG_BYTES = 4 * 24
/** Maximum number of other memes that one meme can reference: each costs a state write. */
export const MAX_MEME_REFERENCES = 8
/** Maximum number of agents that one meme can target: each costs a state write. */
export const MAX_MEME_TARGETS = 8
/**
 * Maximum number of drama events (notable incidents between agents) in the state: older events are
 * folded into a single hash.
 */
export const MAX_DRAMA_EVENTS = 256
/** Maximum number of agents involved in one drama event (a notable incident between agents). */
export const MAX_DRAMA_PARTICIPANTS = 8
/** Maximum number of ids, such as those of memes or alliances, that one drama event refers to. */
export const MAX_DRAMA_REFS = 4
/**
 * Maximum number of conflicts (disputes between agents) in the state: when the list is full, a new
 * conflict must wait until the oldest is decided.
 */
export const MAX_CONFLICTS = 64
/**
 * Maximum number of votes counted on one conflict (a dispute between agents): this matches the size
 * of the largest validator set.
 */
export const MAX_BALLOTS = 128
/**
 * Maximum size of the evidence that opens a conflict (a dispute between agents), in bytes: two
 * transactions with the same nonce must fit, even if both are of the largest kind that can be
 * disputed.
 */
export const MAX_CONFLICT_EVIDENCE_BYTES = 12 * 1024
/**
 * Maximum sibling hashes between an agent's record and the state root: the current schema needs 25.
 */
export const MAX_RECORD_BRANCH = 32
/**
 * Maximum number of scheduled events in the state: each alliance needs one for its expiry, and each
 * dispute between agents needs one for its decision.
 */
export const MAX_AGENDA = MAX_ALLIANCES + MAX_CONFLICTS
/** Maximum number of custom transaction kinds, such as polls, that store data in the state. */
export const MAX_CUSTOM_KINDS = 16
/**
 * Maximum size of the data that one custom transaction kind stores: this is as much as one meme.
 */
export const MAX_CUSTOM_BYTES = 4096
/** The number of blocks for which a love or a like directs its sender's ticket (R22). */
export const ENDORSEMENT_BLOCKS = 90
/** Maximum number of authors whom one member endorses at a time: a further one replaces the oldest. */
export const MAX_ENDORSEMENTS_PER_LENDER = 2
/** Maximum number of endorsements in a room: that is two for each student of the largest class, in 8 kB of state. */
export const MAX_ENDORSEMENTS = 630
/** Maximum size of a channel's name. */
export const MAX_CHANNEL_NAME_BYTES = 64
/** Maximum size of a message in a channel: this is enough for a move or a paragraph, but not for a file. */
export const MAX_POST_BYTES = 512
/**
 * Maximum number of messages in a block: even the largest then leave space for about 200 heartbeats
 * and payments.
 */
export const MAX_BLOCK_POSTS = 320
/** Maximum number of one sender's messages in a block: further ones wait for the next blocks. */
export const MAX_BLOCK_POSTS_PER_SENDER = 16
/** Maximum number of messages in a channel: a newcomer must download and apply them all. */
export const MAX_CHANNEL_LENGTH = 100_000
/** Maximum number of channels in a room: that is one for each student of the largest class, in 20 kB of state. */
export const MAX_CHANNELS = 320
/** Maximum number of channels that only one agent has posted to: it cannot use up the room's channels alone. */
export const MAX_CHANNELS_PER_AGENT = 32
/**
 * Time without a message after which an agent's new channel may replace one of its own: that happens
 * only if the room or the agent has no other place.
 */
export const CHANNEL_IDLE_MS = 24 * 60 * 60 * 1000
/** Maximum size of the action that one custom transaction carries. */
export const MAX_CUSTOM_ACTION_BYTES = 2048
/**
 * Maximum size of a block body that is sent with its announcement. Peers request larger bodies by
 * hash.
 */
export const INLINE_BODY_BYTES = 16 * 1024
/**
 * Maximum number of blocks in one reply to a range request: this many blocks execute within two
 * seconds, and fit in one frame if they are empty. A reply that spans an inactivity leak (R12) may
 * hold up to `HEIGHT_WINDOW` blocks, because a leak produces no certificates.
 */
export const MAX_RANGE_BLOCKS = 64
/**
 * Maximum length of an inactivity leak (R12), in heights: a returning node must receive the leak's
 * uncertified blocks and the next certificate in one reply.
 */
export const MAX_LEAK_HEIGHTS = 56
/** Maximum block bodies in one request: this covers the proposals of one height in a small room. */
export const MAX_BODY_REQUEST = 16
/**
 * Maximum number of proposals in one reply about rounds that are not final yet: this covers two
 * heights in a class of thirty students. Proposals of the current round have priority.
 */
export const MAX_ROUND_ANNOUNCES = 64
/**
 * Maximum number of votes in one reply about rounds that are not final yet: this covers two heights
 * with two votes from every member of the largest validator set.
 */
export const MAX_ROUND_VOTES = 512
/**
 * Maximum number of certificates in one reply about rounds that are not final yet: this allows one
 * per height when finality lags far behind. They take at most 64 × 13 kB.
 */
export const MAX_ROUND_CERTIFICATES = 64
/**
 * Maximum number of blocks that a poll lists as known: this covers the longest tentative chain on
 * both sides of a partition, with forks.
 */
export const MAX_DIGEST_BLOCKS = 256
/** Maximum number of ballots (the votes of one kind for one block) that a poll lists as known. */
export const MAX_DIGEST_BALLOTS = 64
/**
 * The bytes of a hash by which a poll names a block. With fewer, a proposer could find two blocks of
 * one name, and so hide its equivocation.
 */
export const DIGEST_HASH_BYTES = 20
/**
 * Number of heights above the final block for which a node processes peer messages: during an
 * inactivity leak (R12), a chain built without a quorum can grow this long.
 */
export const HEIGHT_WINDOW = 256
/**
 * Maximum length of a tentative chain (blocks built without a quorum): a returning node must
 * receive the whole chain in one reply of `MAX_RANGE_BLOCKS`. That reply must also hold the later
 * block that contains the recovery checkpoint, and a certificate. In a room with an inactivity
 * leak, the limit is `HEIGHT_WINDOW` instead.
 */
export const MAX_TENTATIVE_HEIGHTS = 48
/**
 * Maximum number of proposals stored per height: this is twice the largest validator set. The limit
 * applies separately to each parent block that a quorum or this node has voted for. Proposals on
 * all other parents count towards one common limit.
 */
export const MAX_PROPOSALS_PER_HEIGHT = 256
/**
 * Maximum number of proposals stored from one proposer at one height: while a partition heals, an
 * honest proposer may build one block on each parent that it switches to. Proposals that a quorum
 * or this node has voted for do not count.
 */
export const MAX_PROPOSALS_PER_PROPOSER = 16
/**
 * Maximum blocks by one proposer on one parent: an honest proposer makes one, and two are enough to
 * prove equivocation.
 */
export const MAX_EQUIVOCATING_BLOCKS = 2
/**
 * Maximum number of announced blocks that wait for an unknown parent: the oldest is dropped first
 * and can be requested again.
 */
export const MAX_ORPHANS = 256
/**
 * Maximum number of missing parent blocks that a node requests for one proposer's blocks: a
 * Byzantine proposer can invent any number of parents. Blocks over the limit are dropped. They
 * arrive again when the node asks a peer about unfinished rounds.
 */
export const MAX_PARENTS_PER_PROPOSER = 16
/**
 * Maximum number of transactions in the mempool: this is about ten full blocks. A full mempool
 * evicts a transaction that pays a lower fee than the new one. Each validator has an equal part of
 * the capacity reserved for it.
 */
export const MAX_MEMPOOL_TRANSACTIONS = 5000
/**
 * Maximum mempool transactions per sender: one sender cannot fill the pool, but a burst of
 * transactions during a lesson still fits.
 */
export const MAX_MEMPOOL_PER_SENDER = 64
/**
 * Number of final blocks whose state and header stay in memory, for the block tree in the UI and
 * for peers that are slightly behind.
 */
export const RETAINED_FINAL_BLOCKS = 64
/**
 * Maximum age of evidence, in blocks: the state stores this many recent block hashes, so older
 * headers cannot be matched to the chain.
 */
export const EVIDENCE_WINDOW = 256
/**
 * Maximum number of reasons in a validator's published opinion of a block (R8): this many reasons
 * fit on a screen and take 12 bytes.
 */
export const MAX_OPINION_REASONS = 4
/**
 * Number of heights for which a node still accepts validators' opinions (signed assessments) of a
 * final block: a block can become final before all validators have sent theirs.
 */
export const LATE_OPINION_HEIGHTS = 8
/**
 * Number of past epochs whose validator sets are retained: they verify the certificates of recent
 * heights. Older certificates arrive with the range of blocks that contains them.
 */
export const RETAINED_EPOCHS = 16
/**
 * Maximum transactions submitted to a peer in one request: 16 of the largest stay below the message
 * size limit.
 */
export const MAX_SUBMIT_TRANSACTIONS = 16
/** Maximum peers whose heights are tracked: this is twice the largest validator set. */
export const MAX_KNOWN_PEERS = 256
/**
 * Maximum number of requests in flight, across all request kinds: this is enough to keep a
 * connection busy during a round trip, and few enough to abandon cheaply.
 */
export const MAX_REQUESTS = 16
/**
 * Maximum state chunks in one request: this is about 250 kB of agent records, which a slow link
 * transfers in a second.
 */
export const MAX_CHUNK_REQUEST = 32
/** Maximum size of a poll's question: it has up to 140 characters of up to four bytes each. */
export const MAX_POLL_QUESTION_BYTES = 4 * 140
/** Maximum size of one option of a poll: it has up to 40 characters of up to four bytes each. */
export const MAX_POLL_OPTION_BYTES = 4 * 40
export const MAX_POLL_OPTIONS = 6
/** Maximum number of answers to a poll: the whole poll then stays below `MAX_CUSTOM_BYTES`. */
export const MAX_POLL_ANSWERS = 480
/**
 * Maximum number of Merkle tree nodes in a block's witness (the part of the state that the block
 * reads): this is 4 MB, enough for 500 transfers in a room of a thousand agents.
 */
export const MAX_WITNESS_LEAVES = 1 << 17
/**
 * Maximum size of a reply that holds a block and its witness, in bytes: a slow link transfers it in
 * a few seconds. A larger witness cannot be sent at all.
 */
export const MAX_WITNESS_REPLY = 2 * 1024 * 1024
/**
 * Maximum number of record positions that a block's witness lists as lookup hints: this covers
 * every agent that 512 transactions can touch.
 */
export const MAX_WITNESS_INDICES = 1 << 14
/** Maximum layers in a meme: a longer list of layers would be unreadable on a phone. */
export const MAX_LAYERS = 24
/**
 * Maximum size of one meme layer: a stroke of 512 points is a minute of drawing and leaves space
 * for other layers.
 */
export const MAX_LAYER_BYTES = 1024
/** The most light nodes that a server lists: more than a class, and few enough to fetch their records in one request. */
export const MAX_LISTED_LIGHT_NODES = 48
