/**
 * The size and count limits of the core, each with its reason. docs/LIMITS.md lists the limits that
 * users can run into and is generated from these comments, so keep their form "what: why".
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
 * Maximum number of epochs by which a configuration change can be postponed: a pending change
 * blocks all other changes and cannot be withdrawn. The limit is about four minutes with the
 * playground defaults.
 */
export const MAX_CONFIG_NOTICE_EPOCHS = 64
/**
 * Maximum proof-of-space plots per owner: 14 plots take an owner from its small automatic plot to
 * the most disk space that a room counts, if each plot doubles its total. At the limit, a new plot
 * replaces the oldest.
 */
export const MAX_PLOTS_PER_OWNER = 16
/**
 * Maximum shares (small proofs of disk space) in one transaction: even an owner of all the disk
 * space finds only 16 per height on average, and exceeds this limit once in ten million heights.
 */
export const MAX_SHARES = 40
/**
 * Maximum shares (small proofs of disk space) counted in one block: each takes 0.2 ms to verify.
 * One owner's shares always fit, for both heights whose challenges are still open.
 */
export const MAX_BLOCK_SHARES = 128
/**
 * Maximum plot owners whose proved disk space is recorded: this is nearly twice the largest
 * validator set, and fits in the storage of one custom transaction kind.
 */
export const MAX_PROVERS = 240
/**
 * Size range of a proof-of-space plot that a user creates: the smallest plot takes a second to
 * create, and the largest equals the disk space that a room counts per owner by default.
 */
export const PLOT_BYTES = { min: 1 << 20, max: 1 << 26 } as const
/**
 * Maximum plot size for a server or miner, from version 6 of the rules: the Merkle path of one of
 * its leaves just fits in a block header's claim field.
 */
export const LARGEST_PLOT_BYTES = 1 << 29
/**
 * Maximum total size of one agent's plots: every plot may have the largest size, except for the
 * small plot that is created automatically.
 */
export const MAX_AGENT_SPACE_BYTES = (MAX_PLOTS_PER_OWNER - 1) * LARGEST_PLOT_BYTES
/**
 * Maximum plots registered on the chain: when the register is full, a new plot replaces one whose
 * owner is no longer present.
 */
export const MAX_PLOTS = 1 << 16
/**
 * Maximum transactions in a block: 512 transfers take about 100 kB and about 50 ms to verify with a
 * cold cache.
 */
export const MAX_BLOCK_TRANSACTIONS = 512
/** Maximum size of a block: it fits in one chunked data-channel message and holds 512 transfers. */
export const MAX_BLOCK_BYTES = 256 * 1024
/** Bytes of a block reserved for its header, claim, VRF proof and signature. */
export const BLOCK_HEADROOM_BYTES = 4096
/**
 * Maximum size of a block header's claim, which proves the proposer's rank: a proof of space with a
 * 24-step Merkle path needs about 800 bytes.
 */
export const MAX_CLAIM_BYTES = 1024
/** Maximum validators in one set: this keeps a certificate below 13 kB. */
export const MAX_VALIDATORS = 128
/** Maximum agents in the registry: this gives its Merkle tree 20 levels. */
export const MAX_AGENTS = 1 << 20
/**
 * Maximum agents in a genesis: this matches the largest validator set and keeps a genesis below its
 * 32 KiB limit.
 */
export const MAX_GENESIS_AGENTS = 128
/**
 * Number of recent block records in the state, which heartbeats and evidence refer to. It is also
 * the length of an era, in blocks.
 */
export const RECENT_HASHES = 256
/**
 * Maximum era roots in the state, each of which summarises 256 blocks: this covers every 32-bit
 * height.
 */
export const MAX_ERAS = 1 << 24
/**
 * Maximum records of alliances and offers: at the limit, a new record replaces the oldest one if
 * that alliance or offer has ended. A class that forms one alliance per minute reaches the limit in
 * three days.
 */
export const MAX_ALLIANCES = 4096
/**
 * Maximum alliances per agent and members per alliance: this keeps an agent's record below 600
 * bytes.
 */
export const MAX_ALLIANCES_PER_AGENT = 8
export const MAX_ALLIANCE_MEMBERS = 8
/**
 * Maximum incoming trust relations stored per agent: in a large network, new relations evict the
 * weakest first.
 */
export const MAX_RELATIONS_PER_AGENT = 64
/**
 * Maximum meme records in the state: they take about 2 MB. Older memes have no influence left and
 * are replaced.
 */
export const MAX_MEMES = 8192
/** Maximum reactions counted per meme: this is enough for two classes of students. */
export const MAX_REACTIONS = 64
/** Number of recent memes that a new meme is compared with. */
export const MAX_SKETCHES = 64
/** Size of a meme's content sketch, which holds its 64 smallest 32-bit shingle hashes. */
export const SKETCH_BYTES = 64 * 4
/**
 * Maximum size of a meme's content: this is enough for drawings and text, but not for photographs.
 */
export const MAX_RECIPE_BYTES = 4096
/** Maximum size of a caption: it has up to 280 characters of up to four bytes each. */
export const MAX_CAPTION_BYTES = 4 * 280
/**
 * Maximum tags per meme and size of one tag, which has up to 24 characters of up to four bytes
 * each.
 */
export const MAX_MEME_TAGS = 4
export const MAX_TAG_BYTES = 4 * 24
/**
 * Maximum memes that a meme references and agents that it targets: each one costs a state write.
 */
export const MAX_MEME_REFERENCES = 8
export const MAX_MEME_TARGETS = 8
/**
 * Maximum drama events (notable incidents between agents) in the state: older events are folded
 * into a single hash.
 */
export const MAX_DRAMA_EVENTS = 256
/** Maximum participants and referenced ids in one drama event. */
export const MAX_DRAMA_PARTICIPANTS = 8
export const MAX_DRAMA_REFS = 4
/**
 * Maximum conflicts in the state: when the list is full, a new conflict must wait until the oldest
 * is decided.
 */
export const MAX_CONFLICTS = 64
/** Maximum opinions counted per conflict: this matches the size of the largest validator set. */
export const MAX_BALLOTS = 128
/**
 * Maximum size of a conflict's evidence: it must hold two transactions with the same nonce, both of
 * the largest kind that can be disputed.
 */
export const MAX_CONFLICT_EVIDENCE_BYTES = 12 * 1024
/**
 * Maximum sibling hashes between an agent's record and the state root: the current schema needs 25.
 */
export const MAX_RECORD_BRANCH = 32
/**
 * Maximum entries in the agenda of scheduled events: each alliance and each conflict in the state
 * needs one.
 */
export const MAX_AGENDA = MAX_ALLIANCES + MAX_CONFLICTS
/**
 * Maximum custom transaction kinds that store data, and maximum sizes of that data and of one
 * action. A kind can store as many bytes as one meme.
 */
export const MAX_CUSTOM_KINDS = 16
export const MAX_CUSTOM_BYTES = 4096
export const MAX_CUSTOM_ACTION_BYTES = 2048
/**
 * Maximum size of a block body that is sent with its announcement. Peers request larger bodies by
 * hash.
 */
export const INLINE_BODY_BYTES = 16 * 1024
/**
 * Maximum blocks in one reply to a request for a range of blocks: they execute within two seconds
 * and, if they are empty, fit in one frame. An inactivity leak (R12) produces no certificates, so a
 * reply that spans one may hold up to `HEIGHT_WINDOW` blocks.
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
 * Maximum proposals in one reply about unfinished rounds: this covers two heights in a class of
 * thirty students. The round that is being decided has priority.
 */
export const MAX_ROUND_ANNOUNCES = 64
/**
 * Maximum votes in one reply about unfinished rounds: this covers two heights at which every member
 * of the largest validator set casts both of its votes.
 */
export const MAX_ROUND_VOTES = 512
/**
 * Maximum certificates in one reply about unfinished rounds: this allows one per height when
 * finality lags far behind. They take at most 64 × 13 kB.
 */
export const MAX_ROUND_CERTIFICATES = 64
/**
 * Maximum distance above the final block at which peer messages are processed, in heights: a chain
 * built without a quorum can grow this long in a room with an inactivity leak (R12).
 */
export const HEIGHT_WINDOW = 256
/**
 * Maximum length of a tentative chain (blocks built without a quorum): a returning node must
 * receive the whole chain, the later block with its recovery checkpoint, and a certificate in one
 * reply of `MAX_RANGE_BLOCKS`. In a room with an inactivity leak, the limit is `HEIGHT_WINDOW`
 * instead.
 */
export const MAX_TENTATIVE_HEIGHTS = 48
/**
 * Maximum proposals stored per height: this is twice the largest validator set. Each parent block
 * that a quorum or this node has voted for gets its own allowance. All other parents share one
 * allowance.
 */
export const MAX_PROPOSALS_PER_HEIGHT = 256
/**
 * Maximum proposals by one proposer at one height, apart from those that a quorum or this node has
 * voted for: while a partition heals, an honest proposer may build one block on each parent that it
 * switches to.
 */
export const MAX_PROPOSALS_PER_PROPOSER = 16
/**
 * Maximum blocks by one proposer on one parent: an honest proposer makes one, and two are enough to
 * prove equivocation.
 */
export const MAX_EQUIVOCATING_BLOCKS = 2
/**
 * Maximum announcements waiting for an unknown parent: the oldest is dropped first and can be
 * requested again.
 */
export const MAX_ORPHANS = 256
/**
 * Maximum missing parents requested for the blocks of one proposer: a Byzantine proposer can invent
 * any number of them. Blocks over the limit are dropped, and arrive again when the node asks a peer
 * about unfinished rounds.
 */
export const MAX_PARENTS_PER_PROPOSER = 16
/**
 * Maximum transactions in the mempool: this is about ten full blocks. A full mempool evicts a
 * transaction with a lower fee, but reserves an equal part of its capacity for each validator.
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
/** Maximum reasons attached to an opinion (R8): they fit on a screen and take 12 bytes. */
export const MAX_OPINION_REASONS = 4
/**
 * Number of heights for which opinions on a final block are still counted: a block can become final
 * before all validators have sent their opinions.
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
 * Maximum requests in flight, of all kinds together: this is enough to keep a connection busy
 * during a round trip, and few enough to abandon cheaply.
 */
export const MAX_REQUESTS = 16
/**
 * Maximum state chunks in one request: this is about 250 kB of agent records, which a slow link
 * transfers in a second.
 */
export const MAX_CHUNK_REQUEST = 32
/**
 * Limits of a poll: the size of its question (140 characters) and of each option (40 characters),
 * the number of options, and the number of answers. The whole poll stays below `MAX_CUSTOM_BYTES`.
 */
export const MAX_POLL_QUESTION_BYTES = 4 * 140
export const MAX_POLL_OPTION_BYTES = 4 * 40
export const MAX_POLL_OPTIONS = 6
export const MAX_POLL_ANSWERS = 480
/**
 * Maximum tree nodes in the witness of one block: this is 4 MB, enough for 500 transfers in a room
 * of a thousand agents.
 */
export const MAX_WITNESS_LEAVES = 1 << 17
/**
 * Maximum size of a reply that holds a block and its witness, in bytes: a slow link transfers it in
 * a few seconds. A larger witness cannot be sent at all.
 */
export const MAX_WITNESS_REPLY = 2 * 1024 * 1024
/**
 * Maximum record indices that a witness lists: this covers every agent that 512 transactions can
 * touch.
 */
export const MAX_WITNESS_INDICES = 1 << 14
/** Maximum layers in a meme: a longer list of layers would be unreadable on a phone. */
export const MAX_LAYERS = 24
/**
 * Maximum size of one meme layer: a stroke of 512 points is a minute of drawing and leaves space
 * for other layers.
 */
export const MAX_LAYER_BYTES = 1024
