/**
 * The light node's state machine. Like a full node, it turns `handle(input, now)` into effects, but
 * it stores no blocks and no state. It follows the newest final block through state headers
 * (docs/internals/protocol.md), which a server pushes to it or which it polls for. It reads state values,
 * including its own nonce, through Merkle proofs. It registers as a non-voter, so no node waits for its
 * votes. `TrustTracker` owns the header chain. `LookupQueue` owns the proof requests to peers.
 * `Account` owns the node's own agent and transactions. All parts share a `LightContext`.
 */
import { newerConfigFailure } from '#core/chain/newerRules'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { verifyZip215 } from '#core/crypto/ed25519'
import type { SignatureCheck, Signer } from '#core/crypto/ed25519'
import { ECVRF } from '#core/crypto/vrfScheme'
import { lenderOf } from '#core/families/midnight/rules'
import { FAMILIES, createFamilyResolver } from '#core/families/registry'
import type { HeaderUpdate } from '#core/light/headerUpdate'
import type { StateHeader } from '#core/light/schema'
import type { Checkpoint, LightNetwork, TrustedState } from '#core/light/stateHeader'
import { memo } from '#core/memo'
import { parseSubject } from '#core/proofs/subject'
import { fail } from '#core/result'
import { ROLE_LIGHT } from '#core/schema'
import type { AgentRecord, ChainConfig, Genesis } from '#core/schema'
import { PROTOCOL_MAJOR } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import type { RequestName } from '../base/messages.ts'
import type { PeerBook } from '../base/peerBook.ts'
import { idOfChannel } from '../channels/channelMessages.ts'
import { ChannelReader } from '../channels/channelReader.ts'
import type { PeerId } from '../ports.ts'
import { agentsNamedIn } from '../storage/blockSubjects.ts'
import { Account } from './account.ts'
import { AgentDirectory } from './agentDirectory.ts'
import { FeedReader } from './feedReader.ts'
import { FinalBlockFinder } from './finalBlockFinder.ts'
import { TrustTracker } from './trustTracker.ts'
import { ClockSkewEstimator } from './clockSkewEstimator.ts'
import type { HeaderChain } from './headerChain.ts'
import { LightChannels } from './lightChannels.ts'
import { LightContext } from './lightContext.ts'
import { LookupQueue } from './lookupQueue.ts'
import { OwnState } from './ownState.ts'
import { MAX_POLL_INTERVAL_MS, PollSchedule } from './pollSchedule.ts'
import { RecentBlocks } from './recentBlocks.ts'
import type { LightEffect, LightInput } from './messages.ts'
import { StallDetector } from './stallDetector.ts'
import type { WitnessChecker } from './witnessChecker.ts'

/**
 * Of every this many polls for the newest block, one goes to the room's authority. The replies show
 * whether this node's chain has diverged from the authority's chain.
 */
const AUTHORITY_INTERVALS = 8
/** The delay before polling again after a failure, or when no peer is available. */
const RETRY_MS = 1000

export interface LightOptions {
  genesis: Genesis
  signer: Signer
  /** The name to register under, or null to skip registration. */
  name: string | null
  /**
   * The trusted checkpoint to start from instead of genesis. The node trusts nothing until a peer
   * or `steps` supplies the checkpoint's state header.
   */
  checkpoint?: Checkpoint | undefined
  /**
   * The chain of state headers saved by an earlier run, starting with the checkpoint's own header.
   * The node checks these headers again.
   */
  steps?: readonly StateHeader[]
  /** The text of the latest `keepJournal` effect of an earlier run. */
  journal?: string | undefined
  /** Verifies a signature. Defaults to the reference ZIP-215 check. */
  verify?: (check: SignatureCheck) => boolean
  /** Without it, the node refuses `checkBlock`. */
  checker?: WitnessChecker | undefined
}

export class LightCore {
  readonly #context: LightContext
  /**
   * Tracks the newest verified state, the genesis or checkpoint from which it was verified, and any
   * evidence of a conflicting chain.
   */
  readonly trust: TrustTracker
  readonly #lookups: LookupQueue
  readonly #checker: WitnessChecker | undefined
  readonly #finder: FinalBlockFinder
  /** This node's own agent and its transactions. */
  readonly account: Account
  /** Recent social activity, which is fetched only while the UI shows it. */
  readonly recent: RecentBlocks
  readonly #clockSkew = new ClockSkewEstimator()
  readonly #stallDetector = new StallDetector()
  /** The other agents that the screen shows. */
  readonly agents: AgentDirectory
  readonly #own: OwnState
  readonly #channels: LightChannels
  readonly #channelReader: ChannelReader
  readonly #feed: FeedReader
  readonly #polls: PollSchedule
  /**
   * Counts polls. The count selects which peer to retry the handshake with, in round-robin order
   * among the peers that have not completed it.
   */
  #greetCounter = 0
  #pollsSinceAuthority = 0

  constructor({
    genesis,
    signer,
    name,
    checkpoint,
    steps = [],
    journal,
    verify = verifyZip215,
    checker
  }: LightOptions) {
    this.#context = new LightContext(genesis, signer)
    this.trust = new TrustTracker(this.#context, checkpoint ?? null, steps)
    const rules = { genesis, networkId: this.network.networkId, familyOf: createFamilyResolver(genesis), vrf: ECVRF }
    this.#lookups = new LookupQueue(this.#context, this.trust, rules, verify)
    this.#checker = checker
    this.account = new Account(this.#context, name, journal)
    this.#finder = new FinalBlockFinder(this.#context, this.trust, this.#lookups)
    this.recent = new RecentBlocks(this.#context)
    this.agents = new AgentDirectory(this.#context, this.trust, this.#lookups, () => this.#shownKeys())
    this.#own = new OwnState(this.#context, this.trust, this.#lookups, this.account)
    this.#channels = new LightChannels(this.#context, this.trust, this.account)
    this.#channelReader = new ChannelReader(this.#channels)
    this.#feed = new FeedReader(this.#context, this.trust, (update, now) => this.#noteUpdate(update, now))
    this.#polls = new PollSchedule(this.#context)
  }

  // -------------------------------------------------------------------------------------- getters

  get genesis(): Genesis {
    return this.#context.genesis
  }

  get network(): LightNetwork {
    return this.#context.network
  }

  get publicKey(): Uint8Array {
    return this.#context.signer.publicKey
  }

  get peers(): PeerBook {
    return this.#context.peers
  }

  /** The newest trusted final state. */
  get head(): TrustedState {
    return this.trust.headerChain.head
  }

  /** The newest block that is known to be final. */
  get tip(): HeaderChain['tip'] {
    return this.trust.headerChain.tip
  }

  /**
   * This agent's latest proved record, or null before the first proof. `record` is null if the
   * agent is not in the registry.
   */
  get own(): { record: AgentRecord | null; height: number } | null {
    return this.account.known
  }

  /** Whether a server pushes headers to this node, which is then linked to no other peers. */
  get isFollowing(): boolean {
    return this.#context.isFollowing
  }

  /** The latest proved configuration, or the genesis configuration before the first proof. */
  get config(): ChainConfig {
    return this.#own.config
  }

  /** Whether the room uses a family or mode that this release lacks. */
  get isRoomNewer(): boolean {
    return newerConfigFailure(this.config) !== null
  }

  get #pollIntervalMs(): number {
    return Math.min(this.config.blockIntervalMs, MAX_POLL_INTERVAL_MS)
  }

  /**
   * The room's shared clock minus this device's clock, in ms. This is a rough estimate, and is 0
   * unless the clocks differ by a minute or more.
   */
  get roomAheadMs(): number {
    return this.#clockSkew.ahead(this.config.blockIntervalMs)
  }

  /** Every status needs this, and creating a family is slow. */
  readonly #graceSlotsOf = memo(
    (config: ChainConfig) =>
      FAMILIES.find(({ id }) => id === config.family)?.create(config, this.genesis).graceSlots ?? 0
  )

  /**
   * While finality is stalled, the time of the newest final block by this device's clock, and
   * otherwise null. It is also null after a fork is detected, because the node then no longer waits
   * for blocks.
   */
  get stalledSince(): number | null {
    if (this.isRoomNewer) return null
    const { config } = this
    const extraSlots = this.#graceSlotsOf(config)
    return this.trust.fork === null && this.#stallDetector.isStalled(config, extraSlots)
      ? this.tip.timestamp - this.roomAheadMs
      : null
  }

  // ------------------------------------------------------------------------------------- handling

  handle(input: LightInput, now: number): LightEffect[] {
    if (now < this.#context.now) this.#resetTimers()
    this.#context.now = now
    const { height } = this.tip
    if (input.type === 'feed') this.#takeUpdate(input, now)
    else {
      this.#dispatch(input, now)
      if (this.tip.height > height) this.#polls.noteProgress(now, this.#pollIntervalMs)
    }
    this.#feed.retry(now)
    this.#clockSkew.note(this.tip, now, this.config.blockIntervalMs)
    this.#stallDetector.note(this.tip.height, now, this.config.blockIntervalMs)
    this.#upkeep(now)
    return this.#context.takeEffects()
  }

  /** After the clock was set back, the timers would otherwise wait for it to catch up. */
  #resetTimers(): void {
    this.#polls.at = 0
    this.#own.dueAt = Infinity
    this.account.resendSoon()
  }

  #takeUpdate({ from, message }: Extract<LightInput, { type: 'feed' }>, now: number): void {
    if (message.kind !== 'headerUpdate') return
    this.#context.feeder = from
    this.#own.noteHints(message.value)
    this.#channels.noteHints(message.value)
    if (this.#feed.take(from, message.value, now)) return
    if (this.trust.hasDiverged || this.trust.isSyncing) return
    // A poll fills a gap. The proof of a record also shows whether a lower block is on another chain.
    if (message.value.certificate.height > this.tip.height) this.#polls.pollWithin(now, this.#pollIntervalMs)
    else this.#own.askWithin(now, this.#pollIntervalMs)
  }

  #noteUpdate(update: HeaderUpdate, now: number): void {
    this.#polls.noteFed(now, this.#pollIntervalMs)
    this.agents.noteUpdate(update)
    if (update.hasSocial === 0 && update.header.height === this.head.height) this.recent.skip(update.since, this.head)
    const peer = this.recent.isWatched ? this.#context.nextFullPeer() : null
    if (peer !== null) this.recent.fetchNext(peer, this.head)
  }

  #dispatch(input: Exclude<LightInput, { type: 'feed' }>, now: number): void {
    const context = this.#context
    switch (input.type) {
      case 'tick':
        return
      case 'links':
        for (const peer of this.peers.replaceLinks(input.peers)) this.#greet(peer)
        // What a follower published without a link is lost.
        if (!context.isFollowing && input.feeding !== undefined) this.account.resendSoon()
        context.isFollowing = input.feeding !== undefined
        return this.#polls.pollWithin(now, 0)
      case 'show':
        this.agents.isShown = input.on
        return
      case 'request':
        return this.#answer(input.id, input.message)
      case 'reply':
        return this.#takeReply(input, now)
      case 'submit':
        return context.effect({ type: 'submitted', id: input.id, result: this.account.submit(input.intent, now) })
      case 'adopt':
        return this.account.adopt(input.transactions, now)
      case 'lookUp': {
        const subject = parseSubject(input.subject)
        const isOwn = subject.ok && subject.value.kind === 'agent' && equalBytes(subject.value.key, this.publicKey)
        const done: LookupCallback = result => {
          // The next transaction must not be signed from an older record than the user has seen.
          if (isOwn && result.ok) this.account.note(result.value.value as AgentRecord, result.value.height)
          context.effect({ type: 'lookedUp', id: input.id, result })
        }
        return subject.ok ? this.#lookups.start({ subject: subject.value, done }, now) : done(subject)
      }
      case 'lookUpAll': {
        const done: LookupCallback = result => context.effect({ type: 'lookedUp', id: input.id, result })
        const parsed = input.subjects.map(parseSubject)
        const subjects = parsed.flatMap(subject => (subject.ok ? [subject.value] : []))
        const failure = parsed.find(subject => !subject.ok)
        return failure === undefined ? this.#lookups.start({ subjects, done }, now) : done(failure)
      }
      case 'readBlock':
        return this.#finder.findBlock(input.height, result =>
          context.effect({ type: 'blockRead', id: input.id, result })
        )
      case 'readBlocks':
        return this.#finder.findRun(input.from, result => context.effect({ type: 'blocksRead', id: input.id, result }))
      case 'readChannel': {
        const id = idOfChannel(input.channel, this.genesis.schemaVersion)
        const done = (result: ChannelRead): void => context.effect({ type: 'channelRead', id: input.id, result })
        return id.ok ? this.#channelReader.read(id.value, input.cursor, done) : done(id)
      }
      case 'watch':
        this.recent.isWatched = input.on
        return this.#polls.pollWithin(now, 0)
      case 'checkBlock': {
        const done = (result: BlockChecked): void => context.effect({ type: 'blockChecked', id: input.id, result })
        const checker = this.#checker
        if (checker === undefined) return done(fail('light', 'this node does not check blocks'))
        // The check would fail under unknown rules, and blame the peer or the validators.
        const newer = newerConfigFailure(this.config)
        return newer === null ? this.#lookups.start({ block: input.block, checker, done }, now) : done(newer)
      }
    }
  }

  #hello() {
    const emptyChain = { height: 0, finalHeight: 0, finalHash: new Uint8Array(32) }
    return {
      protocolMajor: PROTOCOL_MAJOR,
      role: ROLE_LIGHT,
      networkId: this.network.networkId,
      publicKey: this.publicKey,
      ...emptyChain
    }
  }

  #greet(peer: PeerId): void {
    if (this.#context.inFlight('helloRequest', peer)) return
    this.#context.ask(peer, 'helloRequest', this.#hello(), answer => {
      if (
        !answer.ok ||
        answer.value.protocolMajor !== PROTOCOL_MAJOR ||
        !equalBytes(answer.value.networkId, this.network.networkId)
      )
        return
      this.peers.noteHello(peer, answer.value, this.head.height)
      this.#polls.at = 0
    })
  }

  #answer(id: number, message: MessageOf<RequestName>): void {
    if (message.kind === 'helloRequest')
      this.#context.effect({ type: 'reply', id, message: { kind: 'helloReply', value: this.#hello() } })
    else if (message.kind === 'genesisRequest' && equalBytes(message.value.networkId, this.network.networkId))
      this.#context.effect({ type: 'reply', id, message: { kind: 'genesisReply', value: { genesis: [this.genesis] } } })
    else this.#context.effect({ type: 'refuse', id })
  }

  #takeReply({ id, result }: Extract<LightInput, { type: 'reply' }>, now: number): void {
    const request = this.#context.takeRequest(id)
    if (request === undefined) return
    if (result.ok) this.peers.noteSuccess(request.to)
    else {
      if (result.code === 'bad-reply') this.#context.reportInvalidReply(request.to, result.detail)
      else this.peers.noteFailure(request.to)
      this.#polls.postponeTo(now + RETRY_MS)
    }
    request.take(result.ok ? { ok: true, value: result.value.value } : result)
  }

  // ---------------------------------------------------------------------------------------- upkeep

  #upkeep(now: number): void {
    // Start no new requests while a state header is being fetched, because verifying their replies
    // may need that header.
    const isIdle = !this.trust.isSyncing
    const intervalMs = this.#pollIntervalMs
    const mayAsk = isIdle && this.trust.fork === null
    if (mayAsk) this.#poll(now)
    const isRefreshing = mayAsk && this.isFollowing && this.#isCurrent
    if (isRefreshing) this.#own.refreshIfStale(now, intervalMs)
    if (mayAsk && this.#isCurrent) this.agents.fetchNext(now)
    this.account.noteFinalHeight(this.tip.height)
    this.account.maintain(now)
    this.#serveJournal()
    const resendAt = this.account.resend(now, this.config.blockIntervalMs)
    const hasWaiting = this.#lookups.dispatch(now, isIdle && this.trust.isBootstrapped)
    // A reply ends any wait for a header, and the stall detector needs an input in each block interval.
    const times = [mayAsk ? this.#polls.at : Infinity, isRefreshing ? this.#own.dueAt : Infinity, resendAt]
    const at = Math.min(...times.filter(time => time > now), now + (hasWaiting ? RETRY_MS : intervalMs))
    this.#context.effect({ type: 'wake', at })
  }

  get #isCurrent(): boolean {
    return this.trust.isBootstrapped && this.trust.isCurrent && this.head.height > 0
  }

  /** A light node skips every block, so it fetches the one that shows each transaction's outcome. */
  #serveJournal(): void {
    const { journal } = this.account
    journal.emitEffects({
      effect: effect =>
        effect.type === 'keepJournal'
          ? this.#context.effect(effect)
          : this.#finder.find(effect.height, block => journal.takeSkippedBlock(block))
    })
  }

  /** Asks a peer for its newest state. Without a feed, the node requests its own record, whose proof carries that. */
  #poll(now: number): void {
    if (now < this.#polls.at) return
    const peer = this.#nextSource()
    if (peer === null) this.#polls.at = now + RETRY_MS
    else this.#polls.notePoll(now, this.#pollIntervalMs)
    // Retry the handshake with unidentified peers. The hello message may have been lost, or dropped
    // because too many requests were pending.
    const strangers = this.peers.unidentifiedPeers()
    const index = this.#greetCounter++ % Math.max(1, strangers.length)
    for (const stranger of peer === null ? strangers : strangers.slice(index, index + 1)) this.#greet(stranger)
    if (peer === null) return
    if (!this.#isCurrent || this.peers.lags(peer)) return this.trust.advance(peer)
    this.recent.fetchNext(peer, this.head)
    // A follower polls only while its feed is silent, so it expects no news and asks for the least. An
    // unregistered agent gets no proof of its record that could carry the header.
    if (this.isFollowing || this.own?.record == null) this.trust.advance(peer)
    if (!this.isFollowing) this.#own.ask(peer, now, this.#pollIntervalMs)
  }

  #nextSource(): PeerId | null {
    const { authority } = this.#context
    const isDue = authority !== null && !this.trust.hasDiverged && ++this.#pollsSinceAuthority > AUTHORITY_INTERVALS
    const peer = isDue ? authority : this.#context.nextFullPeer()
    if (peer === authority) this.#pollsSinceAuthority = 0
    return peer
  }

  /** Returns the agents that the screen names: validators, proposers, lenders, peers, recipients and recent authors. */
  #shownKeys(): string[] {
    const { authority } = this.network
    const blocks = this.recent.shownBlocks(this.trust.headerChain.blocks)
    const keys = [
      ...(authority === null ? [] : [authority]),
      ...blocks.map(({ header }) => header.proposer),
      // A block from before a change of family may have another family's claim, which is not as long as a key.
      ...blocks
        .flatMap(({ header }) => lenderOf(this.config, header) ?? [])
        .filter(key => key.length === this.publicKey.length),
      ...this.peers.all().flatMap(({ key }) => (key === null ? [] : [key])),
      ...this.account.journal.entries.flatMap(({ transaction }) => agentsNamedIn(transaction)),
      ...(this.recent.isWatched ? this.recent.activities : []).map(({ transaction }) => transaction.sender).reverse()
    ]
    const lightNodes = this.recent.isWatched ? (this.peers.lightList?.keys ?? []) : []
    return [...this.head.sets.flatMap(({ weights }) => [...weights.keys()]), ...keys.map(cachedHex), ...lightNodes]
  }
}

type BlockChecked = Extract<LightEffect, { type: 'blockChecked' }>['result']
type ChannelRead = Extract<LightEffect, { type: 'channelRead' }>['result']
type LookupCallback = (found: Extract<LightEffect, { type: 'lookedUp' }>['result']) => void
