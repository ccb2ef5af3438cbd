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
import { equalBytes, hexOf, toHex } from '../core/bytes'
import type { BlockEntry, BlockTree } from '../core/chain/blockTree'
import type { ChainRules } from '../core/chain/execute'
import type { Mempool, MempoolLimits } from '../core/chain/mempool'
import { decode } from '../core/codec'
import { RankedRounds } from '../core/consensus/rankedRounds'
import type { ConsensusAction, RankedRoundsOptions } from '../core/consensus/rankedRounds'
import { recoveryModeOf } from '../core/consensus/recoveryMode'
import type { RecoveryMode } from '../core/consensus/recoveryMode'
import type { VoteOutcome, VoteRow } from '../core/consensus/voteGuard'
import type { Signer } from '../core/crypto/ed25519'
import { ECVRF } from '../core/crypto/vrfScheme'
import type { Turn } from '../core/families/family'
import { familiesOf, familiesWith } from '../core/families/registry'
import { ProofBook } from '../core/families/spacetime/proofBook'
import { assert, fail, ok } from '../core/result'
import type { Failure, Result } from '../core/result'
import { Certificate } from '../core/schema'
import type { AgentRecord, Genesis, Header, Opinion, Presence, Transaction, Vote } from '../core/schema'
import { networkIdOf } from '../core/signing'
import { isAuthority } from '../core/state/rule'
import { TX_REANCHOR } from '../core/state/transactions'
import { statedIn } from '../core/taste/opinion'
import type { Personality } from '../core/taste/personalities'
import { PROTOCOL_MAJOR } from '../core/wire'
import type { MessageOf } from '../core/wire'
import { Anchors } from './blocks/anchors'
import { bodies, chunks, unfinalised, wholeBlock } from './peers/answers'
import { BlockIntake } from './blocks/blockIntake'
import type { OrphanLimits } from './blocks/blockIntake'
import { CatchUp, longestRange } from './peers/catchUp'
import type { ClaimLedger } from './turns/claimLedger'
import { Contact } from './peers/contact'
import { Critic } from './blocks/critic'
import { Desk } from './desk'
import { Finality } from './blocks/finality'
import { HeadWatch } from './peers/headWatch'
import { keepMembership } from './turns/keepMembership'
import { LightService } from './light/lightService'
import type { Effect, GossipName, Input, Intent, ReplyName, RequestName } from './messages'
import type { OpinionBook } from './blocks/opinionBook'
import { OwnTransactions } from './wishes/ownTransactions'
import type { PeerBook } from './peers/peerBook'
import type { PeerId, Stored } from './ports'
import { Production } from './turns/production'
import { renewRules } from './turns/renewRules'
import { OwnPromises } from './blocks/promises'
import type { ProofOfSync, SyncFacts } from './turns/proofOfSync'
import { DamagedStore, restoreTree } from './disk/restore'
import { RecoveryCoordinator } from './recovery/coordinator'
import type { RecoveryOptions } from './recovery/coordinator'
import { OwnAbstention } from './recovery/ownAbstention'
import { Snapshots } from './disk/snapshots'
import { StateSync } from './peers/stateSync'
import type { StateSyncProgress } from './peers/stateSync'
import { SpaceShow } from './turns/showSpace'
import { Turns } from './turns/turns'
import type { Roll } from './peers/roll'

/** How often a node that has a turn, but no proof of sync yet, checks whether it may propose. */
const GATE_TICK_MS = 250
/**
 * Maximum passes over the consensus rules for one input. Exceeding it indicates an infinite loop.
 */
const MAX_PASSES = 1000

/** The verdict on most messages, allocated once and reused. */
const ACCEPTED: Effect = { type: 'verdict', verdict: 'accept', code: 'ok' }

export interface NodeOptions extends RecoveryOptions {
  genesis: Genesis
  signer: Signer
  /** The name under which the node registers automatically, or null to skip registration. */
  name: string | null
  /** Simulator only. Supplies the vote delay (R8) when the active family ignores personalities. */
  taste?: RankedRoundsOptions['taste']
  /**
   * In families that use personalities (R8), makes the node evaluate blocks, publish its opinions
   * and delay its votes. Without a personality it does none of these.
   */
  personality?: Personality
  /**
   * An `archive` node (the default) retains all blocks. A `full` node retains blocks from its
   * oldest snapshot onwards.
   */
  role?: 'full' | 'archive'
  /** Encoded state headers from the store, in ascending order, to serve to light nodes. */
  stateHeaders?: readonly Uint8Array[]
  /**
   * Simulator overrides: replacement rules, a cheaper VRF, and caches shared by all nodes in the
   * process.
   */
  rounds?: typeof RankedRounds
  coordinator?: typeof RecoveryCoordinator
  rules?: Partial<Pick<ChainRules, 'familyOf' | 'vrf' | 'executions' | 'transactions'>>
  roll?: Roll
  /** Overrides the production limits, which the simulator would rarely reach. */
  limits?: { mempool?: MempoolLimits; orphans?: OrphanLimits }
}

export class NodeCore {
  readonly rules: ChainRules
  readonly tree: BlockTree
  readonly rounds: RankedRounds
  /** Proofs of space found in this agent's on-disk plots. */
  readonly #proofs = new ProofBook()
  readonly #desk: Desk
  readonly #name: string | null
  readonly #renewsRules: boolean
  readonly #critic: Critic
  readonly #anchors: Anchors
  readonly #intake: BlockIntake
  readonly #catchUp: CatchUp
  readonly #contact: Contact
  readonly #finality: Finality
  readonly #headWatch: HeadWatch
  /** Serves light nodes. */
  readonly light: LightService
  readonly #own: OwnTransactions
  readonly #space: SpaceShow
  readonly #promises: OwnPromises
  readonly #abstention: OwnAbstention
  /** Null unless this node is the room's authority. */
  readonly #recovery: RecoveryCoordinator | null
  /** When the abstention or the recovery coordinator needs its next tick. */
  #recoveryAt = 0
  #wakeAt = Infinity
  readonly #snapshots: Snapshots
  readonly #stateSync: StateSync
  readonly #turns: Turns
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
      if (error instanceof DamagedStore) return fail('damaged-store', error.message)
      throw error
    }
  }

  private constructor(options: NodeOptions, stored: Stored | null, now: number) {
    const { genesis, signer } = options
    this.#name = options.name
    this.#renewsRules = options.renewsRules === true
    this.rules = { genesis, networkId: networkIdOf(genesis), familyOf: familiesOf(genesis, familiesWith(this.#proofs.source)), vrf: ECVRF, ...options.rules }
    this.tree = restoreTree(this.rules, stored)
    const Rounds = options.rounds ?? RankedRounds
    const proposeFrom: RankedRoundsOptions['proposeFrom'] = (parent, turn, tentative, now) => this.#proposeFrom(parent, turn, tentative, now)
    const taste = (header: Header): number => this.#critic.slotsFor(header) ?? options.taste?.(header) ?? 0
    const finalElsewhere = (height: number): boolean => desk.peers.furthest(height) > 0
    this.rounds = new Rounds(this.tree, { self: signer.publicKey, proposeFrom, taste, finalElsewhere }, now)
    const desk = new Desk(this.rules, signer, this.tree, this.rounds, now, options.limits?.mempool, options.roll)
    this.#desk = desk
    this.production = new Production(options.personality ?? null)
    this.#turns = new Turns(desk, this.production)
    this.#anchors = new Anchors(desk)
    this.#contact = new Contact(desk, now)
    this.#headWatch = new HeadWatch(desk, this.#contact)
    this.light = new LightService(desk, options.stateHeaders ?? [])
    this.#own = new OwnTransactions(desk)
    this.#space = new SpaceShow(desk, this.#own, this.#proofs)
    this.#intake = new BlockIntake(desk, this.#anchors, options.limits?.orphans)
    this.#stateSync = new StateSync(desk, options.role === 'archive')
    this.#catchUp = new CatchUp(desk, this.#contact, this.#intake, this.#anchors, this.#stateSync)
    this.#finality = new Finality(desk, this.#anchors, stored)
    this.#promises = new OwnPromises(desk, this.#anchors, this.#intake, this.#finality, this.#turns, this.production)
    const rows = stored?.votes ?? []
    const Coordinator = options.coordinator ?? RecoveryCoordinator
    this.#abstention = new OwnAbstention(desk)
    this.#recovery = isAuthority(genesis, signer.publicKey) ? new Coordinator(desk, this.#anchors, this.#abstention, options, rows) : null
    this.#snapshots = new Snapshots(desk, options.role === 'full', stored)
    this.#critic = new Critic({
      tree: this.tree,
      mempool: desk.mempool,
      networkId: this.networkId,
      signer,
      stalled: () => this.stalled,
      personality: () => this.production.personality
    })
    this.#anchors.restore(stored?.final.anchor, now)
    for (const { bytes } of stored?.certificates ?? []) {
      const certificate = decode(Certificate, bytes)
      if (certificate.ok) this.rounds.restoreCertificate(certificate.value)
    }
    for (const row of rows) if (row.kind !== 'rest') this.#promises.restore(row)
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
    return this.#desk.publicKey
  }

  get mempool(): Mempool {
    return this.#desk.mempool
  }

  get peers(): PeerBook {
    return this.#desk.peers
  }

  /** Decides whether this node may use its turns, in families that require proof of sync. */
  get sync(): ProofOfSync {
    return this.#turns.sync
  }

  /** Records the outcome of each of this node's turns. */
  get claims(): ClaimLedger {
    return this.#turns.claims
  }

  head(): BlockEntry {
    return this.#desk.head
  }

  /** The time of the latest input, in room time. */
  get now(): number {
    return this.#desk.now
  }

  /** Validators' opinions of recent blocks (R8). */
  get opinions(): OpinionBook {
    return this.#critic.opinions
  }

  /** Looks up an agent in the registry of the head state. */
  agent(publicKey: Uint8Array): AgentRecord | null {
    return this.#desk.agent(publicKey)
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

  /** The progress of state sync, or null if none is running. */
  get stateSync(): StateSyncProgress | null {
    return this.#stateSync.progress
  }

  /** Whether a meme is waiting for this node's own next block. */
  get memeAttached(): boolean {
    return this.#own.memeAttached
  }

  get leaving(): boolean {
    return this.#own.leaving
  }

  /**
   * Whether this validator is abstaining until the authority sends a checkpoint or a release (R13).
   */
  get isCalled(): boolean {
    return this.#abstention.active !== null && !this.leaving && this.#recovery === null
  }

  /**
   * The recovery mode. Other nodes know only the mode that the genesis allows; the authority may
   * use a stricter one.
   */
  get recoveryMode(): RecoveryMode {
    return this.#recovery?.mode ?? recoveryModeOf(this.genesis, this.tree.final.state!.rulesVersion)
  }

  /**
   * Returns the total weight of the current validator set and how much of it has been seen
   * recently, including this node.
   */
  presence(now: number): { weight: number; present: number; validators: number } {
    return this.#contact.present(now)
  }

  get orphanCount(): number {
    return this.#intake.orphanCount
  }

  get requestCount(): number {
    return this.#desk.requestCount
  }

  /**
   * Returns the presence cutoff in room time. An agent seen at or after this time counts as
   * present.
   */
  presentSince(now: number): number {
    return this.#desk.presentSince(now)
  }

  /**
   * Uses the same test as `presence`, so a list of missing validators matches the weight reported
   * there.
   */
  isPresent(publicKey: string, since: number): boolean {
    return this.#desk.isPresent(publicKey, since)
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
  handle(input: Input, ownNow: number): Effect[] {
    const now = this.#roomNow(ownNow)
    this.#desk.now = now
    this.#desk.ownNow = ownNow
    this.#take(input, now)
    this.#turns.observe(now)
    this.#settle(now)
    return this.#desk.takeEffects()
  }

  #roomNow(ownNow: number): number {
    const { clock, ownNow: before } = this.#desk
    if (clock.followsChain) clock.pass(ownNow - before, this.tree.final.state!.config.slotMs)
    if (clock.toRoom(ownNow) < this.tree.final.header.timestamp) this.#followChain(ownNow)
    return clock.toRoom(ownNow)
  }

  #followChain(ownNow: number): void {
    const { header, state } = this.tree.final
    this.#desk.clock.follow(header.timestamp, ownNow, { slotMs: state!.config.slotMs, intervalMs: this.rounds.intervalMs })
  }

  /** Converts a time on this device's clock to room time, for views of this node. */
  roomTime(ownNow: number): number {
    return this.#desk.clock.toRoom(ownNow)
  }

  /** Converts a room time to this device's clock, for timers and countdowns. */
  ownTime(roomTime: number): number {
    return this.#desk.clock.toOwn(roomTime)
  }

  #take(input: Input, now: number): void {
    const desk = this.#desk
    switch (input.type) {
      case 'tick':
        desk.touchAt = 0
        return
      case 'gossip':
        return this.#verdict(this.#takeGossip(input.message, input.from, now))
      case 'request':
        return this.#answer(input.id, input.message, now)
      case 'reply':
        desk.touchAt = 0
        return this.#takeReply(input.id, input.from, input.result, now)
      case 'links':
        desk.touchAt = 0
        desk.peers.local = input.local ?? []
        this.#contact.takeLinks(input.peers, now)
        return this.#own.resubmitSoon()
      case 'stored':
        this.rounds.touch()
        return input.row.kind === 'rest' ? this.#takeRest(input.row, input.outcome) : this.#promises.takeStored(input.row, input.outcome, now)
      case 'chunks':
        desk.touchAt = 0
        return this.#stateSync.takeStored(input.chunks, input.last)
      case 'chunksKept':
        return this.#stateSync.noteKept(input.roots)
      case 'submit':
        return desk.effect({ type: 'submitted', id: input.id, result: this.#submit(input.intent, now) })
      case 'configure':
        this.production.configure(input.config)
        desk.mempool.resize(this.production.mempoolCapacity)
        return this.rounds.touch()
      case 'decide':
        this.production.decide(input.height, input.decision)
        return this.rounds.touch()
      case 'proved':
        this.#proofs.add(input.challenge, input.answer)
        return this.rounds.proved()
    }
  }

  #submit(intent: Intent, now: number): Result<{ id: string }> {
    if (intent.kind === 'leave' && this.#desk.knowsLeaving) this.#abstention.leave()
    if (intent.kind === 'heartbeat' || intent.kind === 'register') this.#abstention.isLeaving = false
    return intent.kind === 'reanchor' ? this.#anchors.submit(now) : this.#own.submit(intent, now)
  }

  #takeRest(row: VoteRow, outcome: VoteOutcome | null): void {
    this.#abstention.onStored(row, outcome)
    this.#recovery?.onStored(row, outcome)
  }

  /**
   * Returns the earliest time at which this node may propose. Proof of sync takes precedence over
   * the producer's configuration. A node that cannot sign in this round does not propose at later
   * heights either, so that the others see it as absent.
   */
  #proposeFrom(parent: BlockEntry, { rank }: Turn, tentative: boolean, now: number): number {
    if (!this.#desk.maySpeak) return Infinity
    const gated = !tentative && this.rules.familyOf(parent.state!).gate !== undefined && this.sync.latest?.eligible !== true
    return gated ? now + GATE_TICK_MS : this.production.from({ height: parent.height + 1, tip: parent.hash, rank }, now)
  }

  #verdict(failure: Failure | null): void {
    if (failure === null || failure.code === 'orphan') this.#desk.effect(ACCEPTED)
    else this.#desk.effect({ type: 'verdict', verdict: 'ignore', code: failure.code })
  }

  // ---------------------------------------------------------------------------------------- gossip

  #takeGossip(message: MessageOf<GossipName>, from: PeerId, now: number): Failure | null {
    switch (message.kind) {
      case 'announce':
        return this.#intake.takeAnnounce(message.value, from, now)
      case 'vote':
        return this.#hearVote(message.value, now)
      case 'transaction':
        return this.#takeTransaction(message.value, now)
      case 'certificate':
        return this.rounds.addCertificate(message.value)
      case 'presence':
        return this.#takePresence(message.value, now)
      case 'opinion':
        return this.#takeOpinion(message.value)
      case 'rest':
        this.#abstention.receive(message.value)
        this.#recovery?.receive(message.value)
        return null
    }
  }

  #takeTransaction(transaction: Transaction, now: number): Failure | null {
    return transaction.kind === TX_REANCHOR ? this.#anchors.take(transaction, now) : this.#own.take(transaction)
  }

  /**
   * A gossiped vote shows that its voter is online. A vote in a peer's reply does not, because its
   * voter may have left long ago.
   */
  #hearVote(vote: Vote, now: number): Failure | null {
    const failure = this.rounds.addVote(vote, now)
    if (failure === null || failure.code === 'duplicate') this.#desk.heard.set(hexOf(vote.voter), now)
    return failure
  }

  #takeOpinion(opinion: Opinion): Failure | null {
    const failure = this.#critic.take(opinion)
    if (failure === null)
      this.#desk.event({ kind: 'opinion', height: opinion.height, hash: toHex(opinion.hash), judge: opinion.agent, opinion: statedIn(opinion) })
    return failure
  }

  /**
   * Publishes this node's new opinions of blocks. They are informational, and no consensus rule
   * waits for them.
   */
  #speakOut(): void {
    for (const opinion of this.#critic.unsaid()) if (this.#takeOpinion(opinion) === null) this.#desk.publish('presence', 'opinion', opinion)
  }

  #takePresence(presence: Presence, now: number): Failure | null {
    if (this.agent(presence.sender) === null) return fail('unknown-sender')
    const { clock, heard } = this.#desk
    const sender = hexOf(presence.sender)
    heard.set(sender, now)
    if (this.#desk.knowsLeaving) clock.hear(sender, presence, clock.toOwn(now))
    this.#setClock(now)
    this.peers.notePresence(presence, this.tree.final.height)
    if (presence.finalHeight > this.tree.final.height + 1) this.#desk.touchAt = 0
    return null
  }

  /**
   * Aligns room time with the clocks of the validators that are present. The change applies from
   * the next input.
   */
  #setClock(now: number): void {
    const { clock, knowsLeaving, publicKey } = this.#desk
    const set = this.rounds.setAt(this.rounds.round)
    if (set !== null && knowsLeaving) clock.settle(clock.toOwn(now), hexOf(publicKey), set, this.tree.final.height)
  }

  // -------------------------------------------------------------------------- requests and replies

  #answer(id: number, message: MessageOf<RequestName>, now: number): void {
    const reply = <N extends ReplyName>(name: N, value: MessageOf<N>['value']): void => {
      this.#desk.effect({ type: 'reply', id, message: { kind: name, value } as MessageOf<N> })
    }
    switch (message.kind) {
      case 'helloRequest':
        return reply('helloReply', this.#contact.hello())
      case 'bodiesRequest': {
        const found = message.value.hashes.map(hash => this.tree.get(toHex(hash)))
        return reply('bodiesReply', { blocks: bodies(found) })
      }
      case 'rangeRequest':
        return this.#desk.effect({ type: 'serveRange', id, from: message.value.from, count: Math.min(message.value.count, longestRange(this.genesis)) })
      case 'roundsRequest':
        return reply('roundsReply', unfinalised(this.tree, this.rounds, message.value.from, Math.max(this.rounds.round, this.tree.top + 1)))
      case 'genesisRequest':
        return reply('genesisReply', { genesis: equalBytes(message.value.networkId, this.networkId) ? [this.genesis] : [] })
      case 'submitRequest': {
        let accepted = 0
        for (const transaction of message.value.transactions) {
          if (this.#takeTransaction(transaction, now) !== null) continue
          accepted++
          this.#desk.publish('tx', 'transaction', transaction)
        }
        return reply('submitReply', { accepted })
      }
      case 'stateHeaderRequest':
        return reply('stateHeaderReply', { headers: this.light.stateHeader(message.value) })
      case 'manifestRequest': {
        const newest = this.#snapshots.newest(message.value.above)
        const empty = { headers: [], blocks: [], manifest: new Uint8Array(0) }
        return reply('manifestReply', newest === null ? empty : { headers: [newest.header], blocks: [wholeBlock(newest.entry)], manifest: newest.manifest })
      }
      case 'chunksRequest':
        return reply('chunksReply', { chunks: chunks(message.value.roots, root => this.#snapshots.chunk(root)) })
      case 'proofRequest':
        return this.#desk.effect({ type: 'serveProof', id, subject: message.value.subject })
      case 'witnessRequest':
      case 'packedWitnessRequest':
        return this.#desk.effect({ type: 'serveWitness', id, asked: message.value, packed: message.kind === 'packedWitnessRequest' })
    }
  }

  #takeReply(id: number, from: PeerId, result: Result<MessageOf<ReplyName>>, now: number): void {
    const pending = this.#desk.answered(id)
    if (pending === undefined) return
    if (!result.ok) {
      this.peers.noteFailure(pending.to)
      this.#stateSync.failed(id, pending.to, now)
      if (result.code === 'bad-reply') this.#desk.penalise(from, result.detail)
      return
    }
    this.peers.noteSuccess(pending.to)
    const { kind, value } = result.value
    switch (kind) {
      case 'helloReply':
        if (value.protocolMajor === PROTOCOL_MAJOR && equalBytes(value.networkId, this.networkId)) this.peers.noteHello(from, value, this.tree.final.height)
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
   * Applies the consensus rules and runs upkeep if either is due. Most inputs are votes that
   * complete no quorum and need neither.
   */
  #settle(now: number): void {
    this.#adoptState(now)
    this.#catchUp.takeEarly(now)
    this.#writeSnapshot(now)
    this.#contact.hearFirst(now)
    if (this.rounds.isDue(now)) this.#anchors.retry(now)
    this.#recoveryAt = Math.min(this.#abstention.tick(now), this.#recovery?.tick(now) ?? Infinity)
    if (!this.rounds.isDue(now)) {
      if (now >= this.#desk.touchAt) this.#touch(now, this.rounds.advance(now).wakeAt)
      else if (this.#recoveryAt < this.#wakeAt) this.#wake(this.#recoveryAt)
      return
    }
    let wakeAt = this.#advance(now)
    if (this.#anchors.retry(now)) wakeAt = this.#advance(now)
    this.#promises.sayUnsaid()
    this.#speakOut()
    this.#headWatch.follow(now)
    this.#anchors.renew()
    this.#turns.tellNext(now)
    this.#touch(now, wakeAt)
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
        this.#own.releaseAttached()
        return this.#promises.propose(action.parent, action.turn, now)
      case 'store':
        return this.#promises.vote(action.row, action.entry)
      case 'notarised': {
        const { height, hash, header } = action.entry
        this.production.notarised(height, hash, now)
        return this.#desk.event({ kind: 'notarised', height, hash, rank: header.rank, proposer: header.proposer })
      }
      case 'evidence':
        this.#critic.noteCaught(action.first.header.proposer)
        return this.#own.reportBlocks(action.first, action.second)
      case 'voteEvidence':
        this.#critic.noteCaught(action.first.voter)
        return this.#own.reportVotes(action.first, action.second)
      case 'restEnded':
        return this.#abstention.recordEnd(action.rest)
      case 'leaked':
        return this.#desk.event({ kind: 'leaked', height: action.height, validators: action.set.weights.size })
      case 'finalised':
        return this.#finalised(action, now)
    }
  }

  #finalised({ finals, stale, certificate }: Extract<ConsensusAction, { do: 'finalised' }>, now: number): void {
    const { height } = this.tree.final
    if (this.#desk.clock.followsChain) this.#followChain(this.#desk.ownNow)
    const headers = this.light.note(finals, certificate)
    this.#snapshots.note(finals, certificate)
    this.#finality.tell(finals)
    this.#turns.settle(finals, now)
    for (const entry of stale) for (const transaction of entry.transactions ?? []) this.#takeTransaction(transaction, now)
    this.#own.prune(this.tree.final, stale)
    this.#critic.forget(height)
    this.#finality.commit(finals, stale, certificate, headers)
    this.#intake.forgetUpTo(height)
  }

  /**
   * Builds the next part of the snapshot in progress, so that block processing can continue between
   * parts.
   */
  #writeSnapshot(now: number): void {
    // Committing a snapshot may delete stored chunks that it does not reference.
    if (this.#snapshots.work(now)) this.#stateSync.forgetKept()
  }

  /**
   * Switches to the state downloaded by state sync, as if this node had replayed every block up to
   * it. Newer blocks then arrive through normal catch-up.
   */
  #adoptState(now: number): void {
    const fetched = this.#stateSync.takeOutcome()
    if (fetched === null) return
    const { entry, outcome, kept } = fetched
    const { certificate } = outcome.header
    const dropped = this.tree.reroot(entry)
    this.rounds.reroot(certificate.height === entry.height ? certificate : null, now)
    this.#desk.head = this.tree.final
    this.#desk.touchAt = 0
    this.#anchors.forget()
    this.light.headers.adopt(entry, outcome.steps)
    this.#intake.forgetUpTo(entry.height)
    this.#critic.forget(entry.height)
    for (const { transactions } of dropped) for (const transaction of transactions ?? []) this.#takeTransaction(transaction, now)
    // The dropped blocks are not treated as stale, because those above the new root will be fetched
    // again.
    this.#own.prune(this.tree.final, [])
    this.#snapshots.adopt(entry, outcome, kept, this.#finality.dropAll(dropped), now)
  }

  /**
   * Runs the tasks that repeat until they succeed: maintaining membership, fetching bodies and
   * missing heights, querying peers about late rounds, resubmitting own transactions and announcing
   * presence.
   */
  #touch(now: number, rulesAt: number): void {
    if (this.#name !== null) keepMembership(this.#desk, this.#own, this.#name, now)
    this.#space.follow(now)
    if (this.#renewsRules) renewRules(this.#desk, this.#own, now)
    this.#catchUp.fetchBodies(now)
    const syncAt = this.#stateSync.pursue(now)
    const hasNext = !this.#stateSync.active && this.#catchUp.synchronise()
    this.#desk.touchAt = Math.min(
      syncAt,
      this.#contact.greetStrangers(now),
      this.#contact.askAbout(now),
      this.#own.resubmit(now, this.#anchors.told),
      this.#contact.tellPresence(now)
    )
    const writeAt = this.#snapshots.busy || hasNext ? now : Infinity
    this.#wake(Math.min(rulesAt, this.#desk.touchAt, this.sync.wakeAt, writeAt, this.#recoveryAt))
  }

  #wake(at: number): void {
    this.#wakeAt = at
    this.#desk.effect({ type: 'wake', at: this.#desk.clock.toOwn(at) })
  }
}
