/**
 * The base driver for full and light nodes, in both tabs and servers.
 *
 * It feeds inputs to a core, performs the core's effects on a real network, store and clock, and
 * handles shutdown. It contains no protocol rules. `NodeRuntime` and `LightRuntime` add what is
 * specific to each kind of node.
 */
import type { MessageOf } from '#core/encoding/wire'
import { toHex } from '#core/encoding/bytes'
import type { FastSign } from '#core/crypto/ed25519'
import { freshNoise } from '#core/crypto/secretKey'
import type { AsyncVerifier } from '#core/crypto/verifier'
import type { VrfScheme } from '#core/crypto/vrfScheme'
import { AssertionFailure, fail } from '#core/result'
import type { Failure, Result } from '#core/result'
import { agentIdOf } from '#core/crypto/signing'
import { RULES_VERSION } from '#core/state/version'
import { messageBytes } from '#core/encoding/wire'
import type { TransactionIntent } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { OwnTransaction, TransactionStatus } from '#shared/chain/lookups'
import type { Adoption, JournalledTransaction, SignedTransaction, SigningRequest } from '#shared/apps/outbox'
import type { NodeInfoView, SignatureCountView } from '#shared/views/diagnostics'
import type { Status } from '#shared/views/status'
import type { NodeSlices, Update } from '#shared/views/update'
import type { Submission } from '#shared/chain/intents'
import type { Clock } from '../../clock.ts'
import { StoreWriter } from '../../storage/storeWriter.ts'
import type { Input, Intent, SharedEffect, RequestName } from '../../base/messages.ts'
import { replyBytes } from '../../lightServer/replyBytes.ts'
import type { PeerBook } from '../../base/peerBook.ts'
import { ConnectionMonitor } from './connectionMonitor.ts'
import { DeliveryCounter } from './deliveryCounter.ts'
import { isRejection } from '../../network/ingress.ts'
import type { IngressContext } from '../../network/ingress.ts'
import { RequestError } from '../../ports.ts'
import type { Feed, Identity, Network, NodeStore, PeerId, PeerLink, ServerProbe, Topic, Verdict } from '../../ports.ts'
import type { EventFeed } from '../../views/eventFeed.ts'
import type { LogBuffer } from '../../views/logBuffer.ts'
import { LIVE_MAX_BURST_MS, LIVE_PACE_MS, Publisher } from './publisher.ts'
import { ZERO_SIGNATURE_COUNTS } from './signatureVerifier.ts'
import { JournalWriter } from './journalWriter.ts'
import { signRequests } from './outboxSigner.ts'
import type { OwnSigner } from './outboxSigner.ts'
import { inNonceOrder, toJournalled } from './signedTransactions.ts'
import { PendingCalls } from './pendingCalls.ts'
import { InboundVerifier } from './inboundVerifier.ts'
import { PeerLinks } from './peerLinks.ts'
import { Ticker } from './ticker.ts'
import { PeerRequests } from './peerRequests.ts'
import { TrafficMeter } from './trafficMeter.ts'
import { Timers } from './timers.ts'

/** The maximum number of peer requests that the node answers concurrently. */
const MAX_PENDING_ANSWERS = 64
/** The maximum number of pending user calls. A server handles calls from many clients. */
const MAX_USER_CALLS = 256

const STOPPED = fail('stopped', 'this node has stopped')

export interface LiveOptions {
  store: NodeStore
  network: Network
  identity: Identity
  /** The encoded genesis. It is written to the store if the store is empty. */
  genesis: Uint8Array
  clock: Clock
  verifier: AsyncVerifier
  /** Reports how signatures have been verified so far. If omitted, the node reports zero counts. */
  signatures?: () => SignatureCountView
  fastSign?: FastSign
  fastVrf?: VrfScheme
  version: string
  /** Set for a server. Its tabs get most gossip from it, and may follow its feeds instead. */
  isRelay?: boolean
  /** Set for a node that reports the cause of a missing link in `Status.connection`. */
  serverProbe?: ServerProbe
  /** Features that this origin or browser lacks, shown on the Node screen. */
  missing?: NodeInfoView['missing']
}

export type SharedInput = Extract<Input, { type: 'tick' | 'feed' | 'request' | 'reply' | 'links' | 'submit' | 'adopt' }>

/** The core and settings that a full or light node supplies to `LiveNode`. */
export interface NodeKind<OwnInput, OwnEffect> {
  handle(input: SharedInput | OwnInput, now: number): (SharedEffect | OwnEffect)[]
  publicKey: Uint8Array
  peers: PeerBook
  signer: OwnSigner
  /** The chain data that ingress needs to validate inbound messages. */
  context: IngressContext
  /** The feed that this kind of node follows. */
  feed: Feed
  /** Whether the node starts as a follower, before any `follow` effect. */
  startsFollowing?: boolean
  events: EventFeed
  log: LogBuffer
  /** True for an archive, whose store has no budget. */
  keepsAll: boolean
  beatIntervalMs: number
}

const peersOf = (links: readonly PeerLink[]): PeerId[] => [...new Set(links.map(({ peerId }) => peerId))]

const haveSamePeers = (a: readonly PeerLink[], b: readonly PeerLink[]): boolean =>
  a.length === b.length && a.every(({ peerId }, i) => peerId === b[i]!.peerId)

/**
 * Two holders of one key may choose the same nonce for equal transactions. With equal ids, both would report as
 * final what has executed once. The kinds that get no noise only set the agent's membership or the room's rules.
 */
const withNoise = (intent: Intent): Intent => (intent.kind === 'compose' ? { ...intent, noise: freshNoise() } : intent)

export abstract class LiveNode<OwnInput, OwnEffect> {
  protected readonly options: LiveOptions
  protected readonly kind: NodeKind<OwnInput, OwnEffect>
  readonly networkId: string
  readonly genesisBytes: Uint8Array
  readonly log: LogBuffer
  /** Event counts since the node started, keyed by camelCase name. */
  readonly counters: Record<string, number> = {}
  protected readonly timers: Timers
  protected readonly inbound: InboundVerifier
  protected readonly requests: PeerRequests
  protected readonly links = new PeerLinks()
  protected readonly connection: ConnectionMonitor
  protected readonly storeWriter: StoreWriter
  protected readonly publisher: Publisher<Update>
  /** Pending calls from the user. */
  protected readonly userCalls = new PendingCalls(MAX_USER_CALLS)
  /** Requests from peers that this node has not answered yet. */
  protected readonly answers = new PendingCalls(MAX_PENDING_ANSWERS)
  readonly #traffic = new TrafficMeter()
  readonly #deliveries = new DeliveryCounter()
  readonly #journalWriter: JournalWriter
  readonly #ticker: Ticker
  /** What the core's latest `links` input was made of. */
  #coreLinks: { links: readonly PeerLink[]; hasRemoteFollowers: boolean } | null = null
  #halting: Promise<void> | null = null

  protected constructor(options: LiveOptions, kind: NodeKind<OwnInput, OwnEffect>) {
    this.options = options
    this.kind = kind
    const { clock, genesis, network, store, verifier } = options
    this.log = kind.log
    this.networkId = toHex(kind.context.networkId)
    this.genesisBytes = genesis
    this.timers = new Timers(clock)
    this.inbound = new InboundVerifier(kind.context, verifier, this.timers)
    this.requests = new PeerRequests(network, this.inbound)
    this.storeWriter = new StoreWriter(store, this.timers, kind.keepsAll, {
      notify: (what, text) => this.notify(what, text),
      log: text => this.writeLog('warn', 'store', text)
    })
    this.#journalWriter = new JournalWriter(store, this.timers, text => this.writeLog('warn', 'store', text))
    this.publisher = new Publisher(
      { slices: () => this.slices(), eventsSince: seq => kind.events.since(seq), decorate: update => update },
      this.timers,
      LIVE_PACE_MS,
      LIVE_MAX_BURST_MS
    )
    this.connection = new ConnectionMonitor(
      {
        now: () => this.timers.now(),
        peers: () => kind.peers.all(),
        finalHeight: () => kind.context.finalHeight(),
        relays: () => network.info().relays,
        onChange: ({ state, message }, isNews) =>
          isNews ? this.notify(state === 'connected' ? 'sync' : 'warning', message) : this.publisher.changed()
      },
      options.serverProbe
    )
    this.#ticker = new Ticker(
      this.timers,
      kind.beatIntervalMs,
      () => this.beat(),
      () => this.input({ type: 'tick' })
    )
  }

  /**
   * Starts the network and the ticker. If the network fails to start, halts the node and rejects,
   * leaving the store open.
   */
  protected async start(logMessage: string): Promise<void> {
    try {
      if (this.kind.startsFollowing === true) this.options.network.follow?.(this.kind.feed)
      await this.options.network.start({
        onGossip: (from, topic, bytes) => this.onGossip(from, topic, bytes),
        onFeed: (from, bytes) => this.#onFeed(from, bytes),
        onRequest: (from, bytes) => this.#onRequest(from, bytes),
        onLinks: links => this.onLinks(links),
        isOutOfSync: () => this.isOutOfSync()
      })
    } catch (error) {
      await this.halt()
      throw error
    }
    this.writeLog('info', 'node', logMessage)
    this.#ticker.start()
    this.input({ type: 'tick' })
  }

  // -------------------------------------------------------------------------------- subclass hooks

  /** Performs an effect that is specific to this kind of node. */
  protected abstract perform(effect: OwnEffect, now: number): void
  protected abstract onGossip(from: PeerId, topic: Topic, bytes: Uint8Array): Promise<Verdict>
  /** Converts a failure into one with a user-facing message. */
  protected abstract explain(failure: Failure): Promise<ApiFailure>
  /** See `NetworkHandlers.isOutOfSync`. */
  protected isOutOfSync(): boolean {
    return false
  }
  /** Returns a promise if the answer to this request should wait for data that is on its way. */
  protected prepareAnswer(_request: MessageOf<RequestName>): Promise<void> | null {
    return null
  }
  /** Reports whether a transaction is pending, final or dropped, as far as this node knows. */
  abstract transaction(id: string): Promise<ApiResult<TransactionStatus>>
  /** Lists this node's pending and latest finished transactions, newest first. */
  abstract transactions(): OwnTransaction[]
  abstract status(): Status
  abstract slices(): Partial<NodeSlices>

  // --------------------------------------------------------------------------- inputs and effects

  protected input(input: SharedInput | OwnInput): (SharedEffect | OwnEffect)[] {
    if (this.#halting !== null) return []
    const now = this.timers.now()
    const effects = this.#handle(input, now)
    for (const effect of effects) this.#perform(effect, now)
    if (!this.isRoutine(input, effects)) this.publisher.changed()
    return effects
  }

  /**
   * A core that has failed an assertion must not sign anything more, so the node halts. The error is
   * thrown from a timer, because libp2p and pending calls would swallow it. It then ends a server,
   * and a tab shows it with a button to restart.
   */
  #handle(input: SharedInput | OwnInput, now: number): (SharedEffect | OwnEffect)[] {
    try {
      return this.kind.handle(input, now)
    } catch (error) {
      if (!(error instanceof AssertionFailure)) throw error
      const text = `The node has stopped because of a bug (${error.message}). Restart it, and report this message.`
      this.writeLog('error', 'node', text)
      void this.halt()
      this.options.clock.after(0, () => {
        throw new Error(text, { cause: error })
      })
      return []
    }
  }

  /**
   * Whether an input is too minor to notify subscribers immediately. Its changes are published with
   * the next periodic update.
   */
  protected isRoutine(_input: SharedInput | OwnInput, _effects: readonly (SharedEffect | OwnEffect)[]): boolean {
    return false
  }

  #perform(effect: SharedEffect | OwnEffect, now: number): void {
    // Handle the shared effects here. The `default` case passes all others to the subclass.
    const shared = effect as SharedEffect
    switch (shared.type) {
      case 'publish':
        return this.publish(shared.topic, messageBytes(shared.message))
      case 'follow':
        return this.options.network.follow?.(shared.feed)
      case 'broadcast':
        return this.options.network.broadcast?.(shared.feed, () => messageBytes(shared.message))
      case 'request':
        return void this.#request(shared)
      case 'reply':
        return this.answers.answer(shared.id, replyBytes(shared.message))
      case 'wake':
        return this.#ticker.wakeAt(shared.at)
      case 'penalise':
        this.writeLog('warn', 'peer', `${shared.peer.slice(-8)}: ${shared.reason}`)
        return this.options.network.penalise(shared.peer, shared.reason)
      case 'submitted':
        return this.userCalls.answer(shared.id, shared.result)
      case 'keepJournal':
        this.publisher.changed()
        return this.#journalWriter.write(shared.text)
      default:
        return this.perform(effect as OwnEffect, now)
    }
  }

  /**
   * Gossips a message. If the network fails, synchronously or asynchronously, the error is logged
   * and the message is treated as lost.
   */
  protected publish(topic: Topic, bytes: Uint8Array): void {
    this.incrementCounter('published')
    const delivery = (async () => this.options.network.publish(topic, bytes))().catch((error: unknown) => {
      this.writeLog('warn', 'network', `failed to publish a message of ${bytes.length} bytes: ${String(error)}`)
      return { sent: [], failed: this.links.transports().map(({ peerId }) => peerId) }
    })
    this.#deliveries.note(topic, delivery)
  }

  async #request({ id, to, message }: Extract<SharedEffect, { type: 'request' }>): Promise<void> {
    this.input({
      type: 'reply',
      id,
      from: to,
      result: await this.requests.ask(to, message.kind, messageBytes(message))
    })
  }

  async #onFeed(from: PeerId, bytes: Uint8Array): Promise<Verdict> {
    const message = await this.inbound.feed(from, this.kind.feed, bytes)
    if (isRejection(message)) return message.verdict
    this.input({ type: 'feed', from, message })
    return this.inbound.count('accept', 'ok')
  }

  async #onRequest(from: PeerId, bytes: Uint8Array): Promise<Uint8Array> {
    const message = await this.inbound.request(from, bytes)
    const preparing = isRejection(message) ? null : this.prepareAnswer(message)
    if (preparing !== null) await preparing
    const answer = isRejection(message)
      ? message
      : await this.answers.ask<Uint8Array>(id => this.input({ type: 'request', id, from, message }))
    if (answer instanceof Uint8Array) return answer
    throw new RequestError('refused', answer.code)
  }

  /** A server's core gets no input about its followers, so that it does no work for each of them. */
  protected onLinks(all: PeerLink[]): void {
    this.links.update(all)
    if (this.options.isRelay === true)
      this.kind.peers.lightList = { keys: this.links.lightFollowers(), height: Infinity }
    const links = all.filter(({ isFollower }) => isFollower !== true)
    const hasRemoteFollowers = all.some(({ isFollower, feed, isLocal }) => isFollower && feed === 'blocks' && !isLocal)
    const before = this.#coreLinks
    this.#coreLinks = { links, hasRemoteFollowers }
    const isSame = before?.hasRemoteFollowers === hasRemoteFollowers && haveSamePeers(before.links, links)
    if (isSame && links.length < all.length) return this.publisher.changed()
    const local = peersOf(links.filter(link => link.isLocal))
    const feeding = peersOf(links.filter(link => link.feed !== undefined))
    this.input({
      type: 'links',
      peers: peersOf(links),
      ...(local.length > 0 && { local }),
      ...(feeding.length > 0 && { feeding }),
      ...(hasRemoteFollowers && { hasRemoteFollowers })
    })
  }

  protected beat(): void {
    this.connection.observe()
    void this.storeWriter.measure(this.publisher.isVisible)
    this.publisher.routine()
  }

  protected incrementCounter(name: string): void {
    this.counters[name] = (this.counters[name] ?? 0) + 1
  }

  protected writeLog(level: 'info' | 'warn' | 'error', scope: string, text: string): void {
    this.log.add(this.timers.now(), level, scope, text)
  }

  // -------------------------------------------------------------------------------------- user API

  /** The time of the last periodic tick, in milliseconds since the Unix epoch. */
  get lastTickAt(): number {
    return this.#ticker.lastBeatAt
  }

  /** Returns the number of nodes that follow this one, by feed. */
  followers(): Readonly<Record<string, number>> {
    return this.links.followers()
  }

  /** The reason why writes are failing, which may name a folder. Null while they succeed. */
  get storeFailure(): string | null {
    return this.storeWriter.failure
  }

  get agentId(): string {
    return toHex(agentIdOf(this.kind.publicKey))
  }

  protected get environment() {
    const { identity, network, version } = this.options
    return { peerId: network.peerId, name: identity.name, version, peers: this.links.transports() }
  }

  /** Adds the state of the connection and of the storage, which explain their failures better than the core can. */
  protected withConnection(status: Status): Status {
    const connection = this.connection.view()
    const storage = this.storeWriter.status()
    if (status.reasonCode === 'store-doubtful' && storage.state === 'full')
      return { ...status, connection, storage, reason: storage.message }
    const isExplained = status.reasonCode === 'alone' && connection !== null && !this.connection.isConnected
    return { ...status, connection, storage, reason: isExplained ? connection.message : status.reason }
  }

  protected info({ isCurrent }: Status, own: Pick<NodeInfoView, 'validation' | 'light'>): NodeInfoView {
    const { missing = [], network, signatures } = this.options
    const { verdicts } = this.inbound
    return {
      missing,
      ...network.info(),
      verdicts: { ...verdicts, reasons: { ...verdicts.reasons } },
      deliveries: this.#deliveries.view(),
      worstGapMs: this.#ticker.worstGapMs,
      signatures: signatures?.() ?? ZERO_SIGNATURE_COUNTS,
      knownRules: RULES_VERSION,
      traffic: this.#traffic.read(this.inbound.bytesReceived, this.timers.now(), isCurrent),
      ...own
    }
  }

  /** Runs work for the user. The call resolves when the work finishes or the node stops. */
  protected async runUserCall<T>(work: () => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
    const done = await this.userCalls.track(work)
    return 'detail' in done ? this.explain(done) : done
  }

  /**
   * Signs and sends a transaction. Resolves once it is stored, so that a restart cannot lose it, or
   * with `isStored: false` if the store has not managed that yet.
   * @param by `agent` for anything that the user did not ask for, such as the leave of a closing tab
   */
  protected async send(intent: Intent, by: 'user' | 'agent' = 'user'): Promise<ApiResult<Submission>> {
    // An agent submits while it follows an input, which must end before the next one begins.
    await Promise.resolve()
    const result = await this.userCalls.ask<Result<{ id: string }>>(id =>
      this.input({ type: 'submit', id, intent: withNoise(intent), ...(by === 'agent' && { byAgent: true }) })
    )
    if (!result.ok) return this.explain(result)
    return (await this.isJournalStored()) ? result : { ok: true, value: { ...result.value, isStored: false } }
  }

  /** Waits a short time for the journal's changes so far to be stored. */
  protected isJournalStored(): Promise<boolean> {
    return this.#journalWriter.written()
  }

  /** @param intent unvalidated input, which may be malformed or missing when it comes from the console */
  protected abstract parse(intent: TransactionIntent): ApiResult<Intent>

  /**
   * Checks and signs transactions with consecutive nonces, but neither sends nor records them.
   * @returns for each request its transaction or its refusal, or null if it must wait
   */
  async sign(
    requests: readonly SigningRequest[],
    lowestNonce: number
  ): Promise<ApiResult<(ApiResult<SignedTransaction> | null)[]>> {
    if (this.#halting !== null) return this.explain(STOPPED)
    const value = signRequests(this.kind.signer, requests, lowestNonce, intent => {
      const parsed = this.parse(intent)
      return parsed.ok ? { ok: true, value: withNoise(parsed.value) } : parsed
    })
    return { ok: true, value }
  }

  /**
   * Adds signed transactions to the journal, and sends those that have no outcome. Repeating it is harmless.
   * @param unusedNonce makes the call conditional on this node not having signed that nonce or a higher one
   * @returns whether the node has adopted them
   */
  async adopt(adoptions: readonly Adoption[], unusedNonce: number | null): Promise<ApiResult<boolean>> {
    if (this.#halting !== null) return this.explain(STOPPED)
    const { journal } = this.kind.signer
    // A node that has restarted since the signing has found them in the outbox. A refusal would send them twice.
    const isKnown = ({ signed }: Adoption): boolean => journal.find(signed.id) !== undefined
    if (unusedNonce !== null && journal.nextNonce > unusedNonce && !adoptions.some(isKnown))
      return { ok: true, value: false }
    this.input({ type: 'adopt', transactions: inNonceOrder(adoptions) })
    return { ok: true, value: true }
  }

  /** Lists the transactions whose nonces the final chain has not used. */
  async journalled(): Promise<ApiResult<JournalledTransaction[]>> {
    return { ok: true, value: this.kind.signer.journal.inFlight.map(toJournalled) }
  }

  subscribe(listener: (update: Update) => void | Promise<void>): number {
    return this.publisher.subscribe(listener)
  }

  unsubscribe(id: number): void {
    this.publisher.unsubscribe(id)
  }

  setVisible(visible: boolean): void {
    this.publisher.setVisible(visible)
  }

  cut(peers: PeerId[]): void {
    this.links.cut = [...peers]
    this.options.network.cut(peers)
    this.writeLog(
      'warn',
      'network',
      peers.length === 0 ? 'partition healed: no peers are blocked' : `partitioned from ${peers.length} peers`
    )
    this.publisher.changed()
  }

  notify(kind: 'warning' | 'error' | 'sync', text: string): void {
    this.kind.events.add({ kind, text }, this.timers.now())
    this.writeLog(kind === 'sync' ? 'info' : kind === 'error' ? 'error' : 'warn', 'node', text)
    this.publisher.changed()
  }

  // -------------------------------------------------------------------------------------- shutdown

  /** Releases the subclass's resources at the start of shutdown. */
  protected abstract onHalt(): void

  /**
   * Stops everything except the store. Pending calls fail with `stopped`, and queued writes are
   * flushed.
   */
  halt(): Promise<void> {
    return (this.#halting ??= this.#halt())
  }

  async #halt(): Promise<void> {
    this.onHalt()
    this.connection.stop()
    this.timers.end()
    this.publisher.stop()
    for (const calls of [this.userCalls, this.answers, this.requests, this.inbound]) calls.end()
    const written = Promise.all([this.storeWriter.end(), this.#journalWriter.end()])
    await this.options.network
      .stop()
      .catch((error: unknown) => this.writeLog('warn', 'network', `failed to stop the network: ${String(error)}`))
    await written
  }

  /** Halts the node and then closes the store. */
  async stop(): Promise<void> {
    await this.halt()
    await this.options.store.close()
  }
}
