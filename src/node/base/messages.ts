/**
 * The inputs, effects and events of a node. They are plain data, so the same node runs in a tab, in
 * a server and in the simulator. Only the checks on incoming messages (ingress) create `Verified`
 * values. The core accepts nothing else from a peer.
 */
import type { ExternalAnswer } from '#core/families/spacetime/proofCache'
import type { ProducerConfig } from '#agent/config/config'
import type { Decision } from '#agent/script/decision'
import type { ChannelRequest } from '#core/channels/schema'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import type { WitnessRequest } from '#core/proofs/blockWitnessSchema'
import type { Result } from '#core/result'
import type { ChainConfig, SharesPayload, Transaction } from '#core/schema'
import type { DecodedOpinion } from '#core/opinions/opinion'
import type { MessageName, MessageOf } from '#core/encoding/wire'
import type { Outcome } from './transactionOutcome.ts'
import type { ClaimReceipt, NetworkSnapshot } from './turnReports.ts'
import type { CommitBatch, Feed, PeerId, StoredBlock, StoredChunk, Topic } from '../ports.ts'

declare const verified: unique symbol
/** A message that has been decoded, is within its size limits and has only valid signatures. */
export type Verified<T> = T & { readonly [verified]: true }

export type GossipName =
  | 'announce'
  | 'vote'
  | 'transaction'
  | 'presence'
  | 'certificate'
  | 'opinion'
  | 'rest'
  | 'fallback'
export const REQUEST_NAMES = [
  'helloRequest',
  'bodiesRequest',
  'rangeRequest',
  'roundsRequest',
  'genesisRequest',
  'submitRequest',
  'stateHeaderRequest',
  'proofRequest',
  'manifestRequest',
  'chunksRequest',
  'packedWitnessRequest',
  'roundGapsRequest',
  'agentsRequest',
  'signedChannelRequest',
  'rehearsalRequest',
  'valuesRequest',
  'lightListRequest'
] as const
export type RequestName = (typeof REQUEST_NAMES)[number]
/** Maps a request kind to the kind of its reply. */
export type ReplyTo<N extends RequestName> = N extends 'roundGapsRequest'
  ? 'roundsReply'
  : N extends `${infer Stem}Request`
    ? `${Stem}Reply`
    : never
export type ReplyName = ReplyTo<RequestName>

/** The message kinds that each gossip topic may carry. A message on the wrong topic is rejected. */
export const TOPIC_KINDS: Record<Topic, readonly GossipName[]> = {
  announce: ['announce', 'certificate'],
  vote: ['vote'],
  tx: ['transaction'],
  presence: ['presence', 'opinion'],
  rest: ['rest'],
  fallback: ['fallback']
}

/** The message kinds that each feed may carry. A transaction on a feed is a recovery checkpoint. */
export const FEED_KINDS = {
  blocks: ['rangeReply', 'transaction'],
  headers: ['headerUpdate']
} as const satisfies Record<Feed, readonly MessageName[]>
export type FeedName = (typeof FEED_KINDS)[Feed][number]

export function replyTo(request: RequestName): ReplyName {
  return request === 'roundGapsRequest' ? 'roundsReply' : (request.replace('Request', 'Reply') as ReplyName)
}

/**
 * A request that asks the node to create and sign a transaction. A `compose` request carries an
 * encoded payload. For the other kinds, the node builds the payload from data that it has only at
 * signing time.
 */
export type Intent =
  /**
   * Requests a transaction of the given kind with an encoded payload. If `attach` is set, the node
   * keeps the transaction for its own next block and does not gossip it earlier. A live node adds
   * `noise` for the signature, so that an equal request to another holder of the key gets another id.
   */
  | { kind: 'compose'; transaction: number; payload: Uint8Array; fee?: bigint; attach?: boolean; noise?: Uint8Array }
  | { kind: 'register'; name: string; personality?: number }
  | { kind: 'leave' }
  | { kind: 'heartbeat' }
  /**
   * Opts this agent in to or out of proposing blocks, in consensus families that require opting in.
   */
  | { kind: 'produce'; on: boolean }
  | { kind: 'plot'; seed: Uint8Array; leaves: number; leafFunction: number; root: Uint8Array }
  /**
   * Submits the proofs of disk space (shares) that this agent found in its plots for the challenge
   * of one height.
   */
  | { kind: 'shares'; payload: SharesPayload }
  /**
   * Changes the consensus family or its parameters from the earliest possible epoch. Only the
   * room's authority may do this.
   */
  | { kind: 'configure'; config: ChainConfig }
  /**
   * Forces a recovery checkpoint that makes the online agents the validators. Only the room's
   * authority may do this.
   */
  | { kind: 'reanchor' }

/** A block that is known to be final. */
export interface FinalBlock {
  height: number
  hash: string
  transactions: readonly Transaction[]
}

export type Input =
  | { type: 'tick' }
  /** Records in the journal what the agent's scripts have spent, in thousandths. */
  | { type: 'scriptSpent'; total: number }
  | { type: 'gossip'; from: PeerId; message: Verified<MessageOf<GossipName>> }
  /** A message from the feed that this node follows. */
  | { type: 'feed'; from: PeerId; message: Verified<MessageOf<FeedName>> }
  | { type: 'request'; id: number; from: PeerId; message: Verified<MessageOf<RequestName>> }
  /**
   * The reply to a `request` effect. The result is a failure if the request timed out, the peer
   * rejected it, or the reply failed validation.
   */
  | { type: 'reply'; id: number; from: PeerId; result: Result<Verified<MessageOf<ReplyName>>> }
  /**
   * The connected peers, without a server's followers. `local` lists those that are known to run on
   * this machine, and `feeding` the servers that send this node a feed instead of gossip.
   * `hasRemoteFollowers` is set if a full node on another machine follows this one.
   */
  | {
      type: 'links'
      peers: readonly PeerId[]
      local?: readonly PeerId[]
      feeding?: readonly PeerId[]
      hasRemoteFollowers?: true
    }
  /**
   * The result of storing a vote or proposal (a `store` effect). A null outcome means that the
   * store failed, so the node must not publish that vote or proposal.
   */
  | { type: 'stored'; row: VoteRow; outcome: VoteOutcome | null }
  /** `byAgent` is set if the user's agent makes the request, and not the user. */
  | { type: 'submit'; id: number; intent: Intent; byAgent?: true }
  /** Transactions of this agent that were signed and stored outside the journal, in nonce order. */
  | { type: 'adopt'; transactions: readonly AdoptedTransaction[] }
  /** Whether routine transactions must wait, because an `adopt` input will need the next nonce. */
  | { type: 'reserveNonce'; isReserved: boolean }
  /** The answer to a `findFinalBlock` effect, or null if neither the store nor a peer has the block. */
  | { type: 'finalBlock'; block: FinalBlock | null }
  /**
   * A batch of stored chunks found by a `findChunks` effect. `last` is true for the final batch.
   */
  | { type: 'chunks'; chunks: readonly StoredChunk[]; last: boolean }
  /** Confirms that the chunks of a `keepChunks` effect have been stored. */
  | { type: 'chunksKept'; roots: readonly string[] }
  /** The user's new settings for producing blocks. They apply from the next block. */
  | { type: 'configure'; config: ProducerConfig }
  /**
   * What the user's script decided about proposing a block at this height. `decision` is null if
   * the script gave no usable result.
   */
  | { type: 'decide'; height: number; decision: Decision | null }
  /** The public keys of the proposers whose blocks get this node's vote as late as R8 allows. */
  | { type: 'holdBack'; proposers: readonly string[] }
  /** Makes the node propose and announce in every round even in a large room, or ends that. */
  | { type: 'announceAll'; isOn: boolean }
  /** Whether the device may suspend this node at any moment, as a phone does with a hidden page. */
  | { type: 'stepAside'; isAside: boolean }
  /** Makes the authority begin no recovery, so that a class can watch a split, or ends that. A restart ends it too. */
  | { type: 'holdRecovery'; isOn: boolean }
  /** The result of scanning this agent's on-disk plots for a proof-of-space challenge. */
  | { type: 'proved'; challenge: Uint8Array; answer: ExternalAnswer }

export type CoreEvent =
  | { kind: 'notarised'; height: number; hash: string; rank: number; proposer: Uint8Array }
  | { kind: 'final'; height: number; hash: string; rank: number; proposer: Uint8Array; transactions: number }
  | { kind: 'reorg'; height: number; hash: string; depth: number; ancestorHeight: number }
  | { kind: 'evidence'; height: number; hash: string; proposer: Uint8Array; what: 'blocks' | 'votes' }
  | { kind: 'stalled'; height: number; present: number; total: number }
  | { kind: 'resumed'; height: number }
  // The node applied or refused a recovery checkpoint. Recordings hash these two names.
  | { kind: 'anchored'; height: number; hash: string; validators: number; isAnchorBack?: true }
  | { kind: 'anchor-refused'; height: number; hash: string }
  | { kind: 'proposed'; height: number; hash: string; tentative: boolean }
  /**
   * A validator has published its opinion (signed evaluation) of a block (R8). `judge` is the
   * validator's public key.
   */
  | { kind: 'opinion'; height: number; hash: string; judge: Uint8Array; opinion: DecodedOpinion }
  /**
   * The inactivity leak has taken effect (R12). From the next height, the validators are the agents
   * that are still active on this branch.
   */
  | { kind: 'leaked'; height: number; validators: number }
  | { kind: 'registered' | 'left' | 'penalised'; height: number; agent: Uint8Array }
  /** A social transaction, such as a meme, an offer or an alliance change, has become final. */
  | { kind: 'social'; height: number; hash: string; transaction: Transaction }
  | { kind: 'syncing'; height: number; target: number }
  /**
   * Progress of state sync, which downloads a state instead of replaying its blocks. `refused`
   * means that a peer sent invalid data, and `unanswered` that a peer did not reply.
   */
  | ({ kind: 'state-sync'; height: number } & (
      | { step: 'begun'; blocksBehind: number }
      | { step: 'refused' | 'unanswered'; detail: string }
      | { step: 'complete'; chunks: number; alreadyStored: number; bytes: number; peers: number }
      | { step: 'given-up' }
    ))
  | { kind: 'synced'; height: number }
  | { kind: 'abstained'; height: number; code: string }
  /**
   * The node's assessment of whether it is in sync has changed. This event occurs only in consensus
   * families where a node must be in sync before it may propose. The `turn` and `claim` events
   * occur in those families, and wherever proposers wait for better-ranked ones.
   */
  | { kind: 'sync-state'; snapshot: NetworkSnapshot }
  /**
   * This node's position in the proposer ranking of the new round, and how long it waits before it
   * proposes.
   */
  | { kind: 'turn'; height: number; rank: number; waitMs: number }
  /**
   * The node created or updated its record of one of its own turns to propose. If the node has just
   * built a block, `transactions` is the number of transactions in that block.
   */
  | { kind: 'claim'; receipt: ClaimReceipt; transactions: number | null }

export interface AdoptedTransaction {
  transaction: Transaction
  /** Unix time in ms on this device's clock. */
  submittedAt: number
  /** Set if another node with the same key has seen the outcome. */
  outcome: Outcome | null
}

/** What the journal of a node's own transactions asks of the driver. */
export type JournalEffect =
  /** Store this text in place of the previous one, for the node's next start. */
  | { type: 'keepJournal'; text: string }
  /** Read or fetch a final block that the node has skipped, then deliver a `finalBlock` input. */
  | { type: 'findFinalBlock'; height: number }

/**
 * An action that the core asks its driver to perform. Messages are plain values, which the driver
 * encodes with `messageBytes` before sending.
 */
export type Effect =
  | { type: 'publish'; topic: Topic; message: MessageOf<GossipName> }
  /** Follow this feed, or take part in gossip if it is null. See `Network.follow`. */
  | { type: 'follow'; feed: Feed | null }
  /** Send the message to those that follow this feed of this node. */
  | { type: 'broadcast'; feed: Feed; message: MessageOf<FeedName> }
  | { type: 'request'; id: number; to: PeerId; message: MessageOf<RequestName> }
  | { type: 'reply'; id: number; message: MessageOf<ReplyName> }
  /**
   * Answer a range request from the store, because these heights are final and no longer in memory.
   */
  | { type: 'serveRange'; id: number; from: number; count: number }
  /**
   * Answer a peer's request with a block and its witness (the part of the state that the block
   * reads). This takes as long as executing the block and needs only the core's current state.
   */
  | { type: 'serveWitness'; id: number; asked: WitnessRequest }
  /** Answer a peer's request for a Merkle proof, reading old blocks from the store if necessary. */
  | { type: 'serveProof'; id: number; subject: Uint8Array }
  /** Answer a peer's request for a channel's messages, reading old blocks from the store if necessary. */
  | { type: 'serveChannel'; id: number; asked: ChannelRequest }
  /** Answer a peer's request for the linked light nodes, which only the runtime knows. */
  | { type: 'serveLightList'; id: number; limit: number }
  /** Persist the vote record together with these blocks (R6), then deliver a `stored` input. */
  | { type: 'store'; row: VoteRow; blocks: StoredBlock[] }
  | { type: 'commit'; batch: CommitBatch }
  /**
   * Look in the store for chunks of a state that is being downloaded, then deliver `chunks` inputs.
   */
  | { type: 'findChunks'; roots: readonly string[] }
  /**
   * Store these verified chunks so that an interrupted state sync can resume, then deliver a
   * `chunksKept` input.
   */
  | { type: 'keepChunks'; chunks: StoredChunk[] }
  /** Deliver a `tick` input at this time. Replaces any earlier `wake`. */
  | { type: 'wake'; at: number }
  | { type: 'verdict'; verdict: 'accept' | 'ignore' | 'reject'; code: string }
  | { type: 'penalise'; peer: PeerId; reason: string }
  | { type: 'submitted'; id: number; result: Result<{ id: string }> }
  | { type: 'event'; event: CoreEvent }
  | JournalEffect

/** The effects that full nodes and light nodes have in common. */
export type SharedEffect = Extract<
  Effect,
  { type: 'publish' | 'follow' | 'broadcast' | 'request' | 'reply' | 'wake' | 'penalise' | 'submitted' | 'keepJournal' }
>
