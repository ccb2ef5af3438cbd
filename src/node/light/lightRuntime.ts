/**
 * Runs a light node behind the same interface as a full node. Calls for data that a light node
 * lacks (rounds, blocks and signing records) report that it is unavailable.
 */
import { toHex } from '../../core/bytes'
import { decode } from '../../core/codec'
import { createSigner } from '../../core/crypto/ed25519'
import { decodeGenesis } from '../../core/genesis'
import { StateHeader } from '../../core/light/schema'
import type { Checkpoint } from '../../core/light/stateHeader'
import { formatProofFile, proofFile } from '../../core/proof/file'
import { fail } from '../../core/result'
import type { Failure, Result } from '../../core/result'
import type { BlockAudit, BlockCheck } from '../../bridge/audit'
import type { Failure as ApiFailure, Result as ApiResult, SharedCheckpoint, TransactionIntent } from '../../bridge/api'
import type { BlockDetail, CheckpointTrustView, MiningStatus, NodeSlices, Status } from '../../bridge/views'
import { badBlockId } from '../blocks/findBlock'
import { keptChain } from '../disk/keptChain'
import type { KeptChain } from '../disk/keptChain'
import { LiveNode } from '../live/liveNode'
import type { LiveOptions } from '../live/liveNode'
import type { Intent, SharedEffect } from '../messages'
import { CONFLICT_WITH_AUTHORITY, CONFLICT_WITH_PEER } from '../peers/conflicts'
import { EMPTY_BATCH } from '../ports'
import type { Verdict } from '../ports'
import { blockCheck, witnessRequest } from '../views/checkView'
import { EventBook } from '../views/eventBook'
import { LogBook } from '../views/logBook'
import { tellSocial } from '../social/sentences'
import { apiFailure } from '../wishes/refusals'
import { readWish } from '../wishes/table'
import { forkFile } from './forkFile'
import { storedSteps } from './keptHeaders'
import { LightCore } from './lightCore'
import { LightSocial } from './lightSocial'
import { lightAgents, lightChain, lightNameOf, lightStatus } from './lightViews'
import type { CheckedBlock, LightEffect, LightEvent, LightInput, LookedUp } from './messages'
import { shared } from './sharedCheckpoint'

/** The interval of the periodic update that keeps ages on screen current. */
const PULSE_MS = 1000
/**
 * Minimum time between writes of the header chain. Restarting from an older chain costs only one
 * extra header.
 */
const KEEP_EVERY_MS = 10_000

const NO_BLOCKS = {
  ok: false,
  code: 'light',
  message: 'This tab is a light node and does not store blocks. Switch to a full node to inspect blocks, or request a proof of the value you need.'
} as const

const NO_CHECKPOINT = {
  ok: false,
  code: 'light',
  message: 'This light node started from genesis, so it has no checkpoint to share. Share the plain link, or share a checkpoint from a full node.'
} as const

type LightOptions = LiveOptions & { /** The trusted checkpoint to start from instead of genesis. */ checkpoint?: Checkpoint | undefined }
type OwnInput = Extract<LightInput, { type: 'lookUp' | 'checkBlock' | 'watch' }>
type OwnEffect = Exclude<LightEffect, SharedEffect>

export class LightRuntime extends LiveNode<OwnInput, OwnEffect> {
  readonly #core: LightCore
  /** The header chain that has not been written to the store yet. */
  #unkept: readonly StateHeader[] = []
  #keepAt = 0
  readonly #startedAt: number
  #firstHeadMs: number | null
  #newestHeadMs: number | null = null
  #social: LightSocial | null = null
  #isWatched = false

  /**
   * Opens and starts a light node. Rejects if the store cannot be read (with `StoreError`), if the
   * genesis is invalid or if the network fails to start.
   * @param preloaded the store's contents, if the caller has already read them to find the genesis
   */
  static async open(options: LightOptions, read?: KeptChain): Promise<LightRuntime> {
    const genesis = decodeGenesis(options.genesis)
    if (!genesis.ok) throw new Error(`The genesis cannot be used: ${genesis.detail}`)
    const { checkpoint, clock, identity, store } = options
    const log = new LogBook()
    const kept = read ?? (await keptChain(store, text => log.add(clock.now(), 'error', 'store', text)))
    if (kept.stored === null) await store.init(options.genesis)
    const steps = kept.stateHeaders.flatMap(bytes => {
      const header = decode(StateHeader, bytes)
      return header.ok ? [header.value] : []
    })
    const signer = createSigner(identity.secretKey, options.fastSign)
    const core = new LightCore({ genesis: genesis.value, signer, name: identity.name, steps, checkpoint })
    const node = new LightRuntime(options, core, log)
    await node.begin(`started as a light node at final height ${core.head.height} as ${identity.name}`)
    return node
  }

  private constructor(options: LightOptions, core: LightCore, log: LogBook) {
    super(options, {
      handle: (input, now) => core.handle(input, now),
      publicKey: core.publicKey,
      context: { networkId: core.network.networkId, finalHeight: () => core.head.height, setAt: () => null, isAgent: () => false },
      events: new EventBook(),
      log,
      keepsAll: false,
      pulseMs: PULSE_MS
    })
    this.#core = core
    this.#startedAt = options.clock.now()
    this.#firstHeadMs = core.head.height > 0 ? 0 : null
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
      case 'blockChecked':
        return this.wishes.answer(effect.id, effect.result)
      case 'keep':
        this.#unkept = effect.steps
        if (now >= this.#keepAt) this.#keep()
        return
      case 'event':
        return this.#event(effect.event, now)
    }
  }

  #keep(): void {
    if (this.#unkept.length === 0) return
    this.keeper.commit({ ...EMPTY_BATCH, stateHeaders: storedSteps(this.#unkept) })
    this.#unkept = []
    this.#keepAt = this.timers.now() + KEEP_EVERY_MS
  }

  #event(event: LightEvent, now: number): void {
    switch (event.kind) {
      case 'head':
        this.#firstHeadMs ??= now - this.#startedAt
        return
      case 'newest':
        this.#newestHeadMs = now - this.#startedAt
        // Persist immediately, because the tab may close at any moment.
        return this.#keep()
      case 'checkpoint':
        return this.say('sync', `Starting from the link’s trusted checkpoint, block #${event.state.height}.`)
      case 'fork':
        return this.say(
          'error',
          `Two certificates for #${event.height} contradict each other, so more than a third of the validators are Byzantine. This tab no longer trusts any peer.`
        )
      case 'conflict':
        return this.say('warning', event.isAuthority ? CONFLICT_WITH_AUTHORITY : CONFLICT_WITH_PEER)
      case 'ancestry-unproved':
        return this.say(
          'sync',
          `Peers have pruned block #${event.height}, so this tab could not check that the newest final block descends from it. It relies on the signatures.`
        )
      case 'broken':
        return this.say(
          'error',
          `Block #${event.height} is final, but re-executing it does not produce its recorded state (${event.code}). More than two thirds of the validators signed it. Save the check and report it to the room.`
        )
      case 'included':
        return this.say('sync', `Your transaction ${event.id.slice(0, 8)} is final.`)
      case 'replaced':
        return this.say('warning', `Your transaction ${event.id.slice(0, 8)} was replaced by another with the same sequence number.`)
      case 'refused':
        return this.say(
          'warning',
          `The room did not accept your transaction ${event.id.slice(0, 8)}. Another agent may have acted first. Check whether you still need it, then send it again.`
        )
      case 'social':
        this.kind.events.say(
          tellSocial(event.height, event.hash, event.transaction, key => lightNameOf(this.#core, key)),
          now
        )
        return this.publisher.changed()
      case 'unclear':
        return this.say(
          'warning',
          `The sequence number of your transaction ${event.id.slice(0, 8)} has been used, but no peer still has the block. Check your balance to see whether this transaction went through.`
        )
    }
  }

  /** Persists the header chain before the node stops. */
  protected farewell(): void {
    this.#keep()
  }

  // ----------------------------------------------------------------------------------- public API

  status(): Status {
    return lightStatus(this.#core, { ...this.surroundings, role: 'light' }, this.timers.now())
  }

  slices(): Omit<NodeSlices, 'agent'> {
    const core = this.#core
    const peers = this.links.view(this.timers.now(), core.peers, publicKey => {
      const agent = core.registry?.records.find(record => toHex(record.publicKey) === publicKey)
      return agent === undefined ? null : lightNameOf(core, agent.publicKey)
    })
    const [firstHeadMs, newestHeadMs] = [this.#firstHeadMs, this.#newestHeadMs]
    return {
      status: this.status(),
      chain: lightChain(core),
      round: null,
      agents: lightAgents(core, new Set(peers.flatMap(peer => peer.publicKey ?? []))),
      peers,
      mining: null,
      social: this.#isWatched ? (this.#social?.view() ?? null) : null,
      storage: this.keeper.view({ states: 0, hits: 0, misses: 0 }),
      info: this.info({
        validation: { checkedHeight: null, checks: 0, mismatch: null },
        light: { bytesRead: this.requests.bytesRead, firstHeadMs, newestHeadMs, checkpoint: this.#checkpointView() }
      })
    }
  }

  #checkpointView(): CheckpointTrustView | null {
    const { checkpoint, begun, trouble } = this.#core.belief
    if (checkpoint === null) return null
    return {
      height: checkpoint.height,
      hash: toHex(checkpoint.hash),
      begun,
      trouble: trouble === null ? null : { code: trouble, message: apiFailure(fail(trouble)).message }
    }
  }

  /**
   * A light node stores no blocks, so the only checkpoint it can share is the one it started from.
   */
  async checkpoint(): Promise<ApiResult<SharedCheckpoint>> {
    const { checkpoint, begun } = this.#core.belief
    return checkpoint !== null && begun ? shared(checkpoint.height, checkpoint.hash) : NO_CHECKPOINT
  }

  async mining(): Promise<MiningStatus> {
    return Promise.reject(new Error(NO_BLOCKS.message))
  }

  async block(_heightOrHash: number | string): Promise<ApiResult<BlockDetail>> {
    return NO_BLOCKS
  }

  async audit(_heightOrHash: number | string): Promise<ApiResult<BlockAudit>> {
    return NO_BLOCKS
  }

  protected async parse(intent: TransactionIntent): Promise<ApiResult<Intent>> {
    return readWish(intent, { publicKey: this.#core.publicKey, record: this.#core.own?.record ?? null, stateAt: null })
  }

  protected async explain(failure: Failure): Promise<ApiFailure> {
    return apiFailure(failure)
  }

  /** Returns the memes and alliances found in recent blocks. */
  async social(): Promise<{ gallery: LightSocial }> {
    return { gallery: (this.#social ??= new LightSocial(this.#core)) }
  }

  /**
   * Turns the fetching of recent blocks on or off. They are needed only while the UI shows social
   * activity.
   */
  async watchSocial(on: boolean): Promise<void> {
    this.#isWatched = on
    if (on) await this.social()
    this.input({ type: 'watch', on })
  }

  /**
   * Requests a value and its proof from peers, verifies the proof and returns it as a proof file.
   */
  async prove(subject: string): Promise<ApiResult<string>> {
    const { belief, genesis } = this.#core
    if (subject === 'fork' && belief.fork !== null) return { ok: true, value: forkFile(genesis, belief.fork) }
    const found = await this.wishes.ask<Result<LookedUp>>(id => this.input({ type: 'lookUp', id, subject }))
    return found.ok ? { ok: true, value: formatProofFile(proofFile(genesis, belief.checkpoint, found.value.steps, found.value.proof)) } : apiFailure(found)
  }

  /** Requests a block and its witness from peers and re-executes the block. */
  async checkBlock(heightOrHash: number | string): Promise<ApiResult<BlockCheck>> {
    const block = witnessRequest(heightOrHash)
    if (block === null) return badBlockId
    const checked = await this.wishes.ask<Result<CheckedBlock>>(id => this.input({ type: 'checkBlock', id, block }))
    return checked.ok ? { ok: true, value: blockCheck(checked.value) } : apiFailure(checked)
  }

  /** Does nothing, because a light node stores only state headers. */
  async prune(): Promise<number> {
    return 0
  }
}
