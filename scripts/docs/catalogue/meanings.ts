/**
 * The handwritten part of the catalogue: what each entry means, who sends it and when, and which
 * rules of docs/internals/protocol.md it relates to. The compiler checks that the message table is complete,
 * and scripts/docs/generateCatalogue.test.ts checks the records. Transactions are described in
 * transactions.ts.
 */
import { StateHeader, PackedSets } from '#core/light/schema'
import { Claim, StateProof } from '#core/proofs/proofSchema'
import { BlockWitness, PackedBlockWitness } from '#core/proofs/blockWitnessSchema'
import {
  AgendaEntry,
  AgentRecord,
  AllianceOffer,
  AllianceRecord,
  Block,
  BlockRecord,
  ChainConfig,
  ClashEvidence,
  ConflictRecord,
  CustomRecord,
  DivergentEvidence,
  DramaEvent,
  FallbackCertificate,
  Genesis,
  Header,
  InconsistentEvidence,
  MemeInfluence,
  MemeRecord,
  Plot,
  PollAction,
  PollMemory,
  SpaceLedger,
  RecordClaim,
  Relation,
  State,
  UnsignedTransaction,
  ValidatorEntry,
  ValidatorSets
} from '#core/schema'
import { PackedWitness, StateWitness } from '#core/state/witnessSchema'
import type { MessageName } from '#core/encoding/wire'

export interface Meaning {
  readonly what: string
  readonly who: string
  readonly rules: readonly string[]
}

const REPLY_SENDER = 'The peer that received the request, immediately.'

export const MESSAGE_MEANINGS: Record<MessageName, Meaning> = {
  announce: {
    what: 'Announces a proposed block. It carries the header, the proposer’s signature, usually the parent block’s certificate and, if it is small, the body.',
    who: 'The proposer, when its turn comes. Other nodes check the message and forward it.',
    rules: ['R1', 'R2', 'R10']
  },
  vote: {
    what: 'A validator’s signed vote for one block. Kind 1 (notarise) approves the block. Kind 2 (finalise) states that the validator approved no other block at that height.',
    who: 'A validator for that height, after it has executed the block and saved the vote to its storage.',
    rules: ['R3', 'R5', 'R6']
  },
  transaction: {
    what: 'A signed request from an agent to change the chain’s state. The format of the payload depends on the transaction’s kind.',
    who: 'The agent that signed it, once. Every node checks it and holds it in its mempool (the list of pending transactions) until a block includes it.',
    rules: ['R7', 'S9']
  },
  presence: {
    what: 'Reports that a node is online and which height it has reached. Screens and proof of sync use it, but it does not decide which blocks are valid or final.',
    who: 'Every registered node, every two slots.',
    rules: []
  },
  certificate: {
    what: 'Votes for one block from validators with more than two thirds of the voting weight. A certificate makes the block notarised or final.',
    who: 'Any node that has one may send it. This version sends certificates only inside announcements and replies, but also accepts them on their own.',
    rules: ['R4', 'R5']
  },
  rest: {
    what: 'A validator’s signed commitment to stop voting from a given height, called an abstention (kind 1). Kind 2 asks to be released from it, and kind 3 is the release.',
    who: 'A validator that is leaving, or that the room’s authority has asked to abstain. The authority sends the release.',
    rules: ['R13', 'R14']
  },
  fallback: {
    what: 'A validator’s status in the fallback: the view that it is ready for, its newest prepare and commit, and the newest quorum of prepares that it knows.',
    who: 'Each validator, but only at the last height whose validator set is known. It sends its status after each step and every two slots.',
    rules: ['R9', 'R18']
  },
  opinion: {
    what: 'A validator’s verdict on a valid block, with the points that led to it. Opinions are counted and displayed, but no consensus rule uses them.',
    who: 'A validator in a family that uses personalities, once for each block that it executes.',
    rules: ['R8']
  },
  helloRequest: {
    what: 'The handshake between two nodes. It carries the sender’s protocol version, network id, public key and block heights.',
    who: 'Both nodes, when they connect.',
    rules: ['R7']
  },
  bodiesRequest: {
    what: 'Requests blocks by their hashes.',
    who: 'A node that has a header but not its body. It asks the peer that announced the block first, then other peers in turn.',
    rules: ['R7']
  },
  rangeRequest: {
    what: 'Requests final blocks, starting at a given height. The limit is 64 blocks, or 256 across an inactivity leak.',
    who: 'A node that has fallen behind. It asks credible peers in turn.',
    rules: ['R7', 'L3']
  },
  roundsRequest: {
    what: 'Requests all proposals, votes and certificates above a given height that are not final yet.',
    who: 'A node whose round is overdue. It asks two peers in turn, because gossip messages can be lost.',
    rules: ['R7']
  },
  roundGapsRequest: {
    what: 'Lists the blocks and votes that the sender has, and requests the rest. The answer is a roundsReply.',
    who: 'From rules 8, a node whose round is overdue in a room of more than seven validators.',
    rules: ['R7']
  },
  genesisRequest: {
    what: 'Requests a network’s genesis (its initial settings) by network id.',
    who: 'A node that joins through a room link, which contains the id but not the genesis.',
    rules: ['R9']
  },
  submitRequest: {
    what: 'Sends the node’s own pending transactions directly to a peer.',
    who: 'A full node whose transactions have waited too long for a block. A light node always submits transactions this way.',
    rules: ['R7', 'L2']
  },
  rehearsalRequest: {
    what: 'Asks which of the node’s pending transactions the peer’s chain would reject. It does not submit them.',
    who: 'A light node whose next transaction has missed two final blocks.',
    rules: ['L2']
  },
  stateHeaderRequest: {
    what: 'Requests the highest state header between two given heights.',
    who: 'A light node, or a node that is downloading the state. It follows state headers from its trusted checkpoint to the newest block.',
    rules: []
  },
  proofRequest: {
    what: 'Requests a proof of one named value in the state, or of a transaction.',
    who: 'A light node, once per block, for its own agent record. Any node also sends it when you ask it to verify a value.',
    rules: []
  },
  manifestRequest: {
    what: 'Requests the manifest (the list of chunks) of the newest state snapshot above a given height.',
    who: 'A node so far behind that downloading the state is cheaper than downloading every block.',
    rules: []
  },
  chunksRequest: {
    what: 'Requests chunks of a state snapshot. Each chunk is identified by the root hash of its subtree.',
    who: 'A node that is downloading the state. It asks all its peers in parallel.',
    rules: []
  },
  valuesRequest: {
    what: 'Requests up to 48 values of one state, with their proofs.',
    who: 'A light node that shows a page of memes, or the names in a block.',
    rules: []
  },
  agentsRequest: {
    what: 'Requests the records of up to 48 agents, with their proofs.',
    who: 'A light node that shows their names, in a room whose registry is too large to fetch whole.',
    rules: []
  },
  lightListRequest: {
    what: 'Asks a server which light nodes are linked to it.',
    who: 'A node whose screen is visible, every 8 blocks.',
    rules: []
  },
  signedChannelRequest: {
    what: 'Requests a channel’s messages with their senders’ signatures, from a number on, up to a final block.',
    who: 'A light node that reads the channel, or a full node that lacks its older blocks.',
    rules: ['R21']
  },
  packedWitnessRequest: {
    what: 'Requests a final block and its witness (the part of the state that the block reads) in a compact encoding.',
    who: 'A light node that wants to execute a block itself.',
    rules: []
  },
  helloReply: {
    what: 'The other node’s protocol version, network id, public key and block heights.',
    who: REPLY_SENDER,
    rules: ['R7']
  },
  bodiesReply: { what: 'The requested blocks that the peer has.', who: REPLY_SENDER, rules: ['R7'] },
  rangeReply: {
    what: 'Consecutive final blocks, with the certificate that finalises the last one.',
    who: REPLY_SENDER,
    rules: ['R5', 'R9']
  },
  roundsReply: {
    what: 'Proposals (with their parents’ certificates), votes and certificates for blocks that are not final yet.',
    who: REPLY_SENDER,
    rules: ['R4', 'R7']
  },
  genesisReply: {
    what: 'The genesis, if the peer has it. Its hash must equal the requested network id.',
    who: REPLY_SENDER,
    rules: ['R9']
  },
  submitReply: { what: 'The number of transactions that the peer accepted.', who: REPLY_SENDER, rules: ['L2'] },
  rehearsalReply: {
    what: 'The peer’s final height, and an error code for each transaction, which is empty if it is valid.',
    who: REPLY_SENDER,
    rules: ['L2']
  },
  stateHeaderReply: {
    what: 'One state header, or none if the peer has none above the lower height. From rules 8, a request for the newest also gets the headers that lead to it.',
    who: REPLY_SENDER,
    rules: []
  },
  proofReply: { what: 'The requested proof, or an error code.', who: REPLY_SENDER, rules: [] },
  manifestReply: {
    what: 'The snapshot’s block, its state header and its list of chunks. The reply is empty if the peer has no suitable snapshot.',
    who: REPLY_SENDER,
    rules: []
  },
  chunksReply: {
    what: 'One chunk for each requested root. A chunk is empty if the peer does not have it.',
    who: REPLY_SENDER,
    rules: []
  },
  valuesReply: {
    what: 'A state header and every requested value, or the reason why one cannot be proved.',
    who: REPLY_SENDER,
    rules: []
  },
  agentsReply: {
    what: 'A state header, and the records of those agents that are registered.',
    who: REPLY_SENDER,
    rules: []
  },
  lightListReply: {
    what: 'The number of linked light nodes, and their keys if there are at most 48. It has no proof.',
    who: REPLY_SENDER,
    rules: []
  },
  signedChannelReply: {
    what: 'A proof of the channel’s length and digest after that block, and a page of its messages, each with the fee and signature of its transaction.',
    who: REPLY_SENDER,
    rules: ['R21']
  },
  headerUpdate: {
    what: 'The newest state header without the validator sets that the previous one implied, and hints of what has changed.',
    who: 'A server, to the light nodes that follow it, once per final block.',
    rules: []
  },
  packedWitnessReply: { what: 'The block and its packed witness, or an error code.', who: REPLY_SENDER, rules: [] }
}

interface RecordMeaning extends Meaning {
  readonly schema: unknown
  readonly group: 'blocks' | 'proofs' | 'evidence' | 'state'
}

/**
 * The records that appear inside messages or in the state. Each entry has the same name as its
 * schema.
 */
export const RECORD_MEANINGS = {
  Header: {
    schema: Header,
    group: 'blocks',
    what: 'A short summary of a block: its position in the chain, its proposer, and the root hashes of its transactions and of the resulting state. The header’s hash identifies the block.',
    who: 'In every block, signed by the proposer.',
    rules: ['R1', 'R2', 'R10']
  },
  Block: {
    schema: Block,
    group: 'blocks',
    what: 'A header with the proposer’s signature and all of the block’s transactions.',
    who: 'In replies and in each node’s storage.',
    rules: ['R2']
  },
  FallbackCertificate: {
    schema: FallbackCertificate,
    group: 'blocks',
    what: 'Prepares for one block in one view of the fallback, from validators with more than two thirds of the voting weight.',
    who: 'In a validator’s fallback status, and in its storage beside the lock that it justifies.',
    rules: ['R18']
  },
  UnsignedTransaction: {
    schema: UnsignedTransaction,
    group: 'blocks',
    what: 'The part of a transaction that the sender signs, prefixed with a purpose tag and the network id.',
    who: 'It is never sent without its signature.',
    rules: ['S9']
  },
  ChainConfig: {
    schema: ChainConfig,
    group: 'blocks',
    what: 'The settings that decide who proposes blocks and how often: family, mode, block interval, slot length and the family’s own parameters.',
    who: 'In the genesis, in the state and in configure transactions.',
    rules: ['R1']
  },
  Genesis: {
    schema: Genesis,
    group: 'blocks',
    what: 'A room’s initial settings: its parameters, founders and treasury. The hash of the genesis is the network id.',
    who: 'Created once, by the node that opens the room.',
    rules: ['R9', 'S6']
  },
  StateHeader: {
    schema: StateHeader,
    group: 'proofs',
    what: 'A state root with its finality certificate and the validator sets stored in that state. The sets are used to verify this certificate and later headers.',
    who: 'In replies to light nodes and to nodes that are downloading the state.',
    rules: ['R9']
  },
  PackedSets: {
    schema: PackedSets,
    group: 'proofs',
    what: 'The validator sets of the upcoming epochs. Identical sets are stored only once.',
    who: 'In a state header.',
    rules: ['R9']
  },
  StateProof: {
    schema: StateProof,
    group: 'proofs',
    what: 'A value, its Merkle path to a state root, and the header that certifies that root.',
    who: 'In replies and in proof files.',
    rules: []
  },
  Claim: {
    schema: Claim,
    group: 'proofs',
    what: 'A value, its path in the state tree, and one sibling hash for each level of the tree.',
    who: 'In a proof.',
    rules: []
  },
  BlockWitness: {
    schema: BlockWitness,
    group: 'proofs',
    what: 'A block with all the data needed to execute it without the full state.',
    who: 'In a reply to a light node.',
    rules: []
  },
  StateWitness: {
    schema: StateWitness,
    group: 'proofs',
    what: 'The nodes of the previous state tree that a block reads, with their sibling hashes.',
    who: 'In a block’s witness.',
    rules: []
  },
  PackedBlockWitness: {
    schema: PackedBlockWitness,
    group: 'proofs',
    what: 'A block with all the data needed to execute it without the full state, in a compact encoding.',
    who: 'In a reply to a light node.',
    rules: []
  },
  PackedWitness: {
    schema: PackedWitness,
    group: 'proofs',
    what: 'A compact encoding of a witness. Trailing zero bytes are dropped from each node, and empty subtrees are stored as their depth.',
    who: 'In a block’s witness.',
    rules: []
  },
  DivergentEvidence: {
    schema: DivergentEvidence,
    group: 'evidence',
    what: 'Two different transactions from the same sender with the same nonce (sequence number).',
    who: 'Inside a conflict of kind 1.',
    rules: []
  },
  RecordClaim: {
    schema: RecordClaim,
    group: 'evidence',
    what: 'An agent’s signed claim about its own record in the state.',
    who: 'Inside evidence of an inconsistency.',
    rules: []
  },
  InconsistentEvidence: {
    schema: InconsistentEvidence,
    group: 'evidence',
    what: 'An agent’s signed claim about its own record, with a proof that the record was different.',
    who: 'Inside a conflict of kind 2.',
    rules: []
  },
  ClashEvidence: {
    schema: ClashEvidence,
    group: 'evidence',
    what: 'Evidence that an agent belongs to two exclusive alliances at the same time.',
    who: 'Inside a conflict of kind 3.',
    rules: []
  },
  PollAction: {
    schema: PollAction,
    group: 'evidence',
    what: 'An action of the custom type “poll”. It either asks the room a question or answers one.',
    who: 'Inside a custom transaction.',
    rules: []
  },
  State: {
    schema: State,
    group: 'state',
    what: 'All of the chain’s data, in four subtrees: agents, blocks, social and memes. Every block header contains the state’s root hash.',
    who: 'Every full node computes it. It is transferred in chunks.',
    rules: ['S4', 'S8']
  },
  AgentRecord: {
    schema: AgentRecord,
    group: 'state',
    what: 'One agent’s identity, balance, last heartbeat and deposit.',
    who: 'Updated by the agent’s transactions and by the blocks that it proposes.',
    rules: ['R9']
  },
  Plot: {
    schema: Plot,
    group: 'state',
    what: 'Storage space that an agent has registered.',
    who: 'Added by a plot transaction.',
    rules: []
  },
  BlockRecord: {
    schema: BlockRecord,
    group: 'state',
    what: 'The state’s summary of one of the last 256 blocks.',
    who: 'Each block adds the record of its parent.',
    rules: []
  },
  ValidatorSets: {
    schema: ValidatorSets,
    group: 'state',
    what: 'The validators for the epoch of the next height, and for the later epochs that are already decided.',
    who: 'Updated by the last block of each epoch.',
    rules: ['R9']
  },
  ValidatorEntry: {
    schema: ValidatorEntry,
    group: 'state',
    what: 'One validator and its voting weight.',
    who: 'In every validator set.',
    rules: ['R4', 'R9']
  },
  AllianceOffer: {
    schema: AllianceOffer,
    group: 'state',
    what: 'The terms that every member of an alliance signs. The hash of the offer is the alliance’s id.',
    who: 'In the alliance’s record.',
    rules: []
  },
  AllianceRecord: {
    schema: AllianceRecord,
    group: 'state',
    what: 'An offered or active alliance, with the members that have signed and, once it is over, how it ended.',
    who: 'Updated by its members’ transactions, and when it expires.',
    rules: []
  },
  Relation: {
    schema: Relation,
    group: 'state',
    what: 'How much one agent trusts another. Trust decays over time.',
    who: 'Updated when the two agents interact.',
    rules: []
  },
  MemeRecord: {
    schema: MemeRecord,
    group: 'state',
    what: 'A meme’s author, content hash and quality scores. The recipe itself is stored only in its block.',
    who: 'Added by a meme transaction.',
    rules: []
  },
  MemeInfluence: {
    schema: MemeInfluence,
    group: 'state',
    what: 'The effect of a meme: its reactions, influence and virality.',
    who: 'Updated when agents react to the meme or refer to it.',
    rules: []
  },
  DramaEvent: {
    schema: DramaEvent,
    group: 'state',
    what: 'A notable event recorded by the rules, such as a broken alliance, a Byzantine node being caught, or a meme going viral.',
    who: 'Added by the block in which the event happened.',
    rules: []
  },
  ConflictRecord: {
    schema: ConflictRecord,
    group: 'state',
    what: 'A reported contradiction, the opinions on it and the outcome.',
    who: 'Updated by opinions, and closed when its deadline height is reached.',
    rules: []
  },
  AgendaEntry: {
    schema: AgendaEntry,
    group: 'state',
    what: 'An event scheduled for a future height, such as an alliance expiring or a conflict closing.',
    who: 'Added together with the alliance or conflict that it will end.',
    rules: []
  },
  CustomRecord: {
    schema: CustomRecord,
    group: 'state',
    what: 'The stored data of a custom transaction type.',
    who: 'Updated by transactions of that type.',
    rules: []
  },
  SpaceLedger: {
    schema: SpaceLedger,
    group: 'state',
    what: 'How much storage space each agent has proved recently. It is stored in the same way as the data of a custom type.',
    who: 'Updated by shares transactions and by every block.',
    rules: ['R9']
  },
  PollMemory: {
    schema: PollMemory,
    group: 'state',
    what: 'The stored data of the custom type “poll”: the room’s open question and each agent’s answer.',
    who: 'Updated when an agent asks or answers a question.',
    rules: []
  }
} as const satisfies Record<string, RecordMeaning>
export type RecordName = keyof typeof RECORD_MEANINGS
