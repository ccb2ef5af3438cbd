/**
 * The full node as a pure state machine: `handle(input, now)` returns effects.
 *
 * The core has no asynchronous code, clock, randomness, socket or database. The tab, the server and
 * the simulator all drive this same class, so simulator results apply to the code that users run.
 *
 * The block tree owns blocks and states, `RankedRounds` owns round and vote records, the mempool
 * owns pending transactions, and `PeerBook` owns what peers have reported. Every other concern
 * (checkpoints, block intake, catch-up, peer contact, finality, signing, own transactions, turns)
 * has its own component, and the components share a `NodeContext`. NodeCore assembles them. It
 * passes each input to a component or to one of the handlers in this folder, then applies the
 * consensus rules until none of them fires.
 */
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import type { ChainRules } from '#core/chain/execute'
import type { Mempool } from '#core/chain/mempool'
import { decode } from '#core/encoding/codec'
import { RankedRounds } from '#core/consensus/rankedRounds'
import type { RankedRoundsOptions } from '#core/consensus/rankedRounds'
import { recoveryModeOf } from '#core/consensus/recoveryMode'
import type { RecoveryMode } from '#core/consensus/recoveryMode'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import { ECVRF } from '#core/crypto/vrfScheme'
import type { Turn } from '#core/families/family'
import { createFamilyResolver, familiesWithProofSource } from '#core/families/registry'
import { ProofCache } from '#core/families/spacetime/proofCache'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { Certificate } from '#core/schema'
import type { AgentRecord, Genesis, Header, RecordClaim } from '#core/schema'
import { claimBytes, networkIdOf } from '#core/crypto/signing'
import { isAuthority } from '#core/transactions/rule'
import { RecoveryCheckpoints } from '../chain/recoveryCheckpoints.ts'
import type { AcceptedCheckpoint } from '../chain/checkpointState.ts'
import { BlockIntake } from '../chain/blockIntake.ts'
import { CatchUp } from '../sync/catchUp.ts'
import { FeedReader } from '../sync/feedReader.ts'
import { FeedWriter } from '../sync/feedWriter.ts'
import { FollowPolicy } from '../sync/followPolicy.ts'
import { WaitingNewcomers } from '../sync/waitingNewcomers.ts'
import type { ClaimLedger } from '../production/claimLedger.ts'
import { PeerContact } from '../network/peerContact.ts'
import { PresenceFilter } from '../network/presenceFilter.ts'
import { ProposalAnnouncer } from '../network/proposalAnnouncer.ts'
import { BlockEvaluator } from '../voting/blockEvaluator.ts'
import { NodeContext } from '../base/nodeContext.ts'
import { FallbackSigner } from '../voting/fallbackSigner.ts'
import { Finality } from '../chain/finality.ts'
import { HeadTracker } from '../chain/headTracker.ts'
import { LightService } from '../lightServer/lightService.ts'
import type { Effect, Input, Intent } from '../base/messages.ts'
import type { OpinionIndex } from '../voting/opinionIndex.ts'
import type { TransactionJournal } from '../transactions/journal.ts'
import { MempoolKeeper } from '../transactions/mempoolKeeper.ts'
import { FullAccount, RESTORED } from '../transactions/fullAccount.ts'
import type { PeerBook } from '../base/peerBook.ts'
import { pendingCheckpoint } from '../ports.ts'
import type { Stored } from '../ports.ts'
import { Production } from '../production/production.ts'
import { rejoinHeight } from '../transactions/rejoinHeight.ts'
import { ConsensusSigner } from '../voting/consensusSigner.ts'
import type { ProofOfSync, SyncFacts } from '../production/proofOfSync.ts'
import { DamagedStoreError, NewerRulesError, restoreTree } from '../storage/restoreTree.ts'
import { RecoveryCoordinator } from '../recovery/coordinator.ts'
import { OwnAbstention } from '../recovery/ownAbstention.ts'
import { SnapshotManager } from '../storage/snapshotManager.ts'
import { StateSync } from '../sync/stateSync.ts'
import type { StateSyncProgress } from '../sync/stateSync.ts'
import { ShareSubmitter } from '../production/shareSubmitter.ts'
import { TurnTracker } from '../production/turnTracker.ts'
import { PresenceIntake } from '../network/presenceIntake.ts'
import { ConsensusLoop } from './consensusLoop.ts'
import { FinalBlockHandler } from './finalBlockHandler.ts'
import { GossipHandler } from './gossipHandler.ts'
import { ReplyHandler } from './replyHandler.ts'
import { RequestHandler } from './requestHandler.ts'
import { Upkeep } from './upkeep.ts'
import type { NodeOptions } from './nodeOptions.ts'

/**
 * How often a node rechecks whether it is in sync when its turn to propose has come but it must be
 * in sync first.
 */
const GATE_POLL_MS = 250

export class NodeCore {
  readonly rules: ChainRules
  readonly tree: BlockTree
  readonly rounds: RankedRounds
  /** When this node started, by the device's clock, and what was final then. */
  readonly opened: { at: number; finalHeight: number }
  /** Proofs of space found in this agent's on-disk plots. */
  readonly #proofs = new ProofCache()
  readonly #context: NodeContext
  readonly #evaluator: BlockEvaluator
  readonly #checkpoints: RecoveryCheckpoints
  readonly #intake: BlockIntake
  readonly #catchUp: CatchUp
  readonly #policy: FollowPolicy
  readonly #feedReader: FeedReader
  readonly #newcomers: WaitingNewcomers
  readonly #contact: PeerContact
  /** Null unless this node is the room's authority. */
  readonly #presenceFilter: PresenceFilter | null
  readonly #headTracker: HeadTracker
  /** Serves light nodes. */
  readonly light: LightService
  readonly keeper: Pick<MempoolKeeper, 'checkOnTip'>
  readonly #account: FullAccount
  readonly #consensusSigner: ConsensusSigner
  readonly #fallbackSigner: FallbackSigner
  readonly #abstention: OwnAbstention
  /**
   * Coordinates recovery after validators leave. It is null unless this node is the room's
   * authority and may sign.
   */
  readonly #recovery: RecoveryCoordinator | null
  readonly #snapshots: SnapshotManager
  readonly #stateSync: StateSync
  readonly #turns: TurnTracker
  /** Decides when this node proposes and what its blocks contain. */
  readonly production: Production
  readonly #gossip: GossipHandler
  readonly #requests: RequestHandler
  readonly #replies: ReplyHandler
  readonly #finalBlocks: FinalBlockHandler
  readonly #consensus: ConsensusLoop
  readonly #upkeep: Upkeep

  /**
   * Creates a node from its stored chain.
   * @param stored the contents of the store, or null on the first start
   * @returns the node, or `damaged-store` if the stored chain is inconsistent, in which case the
   *   caller should erase the chain and start again, or `newer-rules` if it needs a later release
   */
  static open(options: NodeOptions, stored: Stored | null, now: number): Result<NodeCore> {
    try {
      return ok(new NodeCore(options, stored, now))
    } catch (error) {
      if (error instanceof DamagedStoreError) return fail('damaged-store', error.message)
      if (error instanceof NewerRulesError) return fail('newer-rules', error.message)
      throw error
    }
  }

  private constructor(options: NodeOptions, stored: Stored | null, now: number) {
    const { genesis, signer } = options
    this.rules = {
      genesis,
      networkId: networkIdOf(genesis),
      familyOf: createFamilyResolver(genesis, familiesWithProofSource(this.#proofs.source)),
      vrf: ECVRF,
      ...options.rules
    }
    this.tree = restoreTree(this.rules, stored)
    const Rounds = options.rounds ?? RankedRounds
    const proposeFrom: RankedRoundsOptions['proposeFrom'] = (parent, turn, tentative, now) =>
      this.#proposeFrom(parent, turn, tentative, now)
    const taste = (header: Header): number => this.#evaluator.delaySlotsFor(header) ?? options.taste?.(header) ?? 0
    const finalElsewhere = (height: number): boolean => context.peers.maxLead(height) > 0
    const patience = (): number => context.patience
    const closedUpTo = (): number => context.closedUpTo
    this.rounds = new Rounds(
      this.tree,
      { self: signer.publicKey, proposeFrom, taste, finalElsewhere, patience, closedUpTo },
      now
    )
    const context = new NodeContext(
      this.rules,
      signer,
      this.tree,
      this.rounds,
      now,
      options.limits?.mempool,
      options.agentIndex
    )
    context.closedUpTo = options.closedUpTo ?? 0
    context.isRestored = options.isRestored === true
    context.isRelay = options.isRelay === true
    this.#context = context
    this.production = new Production(options.personality ?? null)
    this.#turns = new TurnTracker(context, this.production)
    this.#checkpoints = new RecoveryCheckpoints(context)
    this.#contact = new PeerContact(context, now)
    this.#headTracker = new HeadTracker(context, this.#contact)
    this.light = new LightService(context, options.stateHeaders ?? [])
    const keeper = new MempoolKeeper(context)
    this.keeper = keeper
    this.#account = new FullAccount(context, keeper, stored?.journal, options.isTab)
    const shares = new ShareSubmitter(context, this.#account, this.#proofs)
    this.#intake = new BlockIntake(context, this.#checkpoints, options.limits?.orphans)
    this.#stateSync = new StateSync(context, options.role === 'archive')
    this.#catchUp = new CatchUp(context, this.#contact, this.#intake, this.#checkpoints, this.#stateSync)
    this.#policy = new FollowPolicy(context, this.#contact)
    this.#newcomers = new WaitingNewcomers(context)
    const finality = new Finality(context, this.#checkpoints, stored)
    this.rounds.proposesAlways = options.announcesAll === true
    const announcer = new ProposalAnnouncer(context)
    this.#consensusSigner = new ConsensusSigner(
      context,
      this.#checkpoints,
      this.#intake,
      finality,
      this.#turns,
      this.production,
      announcer
    )
    this.#fallbackSigner = new FallbackSigner(context, finality)
    const Coordinator = options.coordinator ?? RecoveryCoordinator
    this.#abstention = new OwnAbstention(context)
    this.#recovery =
      isAuthority(genesis, signer.publicKey) && !context.isRestored
        ? new Coordinator(context, this.#checkpoints, this.#abstention, options, stored?.votes ?? [])
        : null
    this.#presenceFilter = this.#recovery === null ? null : new PresenceFilter(context)
    this.#snapshots = new SnapshotManager(context, options.role === 'full', stored)
    this.#evaluator = new BlockEvaluator({
      tree: this.tree,
      mempool: context.mempool,
      networkId: this.networkId,
      signer,
      stalled: () => this.stalled,
      personality: () => (context.isRestored ? null : this.production.personality),
      holdsBack: proposer => this.production.holdsBack(proposer)
    })
    // Each handler's own type limits it to the components and methods that it needs.
    const parts = {
      context,
      finality,
      keeper,
      shares,
      abstention: this.#abstention,
      checkpoints: this.#checkpoints,
      announcer,
      catchUp: this.#catchUp,
      consensusSigner: this.#consensusSigner,
      contact: this.#contact,
      evaluator: this.#evaluator,
      fallbackSigner: this.#fallbackSigner,
      feedWriter: context.isRelay && genesis.committeeSize > 0 ? new FeedWriter(context) : null,
      intake: this.#intake,
      light: this.light,
      account: this.#account,
      policy: this.#policy,
      presenceFilter: this.#presenceFilter,
      production: this.production,
      recovery: this.#recovery,
      snapshots: this.#snapshots,
      stateSync: this.#stateSync,
      turns: this.#turns
    }
    this.#gossip = new GossipHandler({ ...parts, presence: new PresenceIntake(parts) })
    this.#requests = new RequestHandler({ ...parts, gossip: this.#gossip })
    this.#replies = new ReplyHandler(parts)
    this.#finalBlocks = new FinalBlockHandler({ ...parts, gossip: this.#gossip })
    this.#consensus = new ConsensusLoop({ ...parts, finalBlocks: this.#finalBlocks })
    this.#feedReader = new FeedReader(parts)
    this.#upkeep = new Upkeep({
      ...parts,
      feedReader: this.#feedReader,
      name: options.name,
      renewsRules: options.renewsRules === true
    })
    this.#restore(stored, now)
    this.opened = { at: now, finalHeight: this.tree.final.height }
    this.#policy.start()
  }

  /** Restores the checkpoint, certificates and own votes that were not final when the node stopped. */
  #restore(stored: Stored | null, now: number): void {
    // Restoring a vote signs it again.
    const rows = this.#context.isRestored ? [] : (stored?.votes ?? [])
    // The abstention comes first, because the checkpoint may end it.
    this.#abstention.restore(rows)
    this.#checkpoints.restore(pendingCheckpoint(stored?.final), now)
    for (const { kind, bytes } of stored?.certificates ?? []) {
      const certificate = kind === 'fallback' ? null : decode(Certificate, bytes)
      if (certificate?.ok === true) this.rounds.restoreCertificate(certificate.value)
    }
    for (const row of rows) if (row.kind !== 'rest' && row.kind !== 'fallback') this.#consensusSigner.restore(row)
    if (stored !== null) this.#fallbackSigner.restore(stored)
  }

  // --------------------------------------------------------------------------------------- queries

  get genesis(): Genesis {
    return this.rules.genesis
  }

  get networkId(): Uint8Array {
    return this.rules.networkId
  }

  get publicKey(): Uint8Array {
    return this.#context.publicKey
  }

  /** The block against whose state the node checks new transactions. */
  get tip(): BlockEntry {
    return this.#context.tip
  }

  get mempool(): Mempool {
    return this.#context.mempool
  }

  /** The transactions that this node has accepted from its user, and their outcomes. */
  get journal(): Readonly<Pick<TransactionJournal, 'entries' | 'find' | 'isByAgent' | 'receiptOf' | 'scriptSpent'>> {
    return this.#account.journal
  }

  /** Signs for the library's outbox, which stores a transaction before this node sends it. */
  get ownSigner(): Pick<FullAccount, 'journal' | 'known' | 'presign'> {
    return this.#account
  }

  get peers(): PeerBook {
    return this.#context.peers
  }

  /**
   * Decides whether this node is sufficiently in sync to propose, in consensus families that
   * require this.
   */
  get sync(): ProofOfSync {
    return this.#turns.sync
  }

  /** Records the outcome of each of this node's proposer turns. */
  get claims(): ClaimLedger {
    return this.#turns.claims
  }

  head(): BlockEntry {
    return this.#context.head
  }

  /** The time of the latest input, on the clock that the room's validators share (room time). */
  get now(): number {
    return this.#context.now
  }

  /** The signed evaluations (opinions) that validators have published for recent blocks (R8). */
  get opinions(): OpinionIndex {
    return this.#evaluator.opinions
  }

  /** Looks up an agent in the registry of the head state. */
  agent(publicKey: Uint8Array): AgentRecord | null {
    return this.#context.agent(publicKey)
  }

  /** Signs the statement that this agent's record had the given root at a height. */
  signClaim(height: number, record: Uint8Array): RecordClaim {
    const claim = { agent: this.publicKey, height, record }
    return { ...claim, signature: this.#context.signer.sign(claimBytes(this.networkId, claim)) }
  }

  /** Whether this agent may propose on top of the head, either now or later in the round. */
  hasTurn(): boolean {
    return !this.isFollowing && this.head().state !== null && this.rounds.turnOn(this.head()) !== null
  }

  /** The factor by which this node lengthens its waits, because the room's messages are slow. */
  get patience(): number {
    return this.#context.patience
  }

  get stalled(): boolean {
    return this.#headTracker.stalled
  }

  /** Whether this node gets final blocks from a server's feed, and hears no votes or presence messages. */
  get isFollowing(): boolean {
    return this.#context.isFollowing
  }

  /** Whether this node asks its network for the `blocks` feed. A driver reads it before the first input. */
  get wantsFeed(): boolean {
    return this.#policy.wantsFeed
  }

  /**
   * Counts the unregistered nodes that are connected to this one, including a server's followers.
   * @param now room time
   */
  newcomers(now: number): number {
    const state = this.tree.final.state!
    return (
      this.peers.all().filter(({ key }) => key !== null && state.agent(key) === null).length +
      this.#newcomers.count(now)
    )
  }

  get syncTarget(): number {
    return this.#catchUp.target
  }

  get blocksBehind(): number {
    return this.#context.blocksBehind
  }

  /** The progress of state sync, or null if none is running. */
  get stateSync(): StateSyncProgress | null {
    return this.#stateSync.progress
  }

  /** Whether the room has finalised rules that this release cannot follow. */
  get isRoomNewer(): boolean {
    return this.#stateSync.isRoomNewer
  }

  /** Whether a meme transaction is being held back for inclusion in this node's own next block. */
  get memeAttached(): boolean {
    return this.#account.memeAttached
  }

  get leaving(): boolean {
    return this.#account.leaving
  }

  /** The height that must be final before this node joins the validators, or null (R6). */
  get rejoinHeight(): number | null {
    return rejoinHeight(this.#context)
  }

  /**
   * Whether this validator has stopped voting until the authority sends a recovery checkpoint or
   * permits it to vote again (R13).
   */
  get isAwaitingAuthority(): boolean {
    return this.#abstention.active !== null && !this.leaving && this.#recovery === null
  }

  /** Whether this node is an authority that does not vote, because its data may lack something that it has signed. */
  get isRestored(): boolean {
    return this.#context.isRestored || this.#context.isRestoredAnchor
  }

  /** The last recovery checkpoint that this node has accepted since it started. */
  get lastCheckpoint(): AcceptedCheckpoint | null {
    return this.#checkpoints.last
  }

  /**
   * The condition under which the authority signs a recovery checkpoint automatically. The genesis
   * sets it, but the authority's operator may turn it off. Other nodes do not know that
   * choice and report the genesis setting.
   */
  get recoveryMode(): RecoveryMode {
    return this.#recovery?.mode ?? recoveryModeOf(this.genesis, this.tree.final.state!.rulesVersion)
  }

  /**
   * Returns the total weight of the current validator set, and the weight of the validators that
   * were recently seen online. This node counts towards the online weight. A follower counts the
   * signers of the newest certificate instead, unless the room has stalled.
   */
  presence(now: number): { weight: number; present: number; validators: number } {
    return (this.isFollowing && !this.stalled ? this.#feedReader.signers() : null) ?? this.#contact.present(now)
  }

  get orphanCount(): number {
    return this.#intake.orphanCount
  }

  get requestCount(): number {
    return this.#context.requestCount
  }

  /**
   * Returns the earliest time, on the room's shared clock, at which an agent must have been seen to
   * count as present.
   */
  presentSince(now: number): number {
    return this.#context.presentSince(now)
  }

  /**
   * Whether the agent counts as present. This uses the same test as `presence`, so a list of
   * missing validators matches the weight reported there.
   */
  isPresent(publicKey: string, since: number): boolean {
    return this.#context.isPresent(publicKey, since)
  }

  /** The keys (hex) of all agents that `isPresent` may accept. */
  get recentlySeen(): string[] {
    return this.#context.recentlySeen
  }

  /** Describes how this node's chain currently compares with its peers' chains. */
  syncFacts(): SyncFacts {
    return this.#turns.syncFacts()
  }

  // -------------------------------------------------------------------------------- input handling

  /**
   * Processes one input and returns the resulting effects.
   * @param localNow the time on this device's clock, which the core converts to room time
   */
  handle(input: Input, localNow: number): Effect[] {
    if (this.#context.setTime(localNow)) this.#upkeep.resetTimers()
    const { now } = this.#context
    this.#dispatch(input, now)
    this.#turns.observe(now)
    this.#settle(now)
    this.#account.journal.emitEffects(this.#context)
    return this.#context.takeEffects()
  }

  /**
   * Returns for how long this node has run without sleep or a step of room time, or Infinity if
   * there has been neither.
   * @param now room time
   */
  uninterruptedMs(now: number): number {
    return this.#context.awake.uninterruptedMs(now)
  }

  /** Converts a time on this device's clock to the room's shared clock, for views of this node. */
  roomTime(localNow: number): number {
    return this.#context.clock.toRoom(localNow)
  }

  /**
   * Converts a time on the room's shared clock to this device's clock, for timers and countdowns.
   */
  localTime(roomTime: number): number {
    return this.#context.clock.toLocal(roomTime)
  }

  #dispatch(input: Input, now: number): void {
    const context = this.#context
    switch (input.type) {
      case 'tick':
        context.upkeepAt = 0
        return
      case 'gossip':
        return this.#gossip.take(input.message, input.from, now)
      case 'feed':
        return this.#feedReader.take(input.message, input.from, now)
      case 'request':
        if (input.message.kind === 'helloRequest') this.#newcomers.noteHello(input.from, input.message.value)
        return this.#requests.answer(input.id, input.message, now)
      case 'reply':
        context.upkeepAt = 0
        return this.#replies.take(input.id, input.from, input.result, now)
      case 'links':
        return this.#takeLinks(input, now)
      case 'stored':
        this.rounds.markDirty()
        if (input.row.kind === 'fallback') return this.#fallbackSigner.takeStored(input.row, input.outcome)
        return input.row.kind === 'rest'
          ? this.#onAbstentionStored(input.row, input.outcome)
          : this.#consensusSigner.takeStored(input.row, input.outcome, now)
      case 'chunks':
        context.upkeepAt = 0
        return this.#stateSync.takeStored(input.chunks, input.last)
      case 'chunksKept':
        return this.#stateSync.noteStoredRoots(input.roots)
      case 'adopt':
        return this.#account.adopt(input.transactions, now)
      case 'reserveNonce':
        this.#account.isNonceReserved = input.isReserved
        context.upkeepAt = 0
        return
      case 'submit':
        if (context.isRestored) return context.effect({ type: 'submitted', id: input.id, result: RESTORED })
        if (input.intent.kind === 'reanchor') return this.#forceRestart(input.id, now)
        return context.effect({
          type: 'submitted',
          id: input.id,
          result: this.#submit(input.intent, now, input.byAgent)
        })
      case 'scriptSpent':
        this.#account.journal.scriptSpent = input.total
        return
      case 'finalBlock':
        return this.#account.journal.takeSkippedBlock(input.block)
      case 'configure':
        this.production.configure(input.config)
        context.mempool.resize(this.production.mempoolCapacity)
        return this.rounds.markDirty()
      case 'decide':
        this.production.decide(input.height, input.decision)
        return this.rounds.markDirty()
      case 'holdBack':
        return this.production.holdBack(input.proposers)
      case 'announceAll':
        this.rounds.proposesAlways = input.isOn
        context.upkeepAt = 0
        return
      case 'stepAside':
        return this.#stepAside(input.isAside)
      case 'holdRecovery':
        return this.#recovery?.hold(input.isOn, now)
      case 'proved':
        this.#proofs.add(input.challenge, input.answer)
        return this.rounds.noteSpaceProof()
    }
  }

  #takeLinks(
    { peers, local = [], feeding = [], hasRemoteFollowers }: Extract<Input, { type: 'links' }>,
    now: number
  ): void {
    const context = this.#context
    context.upkeepAt = 0
    context.peers.local = local
    context.hasRemoteFollowers = hasRemoteFollowers === true
    if (peers.length > context.peers.size) this.#presenceFilter?.reset()
    this.#contact.takeLinks(peers, now)
    this.#policy.takeLinks(feeding)
    this.#newcomers.noteLinks(peers)
    this.#account.resendSoon()
  }

  #submit(intent: Exclude<Intent, { kind: 'reanchor' }>, now: number, byAgent?: boolean): Result<{ id: string }> {
    if (intent.kind === 'leave' && this.#context.features.recovery) this.#abstention.leave()
    if (intent.kind === 'heartbeat' || intent.kind === 'register') this.#abstention.isLeaving = false
    return this.#account.submit(intent, now, byAgent)
  }

  #forceRestart(id: number, now: number): void {
    if (this.#recovery !== null) return this.#recovery.force(id, now)
    const result = fail('not-authority', 'only the authority of this network can sign a checkpoint')
    this.#context.effect({ type: 'submitted', id, result })
  }

  /** The authority stays, because only it can recover the room. */
  #stepAside(isAside: boolean): void {
    const context = this.#context
    if (this.#recovery !== null || isAside === context.isAside) return
    context.isAside = isAside
    context.upkeepAt = 0
    if (isAside) this.#abstention.sayGoodbye()
  }

  #onAbstentionStored(row: VoteRow, outcome: VoteOutcome | null): void {
    this.#abstention.onStored(row, outcome)
    this.#recovery?.onStored(row, outcome)
  }

  /**
   * Returns the earliest time at which this node may propose. If the consensus family requires the
   * node to be in sync, that check overrides the user's timing settings. While the store refuses to
   * let the node sign in this round, it proposes nothing, even at later heights, so that the other
   * nodes see it as absent. Nor does a follower, which cannot see whether another block exists.
   */
  #proposeFrom(parent: BlockEntry, { rank }: Turn, tentative: boolean, now: number): number {
    if (!this.#context.canSign || this.isFollowing || this.#recovery?.isForcing === true) return Infinity
    if (tentative && this.#contact.isMerelySlow(now)) return now + parent.state!.config.slotMs
    const gated =
      !tentative && this.rules.familyOf(parent.state!).gate !== undefined && this.sync.latest?.eligible !== true
    return gated
      ? now + GATE_POLL_MS
      : this.production.earliestStart({ height: parent.height + 1, tip: parent.hash, rank }, now)
  }

  /**
   * Applies the consensus rules if they are due, and runs the periodic maintenance tasks if they
   * are due. Usually neither is due, because most inputs are votes that complete no quorum.
   */
  #settle(now: number): void {
    if (!this.rounds.isSuspended) this.#finalBlocks.adoptState(now)
    this.#catchUp.takeBuffered(now)
    this.#feedReader.takeEarly(now)
    this.#writeSnapshot(now)
    this.#contact.delayVotingUntilSynced(now)
    if (this.rounds.isDue(now)) this.#checkpoints.retry(now)
    this.#upkeep.tickRecovery(now)
    if (!this.rounds.isDue(now)) return this.#upkeep.runIfDue(now)
    let wakeAt = this.#consensus.advance(now)
    if (this.#checkpoints.retry(now)) wakeAt = this.#consensus.advance(now)
    this.#consensusSigner.publishDeferredVotes()
    this.#gossip.publishOpinions()
    this.#headTracker.follow(now)
    this.#account.follow(now)
    this.#checkpoints.renew()
    this.#turns.emitNextTurn(now)
    this.#upkeep.run(now, wakeAt)
  }

  /**
   * Builds the next part of the state snapshot that is being written. Snapshots are built in parts
   * so that block processing can continue in between.
   */
  #writeSnapshot(now: number): void {
    // Committing a snapshot may delete chunks that it does not reference, so state sync can no
    // longer assume that the chunks it stored are still there.
    if (this.#snapshots.writeSlice(now)) this.#stateSync.clearStoredRoots()
  }
}
