/**
 * Runs a light node behind the same interface as a full node. Calls for data that a light node
 * lacks (rounds, blocks and vote records) report that it is unavailable.
 */
import { fromHex, toHex } from '#core/encoding/bytes'
import { createSigner } from '#core/crypto/ed25519'
import { decodeGenesis } from '#core/chain/genesis'
import type { Checkpoint } from '#core/light/stateHeader'
import { formatProofFile, buildProofFile } from '#core/proofs/proofFile'
import { fail } from '#core/result'
import type { Failure, Result } from '#core/result'
import type { Block } from '#core/schema'
import type { BlockAudit } from '#shared/chain/audit'
import type { ChannelCursor, ChannelStep } from '#shared/apps/channels'
import type { CertificateCheck } from '#shared/chain/blockVotes'
import type { SharedCheckpoint, TransactionIntent } from '#shared/api'
import type { Submission } from '#shared/chain/intents'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type {
  AgentAccount,
  AgentTrust,
  DisputeList,
  OwnFunds,
  OwnTransaction,
  PaymentPage,
  TransactionStatus
} from '#shared/chain/lookups'
import type { BlockDetail } from '#shared/views/chain'
import type { CheckpointTrustView, FinalHead } from '#shared/views/light'
import type { MiningStatus } from '#shared/views/production'
import type { Status } from '#shared/views/status'
import type { NodeSlices } from '#shared/views/update'
import { loadChain } from '../../storage/storedChain.ts'
import type { StoredChain } from '../../storage/storedChain.ts'
import { fromStoredHeaders } from '../../storage/storedHeaders.ts'
import { LiveNode } from '../driver/liveNode.ts'
import type { LiveOptions } from '../driver/liveNode.ts'
import type { Intent, SharedEffect } from '../../base/messages.ts'
import { CONFLICT_WITH_AUTHORITY, CONFLICT_WITH_PEER } from '../../network/historyConflicts.ts'
import { EMPTY_BATCH } from '../../ports.ts'
import type { Verdict } from '../../ports.ts'
import { EventFeed } from '../../views/eventFeed.ts'
import { namedTransactionView } from '../../views/blockDetail.ts'
import { ownFunds } from '../../views/ownFunds.ts'
import { ownStatus, OwnTransactionList, receiptStatus } from '../../views/ownTransactionView.ts'
import { BAD_TRANSACTION_ID, isTransactionId } from '../lookups/transactionTracker.ts'
import { FinalWaiters } from '../lookups/finalWaiters.ts'
import { PaymentFinder } from '../lookups/payments.ts'
import { NEWER_RULES } from '../../views/upgradeRequest.ts'
import { LogBuffer } from '../../views/logBuffer.ts'
import { apiFailure } from '../../intents/rejectionMessages.ts'
import { parseIntent } from '../../intents/intents.ts'
import { formatForkFile } from '../../light/forkFile.ts'
import { lightIngressContext } from '../../light/ingressContext.ts'
import { LightCore } from '../../light/lightCore.ts'
import {
  finalHeadOf,
  lightAccount,
  distinctLightNameOf,
  lightAgents,
  lightChain,
  lightNameOf,
  lightStatus
} from '../../views/lightViews.ts'
import type { LightEffect, LightEvent, LightInput, LookupResult } from '../../light/messages.ts'
import type { WitnessChecker } from '../../light/witnessChecker.ts'
import { toSharedCheckpoint } from '../../views/sharedCheckpoint.ts'
import { lookUpCurrent } from './currentLookup.ts'
import type { LookupHost } from './currentLookup.ts'
import { FinalHeadLog } from './finalHeadLog.ts'
import { HeaderWriter } from './headerWriter.ts'
import { ProvedSocialState } from './provedSocialState.ts'
import { ProvedRulesVersion } from './rulesVersion.ts'

/** How often the views are refreshed, so that elapsed times on screen stay current. */
const BEAT_INTERVAL_MS = 1000

const NO_BLOCKS = {
  ok: false,
  code: 'light',
  message:
    'This tab is a light node and stores no blocks or votes. Switch to a full node to inspect them, or request a proof of the value you need.'
} as const

const NO_CHECKPOINT = {
  ok: false,
  code: 'light',
  message:
    'This light node started from genesis, so it has no checkpoint to share. Share the plain link, or share a checkpoint from a full node.'
} as const

const NOT_OWN_TRANSACTION = {
  ok: false,
  code: 'unknown-transaction',
  message:
    'A light node knows only its own recent transactions, so this one may have executed. Ask a full node or the room’s server.'
} as const

const NEEDS_PUBLIC_KEY = {
  ok: false,
  code: 'bad-agent-key',
  message: 'A light node looks up other agents by their public key only. Give its 64 hex digits.'
} as const

export type LightRuntimeOptions = LiveOptions & {
  /** The trusted checkpoint to start from instead of genesis. */
  checkpoint?: Checkpoint | undefined
  /** Set for a node that only reads, and therefore registers no agent. */
  isWatcher?: boolean | undefined
  /** Set for a tab. While it is visible, the node fetches the names of the agents that it shows. */
  hasScreen?: boolean
}
type OwnInput = Extract<
  LightInput,
  { type: 'lookUp' | 'lookUpAll' | 'readBlock' | 'readBlocks' | 'readChannel' | 'checkBlock' | 'watch' | 'show' }
>
type OwnEffect = Exclude<LightEffect, SharedEffect>

interface RestoredLightNode {
  core: LightCore
  log: LogBuffer
}

/** Builds the state machine from what the store holds. */
export async function restoreLightNode(
  options: LightRuntimeOptions,
  preloaded?: StoredChain,
  checker?: WitnessChecker
): Promise<RestoredLightNode> {
  const genesis = decodeGenesis(options.genesis)
  if (!genesis.ok) throw new Error(`The genesis cannot be used: ${genesis.detail}`)
  const { checkpoint, clock, identity, store } = options
  const log = new LogBuffer()
  const chain = preloaded ?? (await loadChain(store, text => log.add(clock.now(), 'error', 'store', text), 'all'))
  if (chain.stored === null) await store.init(options.genesis)
  const steps = fromStoredHeaders(chain.stateHeaders)
  const signer = createSigner(identity.secretKey, options.fastSign, options.fastVrf)
  const journal = chain.stored?.journal
  const name = options.isWatcher === true ? null : identity.name
  return { core: new LightCore({ genesis: genesis.value, signer, name, steps, checkpoint, journal, checker }), log }
}

export class LightRuntime extends LiveNode<OwnInput, OwnEffect> {
  protected readonly core: LightCore
  readonly #headerWriter: HeaderWriter
  readonly #hasScreen: boolean
  readonly #startedAt: number
  #firstHeadMs: number | null
  #newestHeadMs: number | null = null
  readonly #rulesVersion: ProvedRulesVersion
  readonly #ownTransactions: OwnTransactionList
  readonly #socialState = new ProvedSocialState(
    subject => this.#lookUp(subject),
    subject => this.#lookUpCurrent(subject)
  )
  /** The count of `TrustTracker.confirmations` when the node was last seen without contact. */
  #staleConfirmations = 0
  #hasAskedForUpgrade = false
  readonly #payments: PaymentFinder
  readonly #finalWaiters: FinalWaiters
  readonly #heads = new FinalHeadLog(() => {
    const { isCurrent, headerChain } = this.core.trust
    return isCurrent ? headerChain.blocks.map(block => finalHeadOf(block)) : []
  })

  /**
   * Opens and starts a light node. Rejects if the store cannot be read (with `StoreError`), if the
   * genesis is invalid or if the network fails to start.
   * @param preloaded the store's contents, if the caller has already read them to find the genesis
   */
  static async open(options: LightRuntimeOptions, preloaded?: StoredChain): Promise<LightRuntime> {
    const node = new LightRuntime(options, await restoreLightNode(options, preloaded))
    await node.startFollowing()
    return node
  }

  protected constructor(options: LightRuntimeOptions, { core, log }: RestoredLightNode) {
    super(options, {
      handle: (input, now) => core.handle(input, now),
      publicKey: core.publicKey,
      peers: core.peers,
      signer: core.account,
      context: lightIngressContext(core),
      feed: 'headers',
      startsFollowing: true,
      events: new EventFeed(),
      log,
      keepsAll: false,
      beatIntervalMs: BEAT_INTERVAL_MS
    })
    this.core = core
    this.#payments = new PaymentFinder(core.network.networkId)
    this.#finalWaiters = new FinalWaiters(core.tip.height)
    this.#hasScreen = core.agents.isShown = options.hasScreen === true
    this.#headerWriter = new HeaderWriter(
      stateHeaders => this.storeWriter.commit({ ...EMPTY_BATCH, stateHeaders }),
      this.timers
    )
    this.#startedAt = options.clock.now()
    this.#firstHeadMs = core.head.height > 0 ? 0 : null
    this.#rulesVersion = new ProvedRulesVersion(core.genesis.schemaVersion, subject => this.#lookUp(subject))
    this.#ownTransactions = new OwnTransactionList(
      core.account.journal,
      entry => ownStatus(entry, () => 'sent'),
      transaction =>
        namedTransactionView(
          transaction,
          core.network.networkId,
          core.genesis,
          key => lightNameOf(core, key),
          key => distinctLightNameOf(core, key)
        )
    )
  }

  protected async startFollowing(): Promise<void> {
    await this.start(
      `started as a light node at final height ${this.core.head.height} as ${this.options.identity.name}`
    )
  }

  #lookUp(subject: string): Promise<Result<LookupResult>> {
    return this.userCalls.ask(id => this.input({ type: 'lookUp', id, subject }))
  }

  #lookUpCurrent(subject: string): Promise<Result<LookupResult>> {
    return this.whenCurrent(subject, asked => this.#lookUp(asked))
  }

  /** Repeats a lookup until its state includes every transaction that is known to be final. */
  protected whenCurrent<S>(subject: S, lookUp: LookupHost<S>['lookUp']): Promise<Result<LookupResult>> {
    const host = { core: this.core, clock: this.timers.clock, hasStopped: () => this.connection.isStopped, lookUp }
    return lookUpCurrent(host, subject)
  }

  override setVisible(visible: boolean): void {
    super.setVisible(visible)
    this.input({ type: 'show', on: visible && this.#hasScreen })
  }

  /** A tick that only sets the next one changes no view, apart from elapsed times. */
  protected override isRoutine({ type }: { type: string }, effects: readonly unknown[]): boolean {
    return type === 'tick' && effects.length === 1
  }

  protected override beat(): void {
    void this.#rulesVersion.refresh(this.core.head.height)
    this.#isConfirmed()
    if (this.core.isRoomNewer && !this.#hasAskedForUpgrade) this.notify('warning', NEWER_RULES)
    this.#hasAskedForUpgrade = this.core.isRoomNewer
    super.beat()
  }

  /** A light node neither stores blocks nor counts votes, so it ignores gossip. */
  protected async onGossip(): Promise<Verdict> {
    return 'ignore'
  }

  protected perform(effect: OwnEffect, now: number): void {
    switch (effect.type) {
      case 'refuse':
        return this.answers.answer(effect.id, fail('light'))
      case 'lookedUp':
      case 'blockRead':
      case 'blocksRead':
      case 'channelRead':
      case 'blockChecked':
        return this.userCalls.answer(effect.id, effect.result)
      case 'keep':
        return this.#headerWriter.keep(effect.steps)
      case 'finalised':
        this.#finalWaiters.advance(this.core.tip.height)
        return this.#heads.update()
      case 'event':
        return this.onEvent(effect.event, now)
    }
  }

  protected onEvent(event: LightEvent, now: number): void {
    switch (event.kind) {
      case 'head':
        this.#firstHeadMs ??= now - this.#startedAt
        return
      case 'newest':
        this.#newestHeadMs = now - this.#startedAt
        this.#heads.update()
        // Persist immediately, because the tab may close at any moment.
        return this.#headerWriter.flush()
      case 'checkpoint':
        return this.notify('sync', `Starting from the link’s trusted checkpoint, block #${event.state.height}.`)
      case 'fork':
        return this.notify(
          'error',
          `Two certificates for #${event.height} contradict each other, so more than a third of the validators have broken the rules. This node no longer trusts any peer.`
        )
      case 'conflict':
        return this.notify('warning', event.isAuthority ? CONFLICT_WITH_AUTHORITY : CONFLICT_WITH_PEER)
      case 'ancestry-unproved':
        return this.notify(
          'sync',
          `Other nodes have deleted block #${event.height}, so this node could not check that the newest final block descends from it. It relies on the signatures.`
        )
      case 'broken':
        return this.notify(
          'error',
          `Block #${event.height} is final, but re-executing it does not produce its recorded state (${event.code}). More than two thirds of the validators signed it. Save the check and report it to the room.`
        )
      case 'social':
        // Only `TabLightRuntime` watches social activity.
        return
    }
  }

  /** Persists the header chain before the node stops. */
  protected onHalt(): void {
    this.#headerWriter.flush()
    this.#heads.end()
    this.#finalWaiters.end()
  }

  // ----------------------------------------------------------------------------------- public API

  status(): Status {
    const environment = { ...this.environment, role: 'light' } as const
    const status = lightStatus(this.core, environment, this.timers.now(), this.#rulesVersion.value)
    return this.withConnection({ ...status, isCurrent: this.#isConfirmed() && status.isCurrent })
  }

  /** Whether a peer has shown its newest state since the node was last without contact. */
  #isConfirmed(): boolean {
    const { confirmations } = this.core.trust
    this.connection.observe()
    if (!this.connection.isConnected) this.#staleConfirmations = confirmations
    return confirmations > this.#staleConfirmations
  }

  slices(): Omit<NodeSlices, 'agent'> {
    const core = this.core
    const peers = this.links.view(this.timers.now(), core.peers, publicKey =>
      core.agents.get(publicKey) === null ? null : lightNameOf(core, fromHex(publicKey)!)
    )
    const firstHeadMs = this.#firstHeadMs
    const newestHeadMs = this.#newestHeadMs
    const status = this.status()
    return {
      status,
      chain: lightChain(core),
      round: null,
      agents: lightAgents(core, new Set(peers.flatMap(peer => peer.publicKey ?? []))),
      peers,
      mining: null,
      transactions: this.transactions(),
      social: null,
      storage: this.storeWriter.view({ states: 0, hits: 0, misses: 0 }),
      info: this.info(status, {
        validation: { checkedHeight: null, checks: 0, mismatch: null },
        light: { bytesRead: this.requests.bytesRead, firstHeadMs, newestHeadMs, checkpoint: this.#checkpointView() }
      })
    }
  }

  /** Waits for verified final blocks above the height, or for the newest one if the height is null. */
  headsAbove(height: number | null): Promise<ApiResult<FinalHead[]>> {
    return this.#heads.above(height)
  }

  /** Requests an agent's record with its proof. Only this node's own agent can be named by its id. */
  async account(keyOrId: string): Promise<ApiResult<AgentAccount>> {
    const key = this.#publicKeyOf(keyOrId)
    if (key === null) return NEEDS_PUBLIC_KEY
    const found = await this.#lookUpCurrent(`agent/${key}`)
    return found.ok ? { ok: true, value: lightAccount(this.core, found.value) } : this.explain(found)
  }

  async trust(keyOrId: string): Promise<ApiResult<AgentTrust>> {
    const key = this.#publicKeyOf(keyOrId)
    if (key === null) return NEEDS_PUBLIC_KEY
    const found = await this.#socialState.trust(key)
    return found.ok ? found : this.explain(found)
  }

  async disputes(): Promise<ApiResult<DisputeList>> {
    const found = await this.#socialState.disputes()
    return found.ok ? found : this.explain(found)
  }

  #publicKeyOf(keyOrId: unknown): string | null {
    const text = typeof keyOrId === 'string' ? keyOrId.toLowerCase() : ''
    if (text === this.agentId) return toHex(this.core.publicKey)
    return /^[0-9a-f]{64}$/.test(text) ? text : null
  }

  /** Fetches a run of final blocks, and verifies them whole. It is empty if no peer supplies the first. */
  finalBlocksFrom(from: number): Promise<Result<readonly Block[]>> {
    return this.userCalls.ask(id => this.input({ type: 'readBlocks', id, from }))
  }

  funds(): OwnFunds | null {
    const { genesis, own } = this.core
    return own && ownFunds(genesis, own.record, own.height)
  }

  /** Lists the payments to a public key in a run of final blocks. */
  async paymentsFrom(to: string, from: number): Promise<ApiResult<PaymentPage>> {
    const found = await this.finalBlocksFrom(from)
    return found.ok ? this.#payments.page(to, from, found.value) : apiFailure(found)
  }

  /** Waits until a block above the height is final, and then takes one step of reading a channel. */
  async readChannel(channel: string, cursor: ChannelCursor | null, above: number): Promise<ApiResult<ChannelStep>> {
    await this.#finalWaiters.wait(above)
    const step = await this.userCalls.ask<Result<ChannelStep>>(id =>
      this.input({ type: 'readChannel', id, channel, cursor })
    )
    return step.ok ? step : this.explain(step)
  }

  transactions(): OwnTransaction[] {
    return this.#ownTransactions.all()
  }

  async transaction(text: string): Promise<ApiResult<TransactionStatus>> {
    if (!isTransactionId(text)) return BAD_TRANSACTION_ID
    const id = text.toLowerCase()
    const { journal } = this.core.account
    const entry = journal.find(id)
    if (entry === undefined) {
      const receipt = journal.receiptOf(id)
      return receipt === undefined ? NOT_OWN_TRANSACTION : { ok: true, value: receiptStatus(id, receipt) }
    }
    const { submittedAt: _submittedAt, byAgent: _byAgent, ...status } = this.#ownTransactions.describe(entry)
    return { ok: true, value: status }
  }

  #checkpointView(): CheckpointTrustView | null {
    const { checkpoint, isBootstrapped, checkpointError } = this.core.trust
    if (checkpoint === null) return null
    const problem =
      checkpointError === null ? null : { code: checkpointError, message: apiFailure(fail(checkpointError)).message }
    return {
      height: checkpoint.height,
      hash: toHex(checkpoint.hash),
      begun: isBootstrapped,
      problem
    }
  }

  /**
   * A light node stores no blocks, so the only checkpoint it can share is the one it started from.
   */
  async checkpoint(): Promise<ApiResult<SharedCheckpoint>> {
    const { checkpoint, isBootstrapped } = this.core.trust
    return checkpoint !== null && isBootstrapped
      ? toSharedCheckpoint(checkpoint.height, checkpoint.hash)
      : NO_CHECKPOINT
  }

  async mining(): Promise<MiningStatus> {
    return Promise.reject(new Error(NO_BLOCKS.message))
  }

  async block(_heightOrHash: number | string): Promise<ApiResult<BlockDetail>> {
    return NO_BLOCKS
  }

  async checkCertificate(_heightOrHash: number | string): Promise<ApiResult<CertificateCheck>> {
    return NO_BLOCKS
  }

  async audit(_heightOrHash: number | string): Promise<ApiResult<BlockAudit>> {
    return NO_BLOCKS
  }

  async submit(intent: TransactionIntent, by?: 'user' | 'agent'): Promise<ApiResult<Submission>> {
    const parsed = this.parse(intent)
    return parsed.ok ? this.send(parsed.value, by) : parsed
  }

  protected parse(intent: TransactionIntent): ApiResult<Intent> {
    const { publicKey, own } = this.core
    return parseIntent(intent, { publicKey, record: own?.record ?? null, stateAt: null })
  }

  protected async explain(failure: Failure): Promise<ApiFailure> {
    const connection = this.connection.view()
    return failure.code === 'no-peer' && connection !== null && connection.state !== 'connected'
      ? { ok: false, code: failure.code, message: `There is no peer to ask. ${connection.message}` }
      : apiFailure(failure)
  }

  /**
   * Requests a value and its proof from peers, verifies the proof and returns it as a proof file.
   */
  async prove(subject: string): Promise<ApiResult<string>> {
    const { trust, genesis } = this.core
    if (subject === 'fork' && trust.fork !== null) return { ok: true, value: formatForkFile(genesis, trust.fork) }
    const found = await this.#lookUp(subject)
    return found.ok
      ? {
          ok: true,
          value: formatProofFile(buildProofFile(genesis, trust.checkpoint, found.value.steps, found.value.proof))
        }
      : this.explain(found)
  }

  /** Does nothing, because a light node stores only state headers. */
  async prune(): Promise<number> {
    return 0
  }
}
