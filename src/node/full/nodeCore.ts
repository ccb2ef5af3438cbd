/**
 * The full node as a pure state machine: `handle(input, now)` returns effects.
 *
 * The core has no asynchronous code, clock, randomness, socket or database. The tab, the server and
 * the simulator all drive this same class, so simulator results apply to the code that users run.
 *
 * The block tree owns blocks and states, `RankedRounds` owns round and vote records, the mempool
 * owns pending transactions, and `PeerBook` owns what peers have reported. Every other concern
 * (checkpoints, block intake, catch-up, peer contact, finality, signing, own transactions, turns)
 * has its own component, and the components share a `NodeContext`. NodeCore passes each input to
 * the right component, then applies the consensus rules until none of them fires.
 */
import { equalBytes, cachedHex, toHex } from '../../core/encoding/bytes'
import type { BlockEntry, BlockTree } from '../../core/chain/blockTree'
import type { ChainRules } from '../../core/chain/execute'
import type { Mempool, MempoolLimits } from '../../core/chain/mempool'
import { decode } from '../../core/encoding/codec'
import { RankedRounds } from '../../core/consensus/rankedRounds'
import type { ConsensusAction, RankedRoundsOptions } from '../../core/consensus/rankedRounds'
import { recoveryModeOf } from '../../core/consensus/recoveryMode'
import type { RecoveryMode } from '../../core/consensus/recoveryMode'
import type { VoteOutcome, VoteRow } from '../../core/consensus/voteGuard'
import type { Signer } from '../../core/crypto/ed25519'
import { ECVRF } from '../../core/crypto/vrfScheme'
import type { Turn } from '../../core/families/family'
import { createFamilyResolver, familiesWithProofSource } from '../../core/families/registry'
import { ProofCache } from '../../core/families/spacetime/proofCache'
import { assert, fail, ok } from '../../core/result'
import type { Failure, Result } from '../../core/result'
import { Certificate } from '../../core/schema'
import type { AgentRecord, Genesis, Header, Opinion, Presence, Transaction, Vote } from '../../core/schema'
import { networkIdOf } from '../../core/crypto/signing'
import { isAuthority } from '../../core/transactions/rule'
import { TX_CHECKPOINT } from '../../core/transactions/dispatcher'
import { decodeOpinion } from '../../core/social/opinion'
import type { Personality } from '../../core/social/personalities'
import { PROTOCOL_MAJOR } from '../../core/encoding/wire'
import type { MessageOf } from '../../core/encoding/wire'
import { RecoveryCheckpoints } from '../chain/recoveryCheckpoints'
import { blocksForReply, chunksForReply, buildRoundsReply } from '../network/replies'
import { wholeBlock } from '../storage/storedBlock'
import { BlockIntake } from '../chain/blockIntake'
import type { OrphanLimits } from '../chain/blockIntake'
import { CatchUp, maxRangeLength } from '../sync/catchUp'
import type { ClaimLedger } from '../production/claimLedger'
import { PeerContact } from '../network/peerContact'
import { PresenceFilter } from '../network/presenceFilter'
import { ProposalAnnouncer } from '../network/proposalAnnouncer'
import { BlockEvaluator } from '../voting/blockEvaluator'
import { NodeContext } from '../base/nodeContext'
import { FallbackSigner } from '../voting/fallbackSigner'
import { Finality } from '../chain/finality'
import { HeadTracker } from '../chain/headTracker'
import { maintainMembership } from '../production/maintainMembership'
import { LightService } from '../lightServer/lightService'
import type { Effect, GossipName, Input, Intent, ReplyName, RequestName } from '../base/messages'
import type { OpinionIndex } from '../voting/opinionIndex'
import { OwnTransactions } from '../transactions/ownTransactions'
import type { PeerBook } from '../base/peerBook'
import type { PeerId, Stored } from '../ports'
import { Production } from '../production/production'
import { rejoinHeight } from '../transactions/rejoinHeight'
import { upgradeRules } from '../production/upgradeRules'
import { ConsensusSigner } from '../voting/consensusSigner'
import type { ProofOfSync, SyncFacts } from '../production/proofOfSync'
import { DamagedStoreError, restoreTree } from '../storage/restoreTree'
import { RecoveryCoordinator } from '../recovery/coordinator'
import type { RecoveryOptions } from '../recovery/coordinator'
import { OwnAbstention } from '../recovery/ownAbstention'
import { SnapshotManager } from '../storage/snapshotManager'
import { StateSync } from '../sync/stateSync'
import type { StateSyncProgress } from '../sync/stateSync'
import { ShareSubmitter } from '../production/shareSubmitter'
import { TurnTracker } from '../production/turnTracker'
import type { AgentIndex } from '../base/agentIndex'

/**
 * How often a node rechecks whether it is in sync when its turn to propose has come but it must be
 * in sync first.
 */
const GATE_POLL_MS = 250
/**
 * Maximum passes over the consensus rules for one input. Exceeding it indicates an infinite loop.
 */
const MAX_PASSES = 1000

/**
 * The effect that reports a peer's message as accepted. Most messages produce it, so it is
 * allocated once and reused.
 */
const ACCEPTED: Effect = { type: 'verdict', verdict: 'accept', code: 'ok' }

export interface NodeOptions extends RecoveryOptions {
  genesis: Genesis
  signer: Signer
  /** The name under which the node registers automatically, or null to skip registration. */
  name: string | null
  /**
   * Supplies the vote delay (R8) when the active consensus family ignores personalities. Only the
   * simulator sets it.
   */
  taste?: RankedRoundsOptions['taste']
  /**
   * The personality with which the node scores blocks (R8). The node publishes the scores as
   * opinions and delays its votes for blocks that it dislikes. It does neither if it has no
   * personality or if the consensus family ignores personalities.
   */
  personality?: Personality
  /**
   * An `archive` node (the default) retains all blocks. A `full` node retains blocks from its
   * oldest snapshot onwards.
   */
  role?: 'full' | 'archive'
  /** Whether the node starts as after an `announceAll` input. Only the simulator sets it. */
  announcesAll?: boolean
  /** Encoded state headers from the store, in ascending order, to serve to light nodes. */
  stateHeaders?: readonly Uint8Array[]
  /** The store's watermark: the height up to which it refuses every vote and proposal (R6). */
  closedUpTo?: number
  /**
   * Replaces the implementation of the consensus rules. Only the simulator sets this option and the
   * next three. It uses them to substitute deliberately flawed rules, a cheaper VRF, and caches
   * that all nodes in the process share.
   */
  rounds?: typeof RankedRounds
  coordinator?: typeof RecoveryCoordinator
  rules?: Partial<Pick<ChainRules, 'familyOf' | 'vrf' | 'executions' | 'transactions'>>
  agentIndex?: AgentIndex
  /**
   * Overrides the production limits on the mempool and on blocks with unknown parents. The
   * simulator would rarely reach those limits.
   */
  limits?: { mempool?: MempoolLimits; orphans?: OrphanLimits }
}

export class NodeCore {
  readonly rules: ChainRules
  readonly tree: BlockTree
  readonly rounds: RankedRounds
  /** Proofs of space found in this agent's on-disk plots. */
  readonly #proofs = new ProofCache()
  readonly #context: NodeContext
  readonly #name: string | null
  readonly #renewsRules: boolean
  readonly #evaluator: BlockEvaluator
  readonly #checkpoints: RecoveryCheckpoints
  readonly #intake: BlockIntake
  readonly #catchUp: CatchUp
  readonly #contact: PeerContact
  /** Null unless this node is the room's authority. */
  readonly #presenceFilter: PresenceFilter | null
  readonly #finality: Finality
  readonly #headWatch: HeadTracker
  /** Serves light nodes. */
  readonly light: LightService
  readonly #ownTransactions: OwnTransactions
  readonly #space: ShareSubmitter
  readonly #announcer: ProposalAnnouncer
  readonly #consensusSigner: ConsensusSigner
  readonly #fallbackSigner: FallbackSigner
  readonly #abstention: OwnAbstention
  /**
   * Coordinates recovery after validators leave. It is null unless this node is the room's
   * authority.
   */
  readonly #recovery: RecoveryCoordinator | null
  /**
   * When the recovery logic must next run: `OwnAbstention` on any validator, and
   * `RecoveryCoordinator` on the authority.
   */
  #recoveryAt = 0
  #wakeAt = Infinity
  readonly #snapshots: SnapshotManager
  readonly #stateSync: StateSync
  readonly #turns: TurnTracker
  /** Decides when this node proposes and what its blocks contain. */
  readonly production: Production

  /**
   * Creates a node from its stored chain.
   * @param stored the contents of the store, or null on the first start
   * @returns the node, or `damaged-store` if the stored chain is inconsistent, in which case the
   *   caller should erase the chain and start again
   */
  static open(options: NodeOptions, stored: Stored | null, now: number): Result<NodeCore> {
    try {
      return ok(new NodeCore(options, stored, now))
    } catch (error) {
      if (error instanceof DamagedStoreError) return fail('damaged-store', error.message)
      throw error
    }
  }

  private constructor(options: NodeOptions, stored: Stored | null, now: number) {
    const { genesis, signer } = options
    this.#name = options.name
    this.#renewsRules = options.renewsRules === true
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
    this.rounds = new Rounds(this.tree, { self: signer.publicKey, proposeFrom, taste, finalElsewhere }, now)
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
    this.#context = context
    this.production = new Production(options.personality ?? null)
    this.#turns = new TurnTracker(context, this.production)
    this.#checkpoints = new RecoveryCheckpoints(context)
    this.#contact = new PeerContact(context, now)
    this.#headWatch = new HeadTracker(context, this.#contact)
    this.light = new LightService(context, options.stateHeaders ?? [])
    this.#ownTransactions = new OwnTransactions(context)
    this.#space = new ShareSubmitter(context, this.#ownTransactions, this.#proofs)
    this.#intake = new BlockIntake(context, this.#checkpoints, options.limits?.orphans)
    this.#stateSync = new StateSync(context, options.role === 'archive')
    this.#catchUp = new CatchUp(context, this.#contact, this.#intake, this.#checkpoints, this.#stateSync)
    this.#finality = new Finality(context, this.#checkpoints, stored)
    this.#announcer = new ProposalAnnouncer(context, options.announcesAll === true)
    this.#consensusSigner = new ConsensusSigner(
      context,
      this.#checkpoints,
      this.#intake,
      this.#finality,
      this.#turns,
      this.production,
      this.#announcer
    )
    this.#fallbackSigner = new FallbackSigner(context, this.#finality)
    const rows = stored?.votes ?? []
    const Coordinator = options.coordinator ?? RecoveryCoordinator
    this.#abstention = new OwnAbstention(context)
    this.#recovery = isAuthority(genesis, signer.publicKey)
      ? new Coordinator(context, this.#checkpoints, this.#abstention, options, rows)
      : null
    this.#presenceFilter = this.#recovery === null ? null : new PresenceFilter(context)
    this.#snapshots = new SnapshotManager(context, options.role === 'full', stored)
    this.#evaluator = new BlockEvaluator({
      tree: this.tree,
      mempool: context.mempool,
      networkId: this.networkId,
      signer,
      stalled: () => this.stalled,
      personality: () => this.production.personality
    })
    this.#checkpoints.restore(stored?.final.anchor, now)
    for (const { kind, bytes } of stored?.certificates ?? []) {
      const certificate = kind === 'fallback' ? null : decode(Certificate, bytes)
      if (certificate?.ok === true) this.rounds.restoreCertificate(certificate.value)
    }
    for (const row of rows) if (row.kind !== 'rest' && row.kind !== 'fallback') this.#consensusSigner.restore(row)
    if (stored !== null) this.#fallbackSigner.restore(stored)
    this.#abstention.restore(rows)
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

  get mempool(): Mempool {
    return this.#context.mempool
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

  /** Whether this agent may propose on top of the head, either now or later in the round. */
  hasTurn(): boolean {
    return this.head().state !== null && this.rounds.turnOn(this.head()) !== null
  }

  get stalled(): boolean {
    return this.#headWatch.stalled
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

  /** Whether a meme transaction is being held back for inclusion in this node's own next block. */
  get memeAttached(): boolean {
    return this.#ownTransactions.memeAttached
  }

  get leaving(): boolean {
    return this.#ownTransactions.leaving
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

  /**
   * The condition under which the authority signs a recovery checkpoint automatically. The genesis
   * sets it, but the authority's operator may choose a stricter one. Other nodes do not know that
   * choice and report the genesis setting.
   */
  get recoveryMode(): RecoveryMode {
    return this.#recovery?.mode ?? recoveryModeOf(this.genesis, this.tree.final.state!.rulesVersion)
  }

  /**
   * Returns the total weight of the current validator set, and the weight of the validators that
   * were recently seen online. This node counts towards the online weight.
   */
  presence(now: number): { weight: number; present: number; validators: number } {
    return this.#contact.present(now)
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
    if (this.#context.setTime(localNow)) this.#resetTimers()
    const { now } = this.#context
    this.#dispatch(input, now)
    this.#turns.observe(now)
    this.#settle(now)
    return this.#context.takeEffects()
  }

  #resetTimers(): void {
    this.#contact.resetTimers(this.now)
    this.#catchUp.resetTimers()
    this.#ownTransactions.resubmitSoon()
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
        return this.#emitVerdict(this.#takeGossip(input.message, input.from, now))
      case 'request':
        return this.#answerRequest(input.id, input.message, now)
      case 'reply':
        context.upkeepAt = 0
        return this.#takeReply(input.id, input.from, input.result, now)
      case 'links':
        context.upkeepAt = 0
        context.peers.local = input.local ?? []
        if (input.peers.length > context.peers.size) this.#presenceFilter?.reset()
        this.#contact.takeLinks(input.peers, now)
        return this.#ownTransactions.resubmitSoon()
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
      case 'submit':
        return context.effect({ type: 'submitted', id: input.id, result: this.#submit(input.intent, now) })
      case 'configure':
        this.production.configure(input.config)
        context.mempool.resize(this.production.mempoolCapacity)
        return this.rounds.markDirty()
      case 'decide':
        this.production.decide(input.height, input.decision)
        return this.rounds.markDirty()
      case 'announceAll':
        this.#announcer.announcesAll = input.isOn
        context.upkeepAt = 0
        return
      case 'proved':
        this.#proofs.add(input.challenge, input.answer)
        return this.rounds.noteSpaceProof()
    }
  }

  #submit(intent: Intent, now: number): Result<{ id: string }> {
    if (intent.kind === 'leave' && this.#context.hasRecoveryRules) this.#abstention.leave()
    if (intent.kind === 'heartbeat' || intent.kind === 'register') this.#abstention.isLeaving = false
    return intent.kind === 'reanchor' ? this.#checkpoints.submit(now) : this.#ownTransactions.submit(intent, now)
  }

  #onAbstentionStored(row: VoteRow, outcome: VoteOutcome | null): void {
    this.#abstention.onStored(row, outcome)
    this.#recovery?.onStored(row, outcome)
  }

  /**
   * Returns the earliest time at which this node may propose. If the consensus family requires the
   * node to be in sync, that check overrides the user's timing settings. While the store refuses to
   * let the node sign in this round, it proposes nothing, even at later heights, so that the other
   * nodes see it as absent.
   */
  #proposeFrom(parent: BlockEntry, { rank }: Turn, tentative: boolean, now: number): number {
    if (!this.#context.canSign) return Infinity
    const gated =
      !tentative && this.rules.familyOf(parent.state!).gate !== undefined && this.sync.latest?.eligible !== true
    return gated
      ? now + GATE_POLL_MS
      : this.production.earliestStart({ height: parent.height + 1, tip: parent.hash, rank }, now)
  }

  #emitVerdict(failure: Failure | null): void {
    if (failure === null || failure.code === 'orphan') this.#context.effect(ACCEPTED)
    else this.#context.effect({ type: 'verdict', verdict: 'ignore', code: failure.code })
  }

  // ---------------------------------------------------------------------------------------- gossip

  #takeGossip(message: MessageOf<GossipName>, from: PeerId, now: number): Failure | null {
    switch (message.kind) {
      case 'announce':
        return this.#intake.takeAnnounce(message.value, from, now)
      case 'vote':
        return this.#takeGossipedVote(message.value, now)
      case 'transaction':
        return this.#takeTransaction(message.value, now)
      case 'certificate':
        return this.rounds.addCertificate(message.value)
      case 'presence':
        return this.#takePresence(message.value, now)
      case 'opinion':
        return this.#takeOpinion(message.value)
      case 'fallback':
        return this.rounds.addFallbackStatus(message.value)
      case 'rest':
        this.#abstention.receive(message.value)
        this.#recovery?.receive(message.value)
        return null
    }
  }

  #takeTransaction(transaction: Transaction, now: number): Failure | null {
    return transaction.kind === TX_CHECKPOINT
      ? this.#checkpoints.take(transaction, now)
      : this.#ownTransactions.addToMempool(transaction)
  }

  /**
   * Processes a vote received by gossip, which also shows that the voter is online. A repeated vote
   * or one in a peer's reply does not show this, because its voter may have left long ago.
   */
  #takeGossipedVote(vote: Vote, now: number): Failure | null {
    const failure = this.rounds.addVote(vote, now)
    if (failure === null) this.#context.lastSeen.set(cachedHex(vote.voter), now)
    return failure
  }

  #takeOpinion(opinion: Opinion): Failure | null {
    const failure = this.#evaluator.take(opinion)
    if (failure === null)
      this.#context.event({
        kind: 'opinion',
        height: opinion.height,
        hash: toHex(opinion.hash),
        judge: opinion.agent,
        opinion: decodeOpinion(opinion)
      })
    return failure
  }

  /**
   * Publishes this node's new evaluations of blocks (opinions). They are informational, and no
   * consensus rule waits for them.
   */
  #publishOpinions(): void {
    for (const opinion of this.#evaluator.takeUnpublished())
      if (this.#takeOpinion(opinion) === null) this.#context.publish('presence', 'opinion', opinion)
  }

  #takePresence(presence: Presence, now: number): Failure | null {
    if (this.agent(presence.sender) === null) return fail('unknown-sender')
    const { clock, lastSeen } = this.#context
    const sender = cachedHex(presence.sender)
    if (lastSeen.get(sender) < this.presentSince(now)) this.#contact.noteReturn(sender)
    lastSeen.set(sender, now)
    if (this.#context.hasRecoveryRules) clock.addSample(sender, presence, clock.toLocal(now))
    this.#adjustClock(now)
    this.peers.notePresence(presence, this.tree.final.height)
    if (presence.finalHeight > this.tree.final.height + 1) this.#context.upkeepAt = 0
    return this.#presenceFilter?.passes(sender, now) === false ? fail('recently-forwarded') : null
  }

  /**
   * Aligns this node's estimate of the room's shared clock with the clocks of the online
   * validators. The change applies from the next input.
   */
  #adjustClock(now: number): void {
    const { clock, hasRecoveryRules, publicKey } = this.#context
    const set = this.rounds.setAt(this.rounds.round)
    if (set !== null && hasRecoveryRules)
      clock.update(clock.toLocal(now), cachedHex(publicKey), set, this.tree.final.height)
  }

  // -------------------------------------------------------------------------- requests and replies

  #answerRequest(id: number, message: MessageOf<RequestName>, now: number): void {
    const reply = <N extends ReplyName>(name: N, value: MessageOf<N>['value']): void => {
      this.#context.effect({ type: 'reply', id, message: { kind: name, value } as MessageOf<N> })
    }
    switch (message.kind) {
      case 'helloRequest':
        return reply('helloReply', this.#contact.hello())
      case 'bodiesRequest': {
        const found = message.value.hashes.map(hash => this.tree.get(toHex(hash)))
        return reply('bodiesReply', { blocks: blocksForReply(found) })
      }
      case 'rangeRequest':
        return this.#context.effect({
          type: 'serveRange',
          id,
          from: message.value.from,
          count: Math.min(message.value.count, maxRangeLength(this.genesis))
        })
      case 'roundsRequest':
        return reply(
          'roundsReply',
          buildRoundsReply(this.tree, this.rounds, message.value.from, Math.max(this.rounds.round, this.tree.top + 1))
        )
      case 'genesisRequest':
        return reply('genesisReply', {
          genesis: equalBytes(message.value.networkId, this.networkId) ? [this.genesis] : []
        })
      case 'submitRequest': {
        let accepted = 0
        for (const transaction of message.value.transactions) {
          if (this.#takeTransaction(transaction, now) !== null) continue
          accepted++
          this.#context.publish('tx', 'transaction', transaction)
        }
        return reply('submitReply', { accepted })
      }
      case 'stateHeaderRequest':
        return reply('stateHeaderReply', { headers: this.light.stateHeader(message.value) })
      case 'manifestRequest': {
        const newest = this.#snapshots.newest(message.value.above)
        const empty = { headers: [], blocks: [], manifest: new Uint8Array(0) }
        return reply(
          'manifestReply',
          newest === null
            ? empty
            : { headers: [newest.header], blocks: [wholeBlock(newest.entry)], manifest: newest.manifest }
        )
      }
      case 'chunksRequest':
        return reply('chunksReply', {
          chunks: chunksForReply(message.value.roots, root => this.#snapshots.chunk(root))
        })
      case 'proofRequest':
        return this.#context.effect({ type: 'serveProof', id, subject: message.value.subject })
      case 'witnessRequest':
      case 'packedWitnessRequest':
        return this.#context.effect({
          type: 'serveWitness',
          id,
          asked: message.value,
          packed: message.kind === 'packedWitnessRequest'
        })
    }
  }

  #takeReply(id: number, from: PeerId, result: Result<MessageOf<ReplyName>>, now: number): void {
    const pending = this.#context.takeRequest(id)
    if (pending === undefined) return
    if (!result.ok) {
      this.peers.noteFailure(pending.to)
      this.#stateSync.failed(id, pending.to, now)
      if (result.code === 'bad-reply') this.#context.penalise(from, result.detail)
      return
    }
    this.peers.noteSuccess(pending.to)
    const { kind, value } = result.value
    switch (kind) {
      case 'helloReply':
        if (value.protocolMajor === PROTOCOL_MAJOR && equalBytes(value.networkId, this.networkId))
          this.peers.noteHello(from, value, this.tree.final.height)
        return
      case 'bodiesReply':
        return this.#intake.takeBlocks(value.blocks, from, now)
      case 'roundsReply':
        for (const certificate of value.certificates) this.rounds.addCertificate(certificate)
        for (const announce of value.announces) this.#intake.takeAnnounce(announce, from, now)
        for (const vote of value.votes) this.rounds.addVote(vote, now)
        return
      case 'rangeReply':
        return this.#catchUp.takeRange(value, pending.from, from, now)
      case 'stateHeaderReply':
      case 'manifestReply':
      case 'chunksReply':
        return this.#stateSync.take(id, from, result.value, now)
      default:
        return
    }
  }

  // ------------------------------------------------------------------------------ rules and upkeep

  /**
   * Applies the consensus rules if they are due, and runs the periodic maintenance tasks if they
   * are due. Usually neither is due, because most inputs are votes that complete no quorum.
   */
  #settle(now: number): void {
    this.#adoptState(now)
    this.#catchUp.takeBuffered(now)
    this.#writeSnapshot(now)
    this.#contact.delayVotingUntilSynced(now)
    if (this.rounds.isDue(now)) this.#checkpoints.retry(now)
    this.#recoveryAt = Math.min(this.#abstention.tick(now), this.#recovery?.tick(now) ?? Infinity)
    if (!this.rounds.isDue(now)) {
      if (now >= this.#context.upkeepAt) this.#runUpkeep(now, this.rounds.advance(now).wakeAt)
      else if (this.#recoveryAt < this.#wakeAt) this.#wake(this.#recoveryAt)
      return
    }
    let wakeAt = this.#advance(now)
    if (this.#checkpoints.retry(now)) wakeAt = this.#advance(now)
    this.#consensusSigner.publishDeferredVotes()
    this.#publishOpinions()
    this.#headWatch.follow(now)
    this.#checkpoints.renew()
    this.#turns.emitNextTurn(now)
    this.#runUpkeep(now, wakeAt)
  }

  /**
   * Performs consensus actions until none remain.
   * @returns when the rules next need to run
   */
  #advance(now: number): number {
    let advanced = this.rounds.advance(now)
    for (let pass = 0; advanced.actions.length > 0; pass++) {
      assert(pass < MAX_PASSES, 'the consensus rules must settle within MAX_PASSES passes')
      for (const action of advanced.actions) this.#perform(action, now)
      advanced = this.rounds.advance(now)
    }
    return advanced.wakeAt
  }

  #perform(action: ConsensusAction, now: number): void {
    switch (action.do) {
      case 'propose':
        // Where opinions count, a meme waits for the agent's own turn. A stand-in block is usually
        // ignored, and would spend the meme before any validator had weighed it.
        if (action.turn.rank === 0 || this.rounds.family.tasteSlots === 0) this.#ownTransactions.releaseAttached()
        return this.#consensusSigner.propose(action.parent, action.turn, now)
      case 'store':
        return action.row.kind === 'fallback'
          ? this.#fallbackSigner.store(action.row, action.entry)
          : this.#consensusSigner.vote(action.row, action.entry)
      case 'fallbackStatus':
        return this.#fallbackSigner.publish(action.height)
      case 'notarised': {
        const { height, hash, header } = action.entry
        this.production.notarised(height, hash, now)
        return this.#context.event({ kind: 'notarised', height, hash, rank: header.rank, proposer: header.proposer })
      }
      case 'evidence':
        this.#evaluator.noteEquivocation(action.first.header.proposer)
        return this.#ownTransactions.reportBlocks(action.first, action.second)
      case 'voteEvidence':
        this.#evaluator.noteEquivocation(action.first.voter)
        return this.#ownTransactions.reportVotes(action.first, action.second)
      case 'restEnded':
        return this.#abstention.recordEnd(action.abstention)
      case 'leaked':
        return this.#context.event({ kind: 'leaked', height: action.height, validators: action.set.weights.size })
      case 'finalised':
        return this.#onFinalised(action, now)
    }
  }

  #onFinalised({ finals, stale, certificate }: Extract<ConsensusAction, { do: 'finalised' }>, now: number): void {
    const { height } = this.tree.final
    if (this.#context.clock.followsChain) this.#context.followChain()
    const headers = this.light.note(finals, certificate)
    this.#snapshots.noteFinalised(finals, certificate)
    this.#finality.emitEvents(finals)
    this.#turns.settle(finals, now)
    for (const entry of stale)
      for (const transaction of entry.transactions ?? []) this.#takeTransaction(transaction, now)
    this.#ownTransactions.prune(this.tree.final, stale)
    this.#evaluator.forget(height)
    this.#finality.commit(finals, stale, certificate, headers)
    this.#intake.forgetUpTo(height)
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

  /**
   * Switches to the state downloaded by state sync, as if this node had replayed every block up to
   * it. Newer blocks then arrive through normal catch-up.
   */
  #adoptState(now: number): void {
    const fetched = this.#stateSync.takeOutcome()
    if (fetched === null) return
    const { entry, outcome, storedRoots: storedChunkRoots } = fetched
    const { certificate } = outcome.header
    const dropped = this.tree.reroot(entry)
    this.rounds.reroot(certificate.height === entry.height ? certificate : null, now)
    this.#context.head = this.tree.final
    this.#context.upkeepAt = 0
    this.#checkpoints.forget()
    this.light.headers.adopt(entry, outcome.steps)
    this.#intake.forgetUpTo(entry.height)
    this.#evaluator.forget(entry.height)
    for (const { transactions } of dropped)
      for (const transaction of transactions ?? []) this.#takeTransaction(transaction, now)
    // Pass no orphaned blocks, because the dropped blocks did not lose to another branch. Those
    // above the downloaded state will be fetched again.
    this.#ownTransactions.prune(this.tree.final, [])
    this.#snapshots.adopt(entry, outcome, storedChunkRoots, this.#finality.dropAll(dropped), now)
  }

  /**
   * Runs the tasks that repeat until they succeed: maintaining membership, fetching bodies and
   * missing heights, querying peers about late rounds, resubmitting own transactions, and announcing
   * presence and held proposals.
   */
  #runUpkeep(now: number, rulesAt: number): void {
    if (this.#name !== null) maintainMembership(this.#context, this.#ownTransactions, this.#name, now)
    this.#space.follow(now)
    if (this.#renewsRules) upgradeRules(this.#context, this.#ownTransactions, now)
    this.#catchUp.fetchBodies(now)
    const syncAt = this.#stateSync.tick(now)
    const hasNext = !this.#stateSync.active && this.#catchUp.synchronise()
    this.#context.upkeepAt = Math.min(
      syncAt,
      this.#announcer.announceDue(now),
      this.#contact.retryHellos(now),
      this.#contact.pollRounds(now),
      this.#ownTransactions.resubmit(now, this.#checkpoints.published),
      this.#contact.publishPresence(now)
    )
    const writeAt = this.#snapshots.busy || hasNext ? now : Infinity
    this.#wake(Math.min(rulesAt, this.#context.upkeepAt, this.sync.wakeAt, writeAt, this.#recoveryAt))
  }

  #wake(at: number): void {
    this.#wakeAt = at
    this.#context.effect({ type: 'wake', at: this.#context.clock.toLocal(at) })
  }
}
