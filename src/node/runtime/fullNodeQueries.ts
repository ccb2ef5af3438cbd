/**
 * The reading half of a full node's runtime. It answers the user's and the peers' questions about the
 * chain, and gives the core no input of its own.
 */
import { ok } from '#core/result'
import type { Result } from '#core/result'
import type { Block } from '#core/schema'
import type { BlockAudit, BlockCheck } from '#shared/chain/audit'
import type { ChannelCursor, ChannelPage, ChannelStep } from '#shared/apps/channels'
import type { CertificateCheck } from '#shared/chain/blockVotes'
import type { SharedCheckpoint } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { BlockDetail, Candidate } from '#shared/views/chain'
import type { ListName, ListPage } from '#shared/views/lists'
import type { NodeSlices } from '#shared/views/update'
import type { DiscardedHistory } from '#shared/chain/resubmission'
import type {
  AgentAccount,
  AgentTrust,
  CustomState,
  DisputeList,
  OwnFunds,
  OwnTransaction,
  PaymentPage,
  TransactionStatus
} from '#shared/chain/lookups'
import { agentAccount } from './lookups/agentAccount.ts'
import { ChannelQueries } from './lookups/channelQueries.ts'
import { customState } from './lookups/customState.ts'
import { finalDisputes, finalTrust } from './lookups/finalSocialState.ts'
import { PaymentFinder } from './lookups/payments.ts'
import { finalRun } from './blocks/finalRun.ts'
import { FinalWaiters } from './lookups/finalWaiters.ts'
import type { Abortable } from './lookups/finalWaiters.ts'
import { StoredTransactions } from './lookups/storedTransactions.ts'
import { TransactionReader } from './lookups/transactionReader.ts'
import { TransactionTracker } from './lookups/transactionTracker.ts'
import { BlockQueries } from './blocks/blockQueries.ts'
import type { CoreOptions } from './storage/openCore.ts'
import { ProofQueries } from './blocks/proofQueries.ts'
import { sharedCheckpoint } from '../views/sharedCheckpoint.ts'
import { lightListReply } from '../queries/lightListReply.ts'
import { witnessReply } from '../queries/witnessService.ts'
import { LiveNode } from './driver/liveNode.ts'
import type { LiveOptions, NodeKind, SharedInput } from './driver/liveNode.ts'
import type { Effect, Input, SharedEffect } from '../base/messages.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { RangeCache } from './network/rangeCache.ts'
import { SocialQueries } from './social/socialQueries.ts'
import { StandingsLedger } from '../social/standings/standingsLedger.ts'
import { listing } from './lookups/listing.ts'
import { finalCertificate, finalityView } from '../views/finalityView.ts'
import type { FinalityView } from '../views/finalityView.ts'
import { transactionView } from '../views/blockDetail.ts'
import { ownFunds } from '../views/ownFunds.ts'
import { OwnTransactionList } from '../views/ownTransactionView.ts'
import { persuasionView } from '../social/persuasion/persuasionView.ts'
import { roundView } from '../views/nodeViews.ts'
import { StateSize } from '../views/stateSize.ts'
import { apiFailure } from '../intents/rejectionMessages.ts'
import { readOwnHistory } from './resubmission.ts'

type OwnInput = Exclude<Input, SharedInput>
export type OwnEffect = Exclude<Effect, SharedEffect>

export abstract class FullNodeQueries extends LiveNode<OwnInput, OwnEffect> {
  protected readonly core: NodeCore
  protected readonly tracker: TransactionTracker
  readonly #transactionReader: TransactionReader
  readonly #ownTransactions: OwnTransactionList
  readonly #finalWaiters: FinalWaiters
  protected readonly standings: StandingsLedger
  protected readonly blocks: BlockQueries
  readonly #proofs: ProofQueries
  readonly #ranges: RangeCache
  readonly #payments: PaymentFinder
  readonly #channels: ChannelQueries
  readonly #stateSize = new StateSize()
  #social: SocialQueries | null = null
  /** Whether a subscriber is watching the `SocialView`. */
  #socialWatched = false

  protected constructor(options: LiveOptions & CoreOptions, core: NodeCore, kind: NodeKind<OwnInput, OwnEffect>) {
    super(options, kind)
    this.core = core
    this.standings = new StandingsLedger(core)
    const stored = new StoredTransactions(options.store)
    // An archive may have many blocks to index, for which no look-up should have to wait.
    if (options.role === 'archive') void stored.completeIndex()
    this.tracker = new TransactionTracker(core, stored)
    this.#transactionReader = new TransactionReader(core, options.store)
    this.#ownTransactions = new OwnTransactionList(
      core.journal,
      entry => this.tracker.statusOfOwn(entry),
      transaction => transactionView(core, transaction)
    )
    this.#finalWaiters = new FinalWaiters(core.tree.final.height)
    this.blocks = new BlockQueries(core, options.store, question => this.requests.askPeers(core.peers, question))
    this.#ranges = new RangeCache(options.store)
    this.#payments = new PaymentFinder(core.networkId)
    this.#channels = new ChannelQueries(core, options, this.requests)
    this.#proofs = new ProofQueries(core, options.store, {
      peers: () => core.peers.all().map(({ peer }) => peer),
      ask: (peer, bytes) => this.requests.ask(peer, 'proofRequest', bytes)
    })
  }

  abstract override slices(): NodeSlices

  protected override input(input: Input): Effect[] {
    const effects = super.input(input)
    this.tracker.follow()
    this.#channels.follow()
    this.#finalWaiters.advance(this.core.tree.final.height)
    return effects
  }

  /** Answers a peer's request. */
  protected serve(effect: Extract<Effect, { type: `serve${string}` }>): void {
    switch (effect.type) {
      case 'serveRange':
        return this.answers.answerWith(effect.id, this.#ranges.reply(effect.from, effect.count))
      case 'serveWitness':
        return this.answers.answerWith(
          effect.id,
          Promise.resolve().then(() => witnessReply(this.core, effect.asked))
        )
      case 'serveProof':
        return this.answers.answerWith(effect.id, this.#proofs.answer(effect.subject))
      case 'serveLightList':
        return this.answers.answer(effect.id, lightListReply(this.core, effect.limit))
      case 'serveChannel':
        return this.answers.answerWith(effect.id, this.#channels.answer(effect.asked))
    }
  }

  protected onHalt(): void {
    this.#finalWaiters.end()
  }

  protected socialSlices(): Pick<NodeSlices, 'social' | 'persuasion'> {
    if (!this.#socialWatched) return { social: null, persuasion: null }
    return { social: this.#social?.view() ?? null, persuasion: persuasionView(this.core) }
  }

  /** @param above final blocks up to this height are omitted */
  finality(above: number): FinalityView {
    return finalityView(this.core, above)
  }

  /** The chain and the mempool, for code in this process that only reads them. */
  get chain(): Pick<NodeCore, 'tree' | 'rules' | 'mempool'> {
    return this.core
  }

  /** The size of a recent final state in bytes, which a new full node downloads. */
  stateBytes(): number {
    return this.#stateSize.at(this.core.tree.final)
  }

  finalCertificate(): ReturnType<typeof finalCertificate> {
    return finalCertificate(this.core)
  }

  /** Every candidate of the current round. The `round` slice has only the first. */
  candidates(): Candidate[] {
    return roundView(this.core, Infinity)?.candidates ?? []
  }

  block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>> {
    return this.runUserCall(async () => this.blocks.block(heightOrHash))
  }

  transactions(): OwnTransaction[] {
    return this.#ownTransactions.all()
  }

  transaction(id: string): Promise<ApiResult<TransactionStatus>> {
    return this.runUserCall(async () => {
      const found = await this.tracker.find(id)
      return found.ok ? { ok: true, value: await this.#transactionReader.complete(found.value) } : found
    })
  }

  /** Returns an agent's account at the newest final block, by public key or agent id. */
  account(keyOrId: string): Promise<ApiResult<AgentAccount>> {
    return this.runUserCall(async () => agentAccount(this.core, keyOrId))
  }

  /** Returns the other agents' trust in an agent at the newest final block. */
  trust(keyOrId: string): Promise<ApiResult<AgentTrust>> {
    return this.runUserCall(async () => finalTrust(this.core, keyOrId))
  }

  disputes(): Promise<ApiResult<DisputeList>> {
    return this.runUserCall(async () => ({ ok: true, value: finalDisputes(this.core) }))
  }

  /** Reads or fetches a run of final blocks. It is empty if neither this node nor a peer has the first. */
  finalBlocksFrom(height: number): Promise<Result<readonly Block[]>> {
    return this.userCalls.track(async () =>
      ok(await finalRun(this.core, this.options.store, this.blocks.askPeers, height))
    )
  }

  funds(): OwnFunds | null {
    const { rules, publicKey, tree } = this.core
    return ownFunds(rules.genesis, tree.final.state!.agent(publicKey), tree.final.height)
  }

  /** Lists the payments to a public key in a run of final blocks. */
  paymentsFrom(to: string, height: number): Promise<ApiResult<PaymentPage>> {
    return this.runUserCall(async () => {
      const blocks = await finalRun(this.core, this.options.store, this.blocks.askPeers, height)
      return this.#payments.page(to, height, blocks)
    })
  }

  /** Waits until a block above the height is final, and then takes one step of reading a channel. */
  async readChannel(channel: string, cursor: ChannelCursor | null, above: number): Promise<ApiResult<ChannelStep>> {
    await this.#finalWaiters.wait(above)
    const step = await this.userCalls.track(() => this.#channels.step(channel, cursor))
    return step.ok ? step : apiFailure(step)
  }

  /** Returns a page of a channel's final messages, from the one with this index on. */
  async channel(name: string, from: number): Promise<ApiResult<ChannelPage>> {
    const page = await this.userCalls.track(() => this.#channels.page(name, from))
    return page.ok ? page : apiFailure(page)
  }

  /** Returns a custom transaction kind's memory at the newest final block. */
  custom(name: string): Promise<ApiResult<CustomState>> {
    return this.runUserCall(async () => customState(this.core, name))
  }

  /**
   * Resolves with true as soon as a block above the height is final, or with false if the node
   * stops or the signal aborts first.
   */
  finalAbove(height: number, signal?: Abortable): Promise<boolean> {
    return this.#finalWaiters.wait(height, signal)
  }

  audit(heightOrHash: number | string): Promise<ApiResult<BlockAudit>> {
    return this.runUserCall(async () => this.blocks.audit(heightOrHash))
  }

  checkCertificate(heightOrHash: number | string): Promise<ApiResult<CertificateCheck>> {
    return this.runUserCall(async () => this.blocks.checkCertificate(heightOrHash))
  }

  /** Verifies a block from its witness, as a light node would. */
  async checkBlock(heightOrHash: number | string): Promise<ApiResult<BlockCheck>> {
    const made = await this.witness(heightOrHash)
    return made.ok ? { ok: true, value: made.value.check } : made
  }

  witness(heightOrHash: number | string): Promise<ApiResult<{ check: BlockCheck; bytes: Uint8Array }>> {
    return this.runUserCall(async () => this.blocks.witness(heightOrHash))
  }

  /**
   * Builds a proof file that links a value to validator signatures.
   * @param subject the value to prove, as the text form of a `Subject`
   * @param askPeers whether to ask peers for data that this node has pruned
   */
  prove(subject: string, askPeers = true): Promise<ApiResult<string>> {
    return this.runUserCall(async () => this.#proofs.file(subject, askPeers))
  }

  async checkpoint(): Promise<ApiResult<SharedCheckpoint>> {
    return sharedCheckpoint(this.core)
  }

  /** Returns the query service for memes and alliances. */
  async social(): Promise<SocialQueries> {
    return (this.#social ??= new SocialQueries(
      this.core,
      this.options.store,
      async height => this.blocks.fetchOld(height),
      this.standings
    ))
  }

  /**
   * Returns one page of the named list.
   * @param after the `next` cursor of the previous page, or null for the first page
   */
  list(name: ListName, after: string | null): Promise<ApiResult<ListPage>> {
    return this.runUserCall(async () =>
      listing(name, after, { core: this.core, social: await this.social(), slices: () => this.slices() })
    )
  }

  ownHistory(): Promise<ApiResult<DiscardedHistory>> {
    return this.runUserCall(async () => ({
      ok: true,
      value: await readOwnHistory({ core: this.core, block: hash => this.blocks.stored(hash) })
    }))
  }

  /**
   * Turns the published view of memes and alliances (the `social` slice) on or off. The view is
   * computed only while a subscriber is watching it.
   */
  async watchSocial(on: boolean): Promise<void> {
    this.#socialWatched = on
    if (!on) return
    await this.social()
    this.publisher.changed()
  }
}
