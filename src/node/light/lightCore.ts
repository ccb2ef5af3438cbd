/**
 * The light node's state machine. Like a full node, it turns `handle(input, now)` into effects, but
 * it stores no blocks and no state. It follows the newest final block through state headers
 * (docs/PROTOCOL.md). It reads state values, including its own nonce, through Merkle proofs. It
 * never votes, so it sends a leave transaction right after registering, and no node waits for its
 * votes. `TrustTracker` owns the header chain. `LookupQueue` owns the proof requests to peers.
 * `Account` owns the node's own agent and transactions. All three share a `LightContext`.
 */
import { equalBytes } from '../../core/encoding/bytes'
import { verifyZip215 } from '../../core/crypto/ed25519'
import type { SignatureCheck, Signer } from '../../core/crypto/ed25519'
import { ECVRF } from '../../core/crypto/vrfScheme'
import { FAMILIES, createFamilyResolver } from '../../core/families/registry'
import type { StateHeader } from '../../core/light/schema'
import type { Checkpoint, LightNetwork, TrustedState } from '../../core/light/stateHeader'
import { AGENTS_PATH } from '../../core/proofs/prove'
import { parseSubject } from '../../core/proofs/subject'
import { ROLE_LIGHT } from '../../core/schema'
import type { AgentRecord, ChainConfig, Genesis } from '../../core/schema'
import { PROTOCOL_MAJOR } from '../../core/encoding/wire'
import type { MessageOf } from '../../core/encoding/wire'
import type { RequestName } from '../base/messages'
import type { PeerBook } from '../base/peerBook'
import type { PeerId } from '../ports'
import { Account } from './account'
import { FinalBlockFinder } from './finalBlockFinder'
import { TrustTracker } from './trustTracker'
import { ClockSkewEstimator } from './clockSkewEstimator'
import type { HeaderChain } from './headerChain'
import { LightContext } from './lightContext'
import { LookupQueue } from './lookupQueue'
import { RecentBlocks } from './recentBlocks'
import type { LightEffect, LightInput } from './messages'
import { StallDetector } from './stallDetector'

/** The state path of the active configuration. */
const CONFIG_PATH = ['blocks', 'config', 'active']
/**
 * The number of poll intervals between fetches of the whole agent registry. The registry provides
 * the agents' names and can prove that a key is not registered.
 */
const REGISTRY_INTERVALS = 8
/**
 * Of every this many polls for the newest block, one goes to the room's authority. The replies show
 * whether this node's chain has diverged from the authority's chain.
 */
const AUTHORITY_INTERVALS = 8
/**
 * Maximum time between polls for the newest head, however slow the room is. A light node is not
 * notified of new blocks or of a changed block interval.
 */
const MAX_POLL_INTERVAL_MS = 60_000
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
}

export class LightCore {
  readonly #context: LightContext
  /**
   * Tracks the newest verified state, the genesis or checkpoint from which it was verified, and any
   * evidence of a conflicting chain.
   */
  readonly trust: TrustTracker
  readonly #lookups: LookupQueue
  readonly #finder: FinalBlockFinder
  /** This node's own agent and its transactions. */
  readonly account: Account
  /** Recent social activity, which is fetched only while the UI shows it. */
  readonly recent: RecentBlocks
  readonly #clockSkew = new ClockSkewEstimator()
  readonly #stallDetector = new StallDetector()
  #registry: { records: readonly AgentRecord[]; height: number } | null = null
  #config: ChainConfig | null = null
  #pollAt = 0
  /**
   * Counts polls. The count selects which peer to retry the handshake with, in round-robin order
   * among the peers that have not completed it.
   */
  #greetCounter = 0
  #registryAt = 0
  #handledAt = 0
  #pollsSinceAuthority = 0
  /** True once a peer has reported that the registry is too large for one proof. */
  #registryTooLarge = false

  constructor({ genesis, signer, name, checkpoint, steps = [], journal, verify = verifyZip215 }: LightOptions) {
    this.#context = new LightContext(genesis, signer)
    this.trust = new TrustTracker(this.#context, checkpoint ?? null, steps)
    const rules = { genesis, networkId: this.network.networkId, familyOf: createFamilyResolver(genesis), vrf: ECVRF }
    this.#lookups = new LookupQueue(this.#context, this.trust, rules, verify)
    this.account = new Account(this.#context, name, journal)
    this.#finder = new FinalBlockFinder(this.#context, this.trust, this.#lookups)
    this.recent = new RecentBlocks(this.#context)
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

  /**
   * The records of all agents, and the height at which a peer proved them. Null until a peer has
   * supplied that proof, and in rooms whose registry is too large for one proof.
   */
  get registry(): { records: readonly AgentRecord[]; height: number } | null {
    return this.#registry
  }

  /** The latest proved configuration, or the genesis configuration before the first proof. */
  get config(): ChainConfig {
    return this.#config ?? this.genesis.config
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

  /**
   * While finality is stalled, the time of the newest final block by this device's clock, and
   * otherwise null. It is also null after a fork is detected, because the node then no longer waits
   * for blocks.
   */
  get stalledSince(): number | null {
    const { config, genesis } = this
    const extraSlots = FAMILIES.find(({ id }) => id === config.family)?.create(config, genesis).graceSlots ?? 0
    return this.trust.fork === null && this.#stallDetector.isStalled(config, extraSlots)
      ? this.tip.timestamp - this.roomAheadMs
      : null
  }

  // ------------------------------------------------------------------------------------- handling

  handle(input: LightInput, now: number): LightEffect[] {
    if (now < this.#handledAt) this.#resetTimers()
    this.#handledAt = now
    this.#dispatch(input, now)
    this.#clockSkew.note(this.tip, now, this.config.blockIntervalMs)
    this.#stallDetector.note(this.tip.height, now, this.config.blockIntervalMs)
    this.#upkeep(now)
    return this.#context.takeEffects()
  }

  /** After the clock was set back, the timers would otherwise wait for it to catch up. */
  #resetTimers(): void {
    this.#pollAt = this.#registryAt = 0
    this.account.resubmitSoon()
  }

  #dispatch(input: LightInput, now: number): void {
    const context = this.#context
    switch (input.type) {
      case 'tick':
      case 'feed':
        return
      case 'links':
        for (const peer of this.peers.replaceLinks(input.peers)) this.#greet(peer)
        this.#pollAt = Math.min(this.#pollAt, now)
        return
      case 'request':
        return this.#answer(input.id, input.message)
      case 'reply':
        return this.#takeReply(input, now)
      case 'submit':
        return context.effect({ type: 'submitted', id: input.id, result: this.account.submit(input.intent, now) })
      case 'lookUp': {
        const subject = parseSubject(input.subject)
        const done: LookupCallback = result => context.effect({ type: 'lookedUp', id: input.id, result })
        return subject.ok ? this.#lookups.start({ subject: subject.value, done }, now) : done(subject)
      }
      case 'watch':
        this.recent.isWatched = input.on
        this.#pollAt = Math.min(this.#pollAt, now)
        return
      case 'checkBlock':
        return this.#lookups.start(
          {
            block: input.block,
            done: (result: BlockChecked) => context.effect({ type: 'blockChecked', id: input.id, result })
          },
          now
        )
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
      this.#pollAt = 0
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
      this.#pollAt = Math.max(this.#pollAt, now + RETRY_MS)
    }
    request.take(result.ok ? { ok: true, value: result.value.value } : result)
  }

  // ---------------------------------------------------------------------------------------- upkeep

  #upkeep(now: number): void {
    // Start no new requests while a state header is being fetched, because verifying their replies
    // may need that header.
    const isIdle = !this.trust.isSyncing
    if (isIdle && this.trust.fork === null) this.#poll(now)
    this.account.maintain(now)
    this.#serveJournal(now)
    const resubmitAt = this.account.resubmit(now, this.config.blockIntervalMs)
    const hasWaiting = this.#lookups.dispatch(now, isIdle && this.trust.isBootstrapped)
    this.#context.effect({
      type: 'wake',
      at: Math.min(Math.max(this.#pollAt, now + 1), resubmitAt, hasWaiting ? now + RETRY_MS : Infinity)
    })
  }

  /** A light node skips every block, so it fetches the one that shows each transaction's outcome. */
  #serveJournal(now: number): void {
    const { journal } = this.account
    journal.emitEffects({
      effect: effect =>
        effect.type === 'keepJournal'
          ? this.#context.effect(effect)
          : this.#finder.find(effect.height, now, block => journal.takeSkippedBlock(block))
    })
  }

  /**
   * Requests this agent's record once per block, and the whole registry less often. Each proof also
   * carries the newest state header.
   */
  #poll(now: number): void {
    if (now < this.#pollAt) return
    const peer = this.#nextSource()
    this.#pollAt = now + (peer === null ? RETRY_MS : this.#pollIntervalMs)
    // Retry the handshake with unidentified peers. The hello message may have been lost, or dropped
    // because too many requests were pending.
    const strangers = this.peers.unidentifiedPeers()
    const index = this.#greetCounter++ % Math.max(1, strangers.length)
    for (const stranger of peer === null ? strangers : strangers.slice(index, index + 1)) this.#greet(stranger)
    if (peer === null) return
    if (!this.trust.isBootstrapped || !this.trust.isCurrent) return this.trust.advance(peer)
    this.recent.fetchNext(peer, this.head)
    if (!this.#registryTooLarge && (now >= this.#registryAt || this.own?.record == null))
      return this.#refreshRegistry(now, peer)
    // The newest header normally arrives with the proof of this agent's record. An unregistered
    // agent gets no such proof, so request the header directly.
    if (this.own?.record == null) this.trust.advance(peer)
    const done: LookupCallback = found => {
      if (found.ok) this.account.note(found.value.value as AgentRecord, found.value.height)
      else if (found.code === 'unknown-agent') this.account.noteUnregistered()
    }
    this.#lookups.start({ subject: { kind: 'agent', key: this.publicKey }, done }, now, peer)
  }

  #nextSource(): PeerId | null {
    const { authority } = this.#context
    const isDue = authority !== null && !this.trust.hasDiverged && ++this.#pollsSinceAuthority > AUTHORITY_INTERVALS
    const peer = isDue ? authority : this.#context.nextFullPeer()
    if (peer === authority) this.#pollsSinceAuthority = 0
    return peer
  }

  #refreshRegistry(now: number, peer: PeerId): void {
    this.#registryAt = now + REGISTRY_INTERVALS * this.#pollIntervalMs
    const takeConfig: LookupCallback = found => {
      if (found.ok) this.#config = found.value.value as ChainConfig
    }
    const takeRegistry: LookupCallback = found => {
      if (!found.ok) return void (this.#registryTooLarge ||= found.code === 'too-large')
      const records = found.value.value as AgentRecord[]
      this.#registry = { records, height: found.value.height }
      // The proof of the whole registry also shows whether this agent is unregistered.
      this.account.note(
        records.find(({ publicKey }) => equalBytes(publicKey, this.publicKey)) ?? null,
        found.value.height
      )
    }
    this.#lookups.start({ subject: { kind: 'state', path: CONFIG_PATH }, done: takeConfig }, now, peer)
    this.#lookups.start({ subject: { kind: 'state', path: AGENTS_PATH }, done: takeRegistry }, now, peer)
  }
}

type BlockChecked = Extract<LightEffect, { type: 'blockChecked' }>['result']
type LookupCallback = (found: Extract<LightEffect, { type: 'lookedUp' }>['result']) => void
