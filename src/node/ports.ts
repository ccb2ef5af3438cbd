/**
 * The interfaces (ports) that a platform must implement to run a node.
 *
 * Every adapter must pass its port's contract suite in src/platform/contract. Adapters treat
 * messages as opaque bytes; only `src/core` decodes them.
 */
import type { ScriptRun, ScriptView } from '#agent/script/view'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'

/**
 * A libp2p peer id in text form (base58btc, `12D3Koo…`). It encodes the agent's Ed25519 public key,
 * so one key serves as both identities.
 */
export type PeerId = string

/** The gossip topics. On the wire each is named `/quorumble/<network id>/<topic>`. */
export const TOPICS = ['announce', 'vote', 'tx', 'presence', 'rest', 'fallback'] as const
export type Topic = (typeof TOPICS)[number]

/**
 * What a server pushes to the nodes that follow it instead of taking part in gossip: each final block
 * with its certificate, or only each state header.
 */
export const FEEDS = ['blocks', 'headers'] as const
export type Feed = (typeof FEEDS)[number]

/** The result of validating a gossip message. It determines peer scoring and forwarding. */
export type Verdict = 'accept' | 'ignore' | 'reject'

export type LinkTransport = 'webrtc' | 'websocket' | 'tab' | 'relayed'

export interface PeerLink {
  peerId: PeerId
  transport: LinkTransport
  /** When the link was established, in milliseconds since the Unix epoch. */
  since: number
  /** Set if the link is known to stay on this machine. */
  isLocal?: true
  /** Set if the link carries this feed, in either direction, instead of gossip. */
  feed?: Feed
  /** Set if the peer follows this node, which is then a server. */
  isFollower?: true
}

export interface NetworkHandlers {
  /**
   * Handles a gossip message, which is forwarded only if the verdict is 'accept'. `from` is the
   * peer that delivered the message, not necessarily its author.
   */
  onGossip(from: PeerId, topic: Topic, bytes: Uint8Array): Promise<Verdict>
  /**
   * Handles a peer's request. The returned bytes are sent back unchanged; a rejected promise closes
   * the stream.
   */
  onRequest(from: PeerId, bytes: Uint8Array): Promise<Uint8Array>
  /** Handles a message from the feed that this node follows. It is never forwarded. Calls do not overlap. */
  onFeed?(from: PeerId, bytes: Uint8Array): Promise<Verdict>
  /**
   * Receives the full list of links whenever it changes, with one entry per peer and transport. Changes
   * among this node's followers may be reported a second later.
   */
  onLinks(links: PeerLink[]): void
  /**
   * Whether the node is too far from the room's chain to validate current gossip, so that its peers
   * must not rely on it for forwarding.
   */
  isOutOfSync?(): boolean
  /**
   * Called when another running node has proved that it holds this node's key. This node must then stop
   * signing. If it lacks this handler, the other node is asked to stop instead.
   */
  onKeyRunsElsewhere?: (() => void) | undefined
}

export class RequestError extends Error {
  readonly code: 'timeout' | 'unreachable' | 'refused' | 'too-large'

  constructor(code: 'timeout' | 'unreachable' | 'refused' | 'too-large', message: string) {
    super(message)
    this.code = code
  }
}

export interface NetworkInfo {
  addresses: string[]
  relays: { address: string; state: 'connecting' | 'connected' | 'failed'; error: string | null }[]
  peerConnectionsMade: number
  dataPath: 'transferred' | 'forwarded' | 'none'
}

/** What a room's server says over HTTP. With `full` it refuses WebSockets. `silent` is a timeout, and `unreachable` any other failure. */
export type ServerAnswer =
  | 'same-room'
  | 'full'
  | 'other-room'
  | 'room-unavailable'
  | 'no-such-room'
  | 'silent'
  | 'unreachable'

/** Asks a room's servers which room they host, to explain why a node has no link to them. */
export interface ServerProbe {
  /** Never rejects. Resolves with null once the probe has been stopped. */
  ask(): Promise<ServerAnswer | null>
  stop(): void
}

/** The peers to which a published message was sent. This does not confirm that they received it. */
export interface Delivery {
  sent: readonly PeerId[]
  /** Connected peers to which the message could not be sent. */
  failed: readonly PeerId[]
}

/** A peer-to-peer network. Messages may be lost, duplicated or reordered, but are never altered. */
export interface Network {
  readonly peerId: PeerId
  start(handlers: NetworkHandlers): Promise<void>
  /**
   * Sends a message to every other reachable peer that subscribes to the topic. Having no peers is
   * not an error, and callers need not await the result.
   * @throws RangeError synchronously if the message exceeds the gossip size limit
   */
  publish(topic: Topic, bytes: Uint8Array): Promise<Delivery>
  /** Sends a request to one peer. Rejects only with a RequestError. */
  request(peer: PeerId, bytes: Uint8Array, timeoutMs: number): Promise<Uint8Array>
  links(): PeerLink[]
  info(): NetworkInfo
  /**
   * Fault injection: drops all traffic to and from these peers, although their links may stay up.
   * An empty list heals the partition.
   */
  cut(peers: readonly PeerId[]): void
  /**
   * Reconnects to a known relay at this multiaddr, which ends in the relay's peer id. A network
   * without relays lacks this method.
   */
  moveRelay?(address: string): void
  /**
   * Makes this node follow a feed, or take part in gossip again if `feed` is null. It may be called
   * before `start`. A follower holds links only to servers, receives no gossip, and hands what it
   * publishes to a server. While its servers offer no feeds, and on a network that lacks this method,
   * the node stays in gossip. So does a server.
   */
  follow?(feed: Feed | null): void
  /**
   * Sends a message to the peers that follow this feed of this node. Until the next message, it is also
   * sent to each peer that starts to follow.
   * @param encode called at most once, as soon as there is such a peer
   */
  broadcast?(feed: Feed, encode: () => Uint8Array): void
  /** Reports a peer that sent invalid data. The adapter lowers its score and may disconnect it. */
  penalise(peer: PeerId, reason: string): void
  stop(): Promise<void>
}

export interface StoredBlock {
  hash: string
  height: number
  bytes: Uint8Array
  /** Hex ids of the block's transactions and of the agents, memes and channels that it affects, for `blocksOf`. */
  subjects: string[]
}
export const CERTIFICATE_KINDS = ['notarise', 'finalise', 'fallback'] as const

export interface StoredCertificate {
  /** A `fallback` certificate holds a `FallbackCertificate` (R18), and the others a `Certificate`. */
  kind: (typeof CERTIFICATE_KINDS)[number]
  height: number
  hash: string
  bytes: Uint8Array
}

/**
 * A part of a state, addressed by its SSZ subtree root (hex). Snapshots share chunks that have the
 * same content.
 */
export interface StoredChunk {
  root: string
  bytes: Uint8Array
}
/**
 * The full state after `height`, stored as a manifest and a list of chunks so that a node can start
 * without replaying from genesis.
 */
export interface StoredSnapshot {
  height: number
  /** The hash of the block that produced this state. */
  hash: string
  stateRoot: string
  /** When the snapshot was taken, in milliseconds since the Unix epoch. */
  at: number
  manifest: Uint8Array
  /** The roots of the chunks, in manifest order and without duplicates. */
  chunkRoots: string[]
}
/** A snapshot together with its chunks. */
export type LoadedSnapshot = StoredSnapshot & { chunks: ReadonlyMap<string, Uint8Array> }

/**
 * A state header, which light clients use to verify the chain. The store always retains the first
 * header of each `epoch` and the newest header overall.
 */
export interface StoredStateHeader {
  height: number
  /**
   * The group within which the store retains only the first header. Despite its name, nodes set it
   * to a block height, because one epoch can need two headers (see `toStoredHeader` and
   * `toStoredHeaders`).
   */
  epoch: number
  bytes: Uint8Array
}

/**
 * Points to the newest final block. Before the first commit it is `{ height: 0, hash: '' }`,
 * meaning that only the genesis is final.
 */
export interface FinalPointer {
  height: number
  hash: string
  /** The stored name of the `pendingCheckpoint`. It has nothing to do with the room's anchor. */
  anchor?: string
}

/**
 * Returns the hex-encoded transaction of a recovery checkpoint that is in effect but not yet included
 * in a final block (R15). Without it, a restarted node would count votes against the old validator set.
 */
export const pendingCheckpoint = (final: FinalPointer | null | undefined): string | undefined => final?.anchor

export const finalPointer = (height: number, hash: string, checkpoint: string | undefined): FinalPointer =>
  checkpoint === undefined ? { height, hash } : { height, hash, anchor: checkpoint }

/**
 * Returns the newer of two pointers to the final block. A node's final chain only grows (invariant
 * S2), so a second store handle that lags behind must not move the pointer back. If both name the
 * same block, the offered pointer wins only if it carries a new recovery checkpoint.
 */
export function newerFinalPointer(stored: FinalPointer | null, offered: FinalPointer | null): FinalPointer | null {
  if (stored === null || offered === null) return offered ?? stored
  const checkpoint = pendingCheckpoint(offered)
  const hasNewCheckpoint =
    offered.hash === stored.hash && checkpoint !== undefined && checkpoint !== pendingCheckpoint(stored)
  return offered.height > stored.height || hasNewCheckpoint ? offered : stored
}

/**
 * The data that a node loads at start-up. `votes` holds only the vote records above the final
 * height. Older records are not needed, because the key may no longer sign at those heights.
 */
export interface Stored {
  genesis: Uint8Array
  final: FinalPointer
  snapshot: LoadedSnapshot | null
  /**
   * The blocks at and above the snapshot, or all blocks if there is no snapshot, in ascending
   * height.
   */
  blocks: StoredBlock[]
  certificates: StoredCertificate[]
  votes: VoteRow[]
  /** The text last given to `keepJournal`, if any. */
  journal?: string
}

/**
 * Which state headers a starting node reads. A full node serves only the newest ones. A light node
 * needs all of them, because it verifies them again from the genesis or its trusted checkpoint.
 */
export type HeaderSelection = 'newest' | 'all'

/** Everything of its chain that a node reads at start-up. */
export interface StoredChain {
  /** Null if the store is empty and does not even hold the genesis. */
  stored: Stored | null
  /** Encoded state headers in ascending height. */
  stateHeaders: Uint8Array[]
}

/**
 * How many snapshots a store retains. Start-up needs the newest, and the older ones let a peer
 * finish a download that it has already begun.
 */
export const RETAINED_SNAPSHOTS = 3

/**
 * A set of writes that is applied atomically: after a crash, either all of them are stored or none
 * is.
 */
export interface CommitBatch {
  blocks: StoredBlock[]
  certificates: StoredCertificate[]
  final: FinalPointer | null
  /**
   * A new snapshot and those of its chunks that are not stored yet. The whole batch is rejected if
   * a chunk is missing. In the same transaction, the store drops all but the newest
   * RETAINED_SNAPSHOTS snapshots and deletes unreferenced chunks.
   */
  snapshot: { snapshot: StoredSnapshot; chunks: StoredChunk[] } | null
  stateHeaders: StoredStateHeader[]
  /**
   * Deletes blocks and certificates below this height; 0 deletes nothing. Pruning stops at the
   * newest snapshot and spares the block and certificates of every retained snapshot.
   */
  pruneBelow: number
  /**
   * Stale siblings of final blocks, to delete along with their certificates. Deletion happens
   * first, so it does not affect anything that this batch adds.
   */
  removeBlocks: string[]
}

/** A commit that changes nothing. */
export const EMPTY_BATCH: Readonly<CommitBatch> = {
  blocks: [],
  certificates: [],
  final: null,
  snapshot: null,
  stateHeaders: [],
  pruneBelow: 0,
  removeBlocks: []
}

/** Everything that a store holds for some consecutive heights, each list in ascending height. */
export interface StoredHistory {
  /** A height can have several blocks, if a crash has left a rival of the final one behind. */
  blocks: StoredBlock[]
  certificates: StoredCertificate[]
}

export interface StoreUsage {
  /**
   * 'memory' means that the browser denied storage, so the data lasts only until the tab closes.
   */
  kind: 'indexeddb' | 'memory' | 'disk'
  /** The origin's storage usage and quota, or null if the browser does not report them. */
  usedBytes: number | null
  quotaBytes: number | null
  persisted: boolean | null
  blocks: number
  lowestBlock: number
}

export interface Identity {
  /** The 32-byte Ed25519 secret key. */
  secretKey: Uint8Array
  name: string
}

/**
 * A secret key encrypted with a passphrase. The name and public key stay readable, so that the
 * prompt can show which key it needs the passphrase for.
 */
export interface SealedKey {
  name: string
  /** Hex-encoded. */
  publicKey: string
  /** The secret key, encrypted by the seal module in core/crypto. */
  sealed: Uint8Array
}

/**
 * Summarises all votes and proposals that one key has signed in one network. `promises` is the
 * total number of vote records. That count exposes a database restored from an old copy even when
 * `height` matches, because one height can have several records.
 */
export interface SigningWatermark {
  /**
   * The height of the highest vote record. A database that lacks that record must not sign at or
   * below this height.
   */
  height: number
  promises: number
}

/**
 * A problem that the store has detected since it was opened. The node shows the user what happened
 * and how the store responds.
 */
export type StoreFinding =
  /**
   * The database is older than the signing watermark stored outside it. It was restored from a
   * backup, or erased before the key was imported. The node does not vote at heights up to
   * `closedUpTo`.
   */
  | { code: 'older-than-mark'; closedUpTo: number }
  /**
   * The watermark cannot be stored outside the database, so a restored database would go
   * undetected.
   */
  | { code: 'no-mark' }
  /**
   * Another database in this browser or on this machine signs with the same key. The node does not
   * vote up to the height that the other database has reached.
   */
  | { code: 'key-in-use'; closedUpTo: number }

export class StoreError extends Error {
  readonly code: 'full' | 'denied' | 'damaged' | 'closed' | 'unavailable' | 'locked'

  constructor(code: 'full' | 'denied' | 'damaged' | 'closed' | 'unavailable' | 'locked', message: string) {
    super(message)
    this.code = code
  }
}

/**
 * The storage of one identity in one network.
 *
 * Treat it as a cache that may disappear. The key and its vote records are stored together so that
 * the key cannot outlive the records. All methods reject only with a StoreError.
 */
export interface NodeStore {
  /**
   * Returns the stored key. If there is none, calls `create` and stores the new key before
   * returning it. If `protect` returns a sealed key, the key is never written unencrypted.
   */
  identity(create: () => Identity, protect?: (made: Identity) => SealedKey | null): Promise<Identity>
  /**
   * Returns the encrypted key, or null if the key is unencrypted or absent. For an encrypted key,
   * methods that need it reject with 'locked' until `unlock` is called.
   */
  sealedKey(): Promise<SealedKey | null>
  /**
   * Gives this handle the decrypted form of `sealed`. The handle uses it for as long as the store
   * holds the same key, even if the passphrase changes. Writes nothing.
   */
  unlock(sealed: SealedKey, identity: Identity): void
  /**
   * Stores the key encrypted as `sealed`, or unencrypted if `sealed` is null. The change is atomic,
   * so a crash cannot lose the key. Rejects with 'closed' if another key has replaced this one, and
   * with 'locked' before `unlock`.
   * @param identity the key to store
   */
  protectKey(identity: Identity, sealed: SealedKey | null): Promise<void>
  /**
   * Replaces the key and deletes the vote records of the old key.
   * @param watermark what the new key is known to have signed elsewhere; it may not sign up to that
   *   height
   * @param sealed the encrypted form of the new key, if it has a passphrase
   */
  replaceIdentity(identity: Identity, watermark: SigningWatermark, sealed?: SealedKey | null): Promise<void>
  /** Returns the highest height and the total count of the stored key's vote records. */
  signingWatermark(): Promise<SigningWatermark>
  /**
   * Returns the height at or below which the key may sign nothing. It exceeds the final height
   * after the database was restored from a backup.
   */
  closedUpTo(): Promise<number>
  /**
   * Lets the key sign again at every height above the final block. The key may then equivocate, so
   * only an operator may ask for this.
   */
  reopenHeights(): Promise<void>
  /**
   * Loads the stored chain, or returns null if the store is empty, which is normal on a first
   * start.
   */
  load(): Promise<Stored | null>
  /** Like `load`, together with the state headers. */
  loadChain(headers: HeaderSelection): Promise<StoredChain>
  /** Writes the genesis to an empty store. */
  init(genesis: Uint8Array): Promise<void>
  /**
   * Records a vote or proposal (R6). In one atomic transaction, the store reads the watermark and
   * the records of that height, checks the new record with `admitVote`, and writes it.
   *
   * The same transaction stores `blocks` (the block proposed or voted for) and the `proofs` that it
   * depends on, so that the node can still serve them after a crash. The store raises the key's
   * external watermark before it returns `{ok: true}`, so a node whose database is restored to an
   * earlier version abstains.
   *
   * The caller may send the vote only after `{ok: true}`, and must abstain if the call rejects.
   */
  castVote(row: VoteRow, blocks: StoredBlock[], proofs?: readonly StoredCertificate[]): Promise<VoteOutcome>
  commit(batch: CommitBatch): Promise<void>
  /**
   * Replaces the journal of the key's own transactions. It describes one key on one chain, so
   * A change of key discards it, and `forgetChain` all of it but the sum that scripts have spent.
   */
  keepJournal(text: string): Promise<void>
  /**
   * Stores chunks of a snapshot that is still being downloaded. They survive a restart, and become
   * eligible for garbage collection once a committed snapshot references one of them.
   */
  keepChunks(chunks: StoredChunk[]): Promise<void>
  /** Returns the roots of all stored chunks. */
  chunkRoots(): Promise<string[]>
  chunk(root: string): Promise<Uint8Array | null>
  /** Returns the retained snapshots, newest first. */
  snapshots(): Promise<StoredSnapshot[]>
  block(hash: string): Promise<StoredBlock | null>
  /** Returns final blocks in ascending height, for peers that are catching up. */
  range(fromHeight: number, count: number): Promise<StoredBlock[]>
  /** Returns final blocks below `beforeHeight` that have this subject, newest first. */
  blocksOf(subject: string, beforeHeight: number, count: number): Promise<StoredBlock[]>
  /**
   * Adds the transactions to the subjects of a few blocks that an earlier release has stored.
   * @param subjectsIn returns the subjects of an encoded block
   * @returns whether no such block is left
   */
  indexTransactions(subjectsIn: (block: Uint8Array) => string[]): Promise<boolean>
  /** Returns the newest stored heights below `beforeHeight`. It has no blocks only if there are none. */
  history(beforeHeight: number): Promise<StoredHistory>
  certificate(kind: 'notarise' | 'finalise', height: number): Promise<StoredCertificate | null>
  /** Returns state headers in ascending height. */
  stateHeaders(fromHeight: number, count: number): Promise<StoredStateHeader[]>
  usage(): Promise<StoreUsage>
  findings(): readonly StoreFinding[]
  /**
   * Deletes everything that peers can supply again: blocks, certificates, snapshots and state
   * headers. The genesis, the key and its vote records are left untouched.
   */
  forgetChain(): Promise<void>
  erase(): Promise<void>
  close(): Promise<void>
}

/**
 * Runs user scripts. Each call gets its own sandbox with limits on fuel, memory and time, and never
 * rejects.
 */
export interface ScriptRunner {
  run(source: string, view: ScriptView): Promise<ScriptRun>
  /** Calls the script once more, and returns a top-level variable that the call has changed, or null. */
  variableChangedBy?(source: string, view: ScriptView): Promise<string | null>
  /** Stops all running scripts. Pending calls resolve as `unavailable`. */
  stop(): void
}
