/**
 * The APIs that the workers expose to the page over Comlink. The screens and `window.quorumble` use
 * the same interfaces.
 *
 * Every argument and result is plain, cloneable data. Expected failures are returned as `ApiFailure`
 * values, so a rejected promise indicates a bug.
 */
import type { IceServer } from './iceServers.ts'
import type { StudentReport, SignedPayload } from './classroom/classroom.ts'
import type { RoomResult } from './contest/contest.ts'
import type { Submission, TransactionIntent } from './chain/intents.ts'
import type { LabPiece, LabRoom, LabScript } from './lab/lab.ts'
import type { ChainScript, ChainTrace } from './lab/longestChain.ts'
import type { Attack, AttackBatch, AttackRun, Tally } from './lab/longestChainAttacks.ts'
import type { AgentProgram } from '#agent/config/config'
import type { ProofReport } from '#core/proofs/checkProofFile'
import type { ProofBacking } from '#core/proofs/proofBacking'
import type { BlockAudit, BlockCheck } from './chain/audit.ts'
import type { CertificateCheck } from './chain/blockVotes.ts'
import type { MemeDraft, MemeInspection, MemePage, MemeView } from './social/memes.ts'
import type { ArrivalHistory } from './chain/arrivalHistory.ts'
import type { DiscardedHistory, ResubmissionReport } from './chain/resubmission.ts'
import type { SpaceView, SpaceCommand } from './space.ts'
import type { ConflictRule } from './views/room.ts'
import type { ChannelCursor, ChannelStep } from './apps/channels.ts'
import type { Adoption, JournalledTransaction, SignedTransaction, SigningRequest } from './apps/outbox.ts'
import type { CreatedTestnet, TestnetChoice, TrialNode } from './testnet.ts'
import type { AgentAccount, OwnFunds, OwnTransaction, PaymentPage, TransactionStatus } from './chain/lookups.ts'
import type { Hex } from './hex.ts'
import type { DryRunRow } from './views/agents.ts'
import type { BlockDetail } from './views/chain.ts'
import type { Checkpoint } from './views/light.ts'
import type { MiningStatus } from './views/production.ts'
import type { Status } from './views/status.ts'
import type { Update } from './views/update.ts'
import type { ApiFailure, ApiResult } from './apiResult.ts'

/**
 * The `type` of the first message to the node worker, sent before any Comlink call. The message is
 * `{ type, port }`. Workers have no RTCPeerConnection, so the worker uses the page's through the
 * message port `port`. The port is null if the page has no RTCPeerConnection either.
 */
export const RTC_PORT_MESSAGE = 'rtc-port'

/**
 * The result of starting a node. The browser stores several node identities, and `place` identifies
 * the one that this node holds. It is null if the node is stored in memory only.
 */
export type StartResult = ApiResult<Status> & { place?: string | null }

export interface ImportedKey {
  agentId: Hex
  name: string
  /** The key file of the agent that was stored before, so that it is not lost. Null if there was none. */
  replaced: string | null
  /** Whether the stored key now needs the file's passphrase. */
  usesFilePassphrase: boolean
}

/** An import with `asksFirst` has changed nothing, because it would replace the key of another agent. */
export interface KeyConflict extends ApiFailure {
  code: 'replaces-key'
  /** The agent whose key would be lost, with the text of its key file. */
  stored: { name: string; keyFile: string }
  importedName: string
}

export type ImportResult<T> = ApiResult<T> | KeyConflict

/** Where a key is stored for a tab that has not joined yet. */
export interface KeyTarget {
  /** The room that the tab would join. If null, it is the room in which the file was saved. */
  networkId: Hex | null
  /** The height of that room's newest block, or 0 if it is unknown. The key does not vote up to it. */
  headHeight: number
  /** As in `StartOptions`. */
  place: string | null
}

/** Start-up options, which the page builds from its URL and from `/api/bootstrap`. */
export interface StartOptions {
  /**
   * The network to join, from `#/room/<networkId>`. If null, the node joins the server's network
   * or, without a server, this origin's default network.
   */
  networkId: Hex | null
  /** Relay multiaddrs from the room link or from `/api/bootstrap`. */
  relays: string[]
  /** The hex-encoded genesis from `/api/bootstrap`, or null. */
  genesis: Hex | null
  /** The name to register for a new agent. If null, the node chooses a name. */
  name: string | null
  /** A `light` node stores no blocks, verifies data by signatures and does not vote. */
  role: 'light' | 'full'
  /**
   * The size of the room's state, if it is too large to download unasked. The node then starts as a
   * light node, unless it has stored most of that state or has begun to download it.
   */
  largeStateBytes?: number | undefined
  /**
   * The trusted checkpoint from the room link, at which a light node starts. If null, it starts at
   * genesis. A full node, or a tab that already has a chain, only compares the checkpoint with its
   * own chain.
   */
  checkpoint: Checkpoint | null
  /**
   * The passphrase that decrypts the agent's key if the key is protected. Null if the user gave no
   * passphrase.
   */
  passphrase: string | null
  /**
   * The hex public key of an agent whose passphrase is lost. If the node finds this agent in
   * storage, it erases the agent's key and chain and creates a new agent. The caller must get the
   * user's confirmation first.
   */
  forget: Hex | null
  /** Starts as a new agent if the stored one has lost its key. Otherwise that start fails with `key-lost`. */
  replacesLostKey?: boolean
  /** The rules version of the server's room, or null if there is no server or it reports none. */
  rules: number | null
  /**
   * Discards the stored chain and syncs the chain of the room's authority instead. Use this when
   * the node has diverged from the room (`Status.divergence`). The key and its vote records are
   * retained. The caller must get the user's confirmation first.
   */
  afresh: boolean
  /**
   * Lets a key that was restored from a backup vote again at heights where it may already have
   * signed. This is set only during a forced restart of the room.
   */
  reopenHeights?: boolean
  /**
   * The browser stores several node identities. This value identifies the one that this tab held
   * before, so that the tab remains the same agent. It comes from `StartResult.place`. If omitted
   * or null, the node takes the first identity that is not in use.
   */
  place?: string | null
  /**
   * Runs the agent at `place` in the stead of its closed tab. The start fails if that agent is in use
   * or has been erased, and the worker fails as soon as another node wants it.
   */
  isStandIn?: boolean
  /**
   * Fails with `AGENT_IN_USE` instead of becoming another agent, if another tab runs the one at `place`, or the
   * browser's first one if `place` is null. Set it when the user has not asked for this start.
   */
  onlyResumes?: boolean
  /** Registers no agent, so that the node leaves no trace on the chain. Set `temporary` and the light role too. */
  isWatcher?: boolean
  /** How disputes are decided if this start founds the origin's own network. The default is `majority`. */
  conflicts?: ConflictRule
  /** Runs as this worker node of the browser's testnet, whose identity no tab takes otherwise. */
  testnetWorker?: number
  /** Runs as a validator of a testnet on which an application is tried. Set `temporary` too. */
  trial?: TrialNode
  /** Peers whose traffic the node drops from the start, as after `NodeApi.cut`. */
  cut?: string[]
  /** Runs as a new agent in memory and leaves this browser's storage untouched. */
  temporary?: boolean
  /** Set for an extra node, which has no user and therefore answers alliance offers itself. */
  isUnattended?: boolean
  /**
   * The transports to use. All are enabled by default; tests and the Node screen can toggle them.
   */
  transports: { tab: boolean; webrtc: boolean; relay: boolean }
  iceServers: IceServer[]
  /** Facts about the browser environment that the page can detect but a worker cannot. */
  page: {
    secureContext: boolean
    origin: string
    /** Whether the browser has WebRTC; assumed if omitted. */
    hasWebRtc?: boolean
    /** Namespaces of libp2p's debug log to print to the console. */
    debug?: string | null
  }
}

export type { TransactionIntent } from './chain/intents.ts'

/**
 * Returned by `start` when the key is encrypted and the passphrase is missing (`needs-passphrase`)
 * or incorrect (`wrong-passphrase`). Storage is unchanged.
 */
export interface LockedFailure extends ApiFailure {
  agent: { publicKey: Hex; name: string }
}

/** The failure code of a start with `onlyResumes` whose agent runs in another tab. */
export const AGENT_IN_USE = 'agent-in-use'

export interface AgentInUseFailure extends ApiFailure {
  /** The stored agent that a start would run instead, or null if it would create one. */
  nextName: string | null
}

/**
 * How the agent's key is stored on this device: unencrypted (`open`), encrypted with a passphrase,
 * or in `memory` only, in which case it is lost when the tab closes.
 */
export type KeyProtection = 'open' | 'passphrase' | 'memory'

/**
 * The failure code of an import that failed after the node was halted for it. The node's data is
 * unchanged, but the caller must start the node again.
 */
export const IMPORT_ROLLED_BACK = 'import-undone'

/** The result of importing a node from a file. */
export interface ImportedNode {
  networkId: Hex
  finalHeight: number
  agentId: Hex
  name: string
  /** The key file of the previous agent if the import replaced its key, otherwise null. */
  replaced: string | null
  /** Whether the key is the room's authority, which then signs nothing until its user or the other validators act. */
  isRestoredAuthority?: boolean
}

/** @see NodeApi.checkpoint */
export interface SharedCheckpoint extends Checkpoint {
  /**
   * The number of blocks after the checkpoint for which a light node can still start from it. Full
   * nodes retain the necessary data for that long.
   */
  keptBlocks: number
}

/**
 * A classroom request to the node worker.
 * - `say`: signs the text with this node's key.
 * - `tell`: reports this node's latest blocks.
 * - `follow`: applies a signed network command, or stops applying commands if null. `servers` lists
 *   the peer ids whose commands are accepted. It is null if there is no server and the room's
 *   founder directs the class.
 * - `host`: hosts the class in this tab, which founded the room.
 * - `leaveThrough`: connects to the node's server at this new multiaddr and says goodbye there.
 */
export type ClassroomRequest =
  | { say: string }
  | { tell: 'blocks' }
  | { follow: SignedPayload | null; servers: readonly string[] | null }
  | { host: true }
  | { leaveThrough: string }
export type ClassroomResponse = SignedPayload | StudentReport | null

/** The calls with which the page runs applications. `NodeCalls` in src/library has their contracts. */
interface ApplicationCalls {
  account(publicKey: Hex): Promise<ApiResult<AgentAccount>>
  readChannel(channel: string, cursor: ChannelCursor | null, above: number): Promise<ApiResult<ChannelStep>>
  sign(
    requests: readonly SigningRequest[],
    lowestNonce: number
  ): Promise<ApiResult<(ApiResult<SignedTransaction> | null)[]>>
  adopt(adoptions: readonly Adoption[], unusedNonce: number | null): Promise<ApiResult<boolean>>
  journalled(): Promise<ApiResult<JournalledTransaction[]>>
}

export interface NodeApi extends ApplicationCalls {
  /**
   * Opens the store and the network and starts the node. Progress is reported as events through
   * `subscribe`.
   */
  start(options: StartOptions): Promise<StartResult | LockedFailure | AgentInUseFailure>
  status(): Promise<Status>
  /**
   * Returns the current proposer ranking, how this node's recent proposals ended, and whether the
   * node is in sync enough to propose.
   */
  mining(): Promise<MiningStatus>
  block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>>
  /**
   * Lists the state changes that a block made, step by step.
   * @returns `state-gone` if the block's states are no longer in memory
   */
  audit(heightOrHash: number | string): Promise<ApiResult<BlockAudit>>
  /**
   * Re-executes a final block against a witness instead of the full state. A light node requests
   * the witness from a peer.
   * @returns a failure if no witness is available, otherwise the result of the check, which may
   *   report that the block is invalid
   */
  checkBlock(heightOrHash: number | string): Promise<ApiResult<BlockCheck>>
  /**
   * Verifies the certificate that made a block final.
   * @returns `no-certificate` if this node has none for the block
   */
  checkCertificate(heightOrHash: number | string): Promise<ApiResult<CertificateCheck>>
  /**
   * Returns the blocks and votes that this node received in the last ten minutes, with their
   * arrival times. Recording begins ten seconds after start-up.
   * @param since Unix time in ms. Only blocks with activity since then are returned; 0 returns all.
   * @returns the failure `light` on a light node
   */
  past(since: number): Promise<ApiResult<ArrivalHistory>>
  /**
   * Signs and sends a transaction. Success means that it is pending, not that it is final.
   * @returns also its `view`, as the next update will list it, or null if the node does not list it
   */
  submit(intent: TransactionIntent): Promise<ApiResult<Submission & { view: OwnTransaction | null }>>
  /** Restarts the chain without its missing validators. Only the room's authority can. */
  forceRestart(): Promise<ApiResult<Submission>>
  /** Reports whether a transaction is pending, final or dropped. A light node knows only its own. */
  transaction(id: Hex): Promise<ApiResult<TransactionStatus>>
  /** Lists this node's pending and latest finished transactions, newest first. */
  transactions(): Promise<ApiResult<OwnTransaction[]>>
  /** Asks no peer. Null until the node knows that its agent's registration is final. */
  funds(): Promise<OwnFunds | null>
  /** Lists the payments to a public key in a run of final blocks, which a light node fetches and verifies. */
  paymentsFrom(to: Hex, height: number): Promise<ApiResult<PaymentPage>>
  /**
   * Builds a proof of a value and returns it as the text of a proof file (docs/internals/protocol.md). The
   * proof refers to the latest state that has its own certificate.
   * @param subject `head`, `agent/<public key>`, `alliance/<id>`, `meme/<id>`, `transaction/<height or
   *   hash>/<index>`, `block/<height>` or `state/<path>`. A light node that has seen a fork also
   *   accepts `fork`, which returns both certificates.
   */
  prove(subject: string): Promise<ApiResult<string>>
  /**
   * Returns the latest block that a room link can use as its trusted checkpoint. A light node
   * cannot serve a checkpoint to peers, so it returns the checkpoint that it started from.
   * @returns `no-checkpoint` if there is none yet, or `light` on a light node that has none
   */
  checkpoint(): Promise<ApiResult<SharedCheckpoint>>
  /**
   * Turns updates of social data (the `social` slice) on or off. That data is computed only while a
   * screen shows it, and never on a light node.
   */
  watchSocial(on: boolean): Promise<void>
  /**
   * Manages this agent's stored proof-of-space plots.
   * @param command null to read their status without changing anything
   */
  space(command: SpaceCommand | null): Promise<ApiResult<SpaceView>>
  /**
   * Replaces the running agent program from this node's next block, without a restart. If the new
   * program cannot run, the current one stays in place.
   * @param options `renewsSpendLimit` forgets what earlier scripts have spent. Set it only when the user starts the run.
   */
  runAgent(program: AgentProgram, options?: { renewsSpendLimit: boolean }): Promise<ApiResult<{ fromHeight: number }>>
  /**
   * Makes this node vote as late as the room allows for the blocks of these proposers, given by their
   * public keys (R8). An empty list ends that. It has no effect in a family without vote delays.
   */
  holdBack(proposers: string[]): Promise<void>
  /**
   * Returns what the program's script would have decided at recent heights, newest first. The dry
   * run proposes, sends and spends nothing.
   */
  dryRun(program: AgentProgram): Promise<ApiResult<DryRunRow[]>>
  /**
   * Signs a statement that overstates this agent's balance, and sends nothing. Any agent can submit
   * the result in a `dispute-claim` transaction, which may cost this agent reputation.
   */
  signFalseClaim(): Promise<ApiResult<Hex>>
  /** Validates and scores a meme draft against the current state without sending it. */
  inspectMeme(draft: MemeDraft): Promise<ApiResult<MemeInspection>>
  /** @param before only memes with a lower number are returned; null starts at the newest */
  memes(before: number | null): Promise<ApiResult<MemePage>>
  /** The newest memes. A light node answers from its recent blocks, and so downloads nothing for it. */
  recentMemes(): Promise<ApiResult<MemeView[]>>
  meme(id: Hex): Promise<ApiResult<MemeView>>
  /**
   * Subscribes to the node's updates. The node pushes at most ten per second, each only after the
   * previous `listener` call has settled. The first update contains the complete view state.
   * @returns an id for `unsubscribe`
   */
  subscribe(listener: (update: Update) => void | Promise<void>): Promise<number>
  unsubscribe(id: number): Promise<void>
  /**
   * Reports whether the page is visible. Updates pause while it is hidden, but consensus does not.
   */
  setVisible(visible: boolean): Promise<void>
  /**
   * Makes a full node give up its vote until it is called with false, so that the device can suspend
   * it without stopping the room.
   */
  stepAside(isAside: boolean): Promise<void>
  /** Makes a node without a user publish memes, react and seek allies, or stops it. */
  setSociable(isSociable: boolean): Promise<void>
  /** Injects a fault by dropping all traffic to and from these peers. An empty list restores it. */
  cut(peerIds: string[]): Promise<void>
  /** Handles a classroom request. See `ClassroomRequest` for the operations. */
  classroom(ask: ClassroomRequest): Promise<ApiResult<ClassroomResponse>>
  /** Returns the text of the agent's key file, which is encrypted if the stored key has a passphrase. */
  exportKey(): Promise<ApiResult<string>>
  keyProtection(): Promise<ApiResult<KeyProtection>>
  /**
   * Sets, changes or (if `next` is null) removes the passphrase of the stored key. The write is
   * atomic, so either the old or the new passphrase always works.
   * @param current the current passphrase, or null if the key is unencrypted
   * @returns `needs-passphrase`, `wrong-passphrase`, `weak-passphrase` or a storage failure, in
   *   which case nothing has changed
   */
  changePassphrase(current: string | null, next: string | null): Promise<ApiResult<KeyProtection>>
  /** Resolves once the node has stopped because another node has proved that it runs the same key. */
  whenKeyRunsElsewhere(): Promise<void>
  /**
   * Replaces this tab's stored agent with the imported key. The caller must then restart the node.
   * The new key is encrypted with the old key's passphrase, or else with the file's.
   * @param passphrase opens an encrypted key file
   * @param asksFirst returns a `KeyConflict` instead of replacing another key
   */
  importKey(text: string, passphrase: string | null, asksFirst: boolean): Promise<ImportResult<ImportedKey>>
  /** Like `importKey`, but for a tab that runs no node. `place` is where its next start finds the key. */
  storeKey(
    text: string,
    passphrase: string | null,
    target: KeyTarget,
    asksFirst: boolean
  ): Promise<ImportResult<ImportedKey & { place: string }>>
  /**
   * Exports the node as a single file with the latest snapshot, the final chain, its certificates
   * and optionally the key. Anyone who has the key can act as the agent.
   * @param passphrase encrypts the exported key; null means the stored key's passphrase, if it has one
   */
  exportNode(withKey: boolean, passphrase: string | null): Promise<ApiResult<Uint8Array>>
  /**
   * Like `exportNode`, but for this browser's agent in another network that no tab currently has
   * open. A key that is protected by a passphrase is left out of the file.
   */
  exportEarlier(networkId: Hex): Promise<ApiResult<Uint8Array>>
  /**
   * Verifies a whole node file and then imports it. On failure nothing changes. If the file
   * contains a key, it replaces this tab's stored key. If the file belongs to the network that this
   * node is running, the node halts. The caller must then start it again, even after
   * IMPORT_ROLLED_BACK.
   * @param asksFirst as for `importKey`
   */
  importNode(file: Uint8Array, passphrase: string | null, asksFirst: boolean): Promise<ImportResult<ImportedNode>>
  /**
   * Returns the final block hashes and this agent's transactions from a full node's chain, for use
   * by `resubmit`. Call it before a start with `afresh` discards that chain.
   */
  ownHistory(): Promise<ApiResult<DiscardedHistory>>
  /**
   * Resends this agent's transfers from a discarded chain. It waits until the node has the room's
   * chain, and then re-signs and sends the transfers that are missing from that chain. Call it only
   * once.
   */
  resubmit(discarded: DiscardedHistory): Promise<ApiResult<ResubmissionReport>>
  /**
   * Deletes all blocks below the latest snapshot.
   * @returns the number of blocks deleted
   */
  prune(): Promise<ApiResult<number>>
  /**
   * Called when the tab is closing (`pagehide`). Announces that this node is leaving, so that the
   * other validators stop waiting for it. Does nothing if the announcement would not help them (see
   * `goodbyeHelps`).
   * @param canWait true if the caller has time and stops the node next. The promise then resolves
   *   once the goodbye has gone out, and the node sends nothing after it.
   */
  leave(canWait?: boolean): Promise<void>
  /**
   * Returns the stored identities that the stalled room waits for and that no tab runs: the
   * authority's first, and then those of validators. It is empty unless this is a full node in a stall.
   * @param stored the public key at each `StartOptions.place`
   */
  awaitedPlaces(stored: Record<string, unknown>): Promise<string[]>
  /** Erases this agent's database. The caller must get the user's confirmation first. */
  erase(): Promise<ApiResult<null>>
  /**
   * Clears this origin's default network, so that the next start without a server or room link
   * founds a new one. The old network's chains and keys are retained and its room link still works.
   * Running tabs are unaffected.
   */
  forgetNetwork(): Promise<ApiResult<null>>
  /**
   * Creates a separate network and stores its validators' keys in this browser. It needs no running
   * node and starts none.
   * @param name the name of the tab's agent, or null to derive one from its key
   */
  createTestnet(choice: TestnetChoice, name: string | null): Promise<ApiResult<CreatedTestnet>>
  /** Deletes all that this browser stores for a testnet, once its nodes have stopped. */
  eraseTestnet(networkId: Hex): Promise<ApiResult<null>>
  /** Returns up to MAX_LOG_LINES recent log lines, oldest first. */
  log(): Promise<{ at: number; level: 'info' | 'warn' | 'error'; scope: string; text: string }[]>
  stop(): Promise<void>
}

/** What a valid proof proves, in words. */
export interface ProofStatement {
  /** A message's text must follow it. */
  sentence: string
  /** The agents in the sentence. `name` is null unless the file proves it. */
  parties: { publicKey: Hex; name: string | null }[]
  /** Whether the sentence leaves the proved value out, so that the reader needs its fields. */
  needsFields: boolean
  /** Sentences that say who made the block final, who could have forged the proof, and what they could forge. */
  trust: { finality: string; forgers: string; limits: string }
}

export interface CheckedProof extends ProofReport {
  /** Null if the proof is invalid. */
  statement: ProofStatement | null
  /** Who stands behind the proof, or null if it is invalid. */
  backing: ProofBacking | null
}

/** Verifies proof files in a separate worker. It needs no node, server or network. */
export interface ProofApi {
  /**
   * @returns a failure if the text is not a proof file, otherwise a report, which may reject the
   *   proof
   */
  check(text: string): Promise<ApiResult<CheckedProof>>
}

/** Faults that the user can inject into the on-screen simulation. Node indexes start at 0. */
export type SimFault =
  | { kind: 'offline'; node: number }
  | { kind: 'online'; node: number }
  | { kind: 'split'; left: number[] }
  | { kind: 'heal' }
  | { kind: 'drop'; milli: number }

export interface SimStart {
  seed: number
  nodes: number
  family: string
  /** The name of the consensus family's variant (mode). Defaults to the family's first mode. */
  mode?: string
  blockIntervalMs: number
  slotMs: number
  latencyMs: [number, number]
  /** Virtual milliseconds per real millisecond. */
  speed: number
}

/** A simulator run at full speed, as used by labs, benchmarks and comparisons. */
export interface SimRun {
  family: string
  /** The name of the consensus family's variant (mode). Defaults to the family's first mode. */
  mode?: string
  seed: number
  nodes: number
  virtualSeconds: number
  /** The number of Byzantine nodes. Defaults to 0. */
  byzantine?: number
  /**
   * Injects the standard scenario's faults during the first 70% of the run. By default the network
   * is fault-free.
   */
  faults?: boolean
  /** The block interval. Defaults to that of the consensus family. */
  blockIntervalMs?: number
}

export interface SimRunReport {
  finalHeight: number
  /**
   * A hash of every input to every node. Runs with the same settings have the same hash in any
   * JavaScript environment.
   */
  logHash: string
  messages: number
  /** The number of distinct signatures that were actually verified. */
  signaturesVerified: number
  virtualMs: number
  wallMs: number
}

/**
 * A request to run a flawed rule from a consensus family's original design, and its corrected
 * (sound) version, with the same seed. Flawed rules exist only in the lab and never in a live
 * network.
 */
export interface FlawedRuleRun {
  /** The id of the flawed rule. docs/reference/flawed-rules.md lists them all. */
  asWritten: string
  /**
   * The consensus family to apply the flawed rule to. The family's other rules stay in force.
   * Defaults to the basic consensus rules that the lab uses.
   */
  family?: string
  /** The simulation seed. Defaults to a stored seed that is known to show the failure. */
  seed?: number
  /** Records both runs so that the lab can display them. */
  told?: true
  /**
   * Speeds up a search for failures without changing any outcome. Signatures that the run itself
   * created are not verified. If the flawed rule does not fail and `told` is not set, the run with
   * the corrected rule is skipped, and the flawed run's metrics are reported in its place.
   */
  seeks?: true
}

export interface FlawedRuleReport {
  id: string
  seed: number
  /**
   * The consensus family that the flawed rule was applied to, or null for the lab's basic family.
   */
  family: string | null
  seedRule: string
  soundRule: string
  seen: string
  figures: { label: string; expected: string; written: string; sound: string }[]
  /** The numbers behind `figures`, by the names that the rule defines. */
  measurements: Record<'written' | 'sound', Readonly<Record<string, number>>>
  /** Random values that no message carries, by the names that the rule defines. Present if `told` was set. */
  samples?: Record<'written' | 'sound', Readonly<Record<string, readonly number[]>>>
  /**
   * Whether the failure occurred under the flawed rule (`written`) and under its corrected version
   * (`sound`).
   */
  failed: { written: boolean; sound: boolean }
  /** The first invariant that was violated under the flawed rule. */
  violation: string | null
  /**
   * The recorded runs, or null unless `told` was set. If the rule is tested in several rooms, these
   * are the runs of the first room.
   */
  runs: { written: RecordedLabRun; sound: RecordedLabRun } | null
  wallMs: number
}

/** The hashes that a light client computes from an account up to the root of a Merkle tree. */
export interface MerkleCheck {
  /** The position of the proved account. */
  account: number
  claimedBalance: number
  /** `sibling` is null for the account itself. `genuine` is the hash that the true balance gives. */
  steps: { accounts: number; sibling: string | null; computed: string; genuine: string }[]
}

/** The complete recording of a simulated run in the lab. */
export interface RecordedLabRun {
  room: LabRoom
  piece: LabPiece
}

/**
 * The simulator worker's API. It publishes the same view data as a live node, from the point of
 * view of the selected simulated node.
 */
export interface SimApi {
  /**
   * Starts a simulation. The previous one is stopped even if this call fails.
   * @returns `unknown-family` if this build does not have the family or mode
   */
  start(options: SimStart): Promise<ApiResult<null>>
  pause(): Promise<void>
  play(): Promise<void>
  fault(fault: SimFault): Promise<void>
  /**
   * Runs a separate simulation alongside the one on screen, with real signatures and real protocol
   * randomness.
   * @returns `violation` if an invariant was violated
   */
  run(options: SimRun): Promise<ApiResult<SimRunReport>>
  /**
   * Simulates a flawed consensus rule and then its corrected version. Each run takes a few seconds.
   * @returns `unknown-rule` if the rule does not exist or does not apply to the family
   */
  asWritten(options: FlawedRuleRun): Promise<ApiResult<FlawedRuleReport>>
  /**
   * Opens a run that can be rewound (see lab.ts). It advances only when `playLab` is called.
   * @returns `bad-run` if the script is invalid
   */
  openLab(script: LabScript): Promise<ApiResult<LabRoom & { id: number }>>
  /**
   * Advances the run to `until`, in virtual ms since its start.
   * @returns what happened since the previous call, or `no-such-run` if the run was closed or
   *   evicted by newer runs
   */
  playLab(id: number, until: number): Promise<ApiResult<LabPiece>>
  closeLab(id: number): Promise<void>
  /**
   * Runs the longest-chain model from the start to `until`, in virtual ms.
   * @returns `bad-run` if the script is invalid or the run is too long
   */
  runLongestChain(script: ChainScript, until: number): Promise<ApiResult<ChainTrace>>
  /**
   * Runs an attack on the longest-chain model several times and returns the outcome of each run.
   * @returns `bad-run` if a setting is out of range
   */
  runAttacks(batch: AttackBatch): Promise<ApiResult<Tally[]>>
  /** Returns one numbered run of an attack in full, or `bad-run`. */
  traceAttack(attack: Attack, seed: number, number: number): Promise<ApiResult<AttackRun>>
  /** Proves a balance in an example ledger, and checks the proof against a claimed balance. */
  checkMerkleProof(balances: { balance: number; claimedBalance: number }): Promise<MerkleCheck>
  focus(node: number): Promise<void>
  /**
   * Subscribes to the simulation's updates. Each update's `nodes` has the head block of every
   * simulated node, so the page can show which nodes lag.
   */
  subscribe(listener: (update: SimUpdate) => void | Promise<void>): Promise<number>
  unsubscribe(id: number): Promise<void>
  block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>>
  audit(heightOrHash: number | string): Promise<ApiResult<BlockAudit>>
  /** Plays one room of a contest. Wait for the result before the next call. */
  playContestRoom(program: AgentProgram, seed: number, blocks: number): Promise<RoomResult>
  stop(): Promise<void>
}

export interface SimNodeView {
  publicKey: Hex
  name: string
  online: boolean
  headHeight: number
  headHash: Hex
  finalHeight: number
}

export interface SimUpdate extends Update {
  virtualNow: number
  nodes: SimNodeView[]
}
