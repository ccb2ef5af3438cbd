/**
 * Implements `NodeApi` for the single node in this worker. Listeners may subscribe before the node
 * has started.
 */
import type { AgentProgram } from '#agent/config/config'
import { IMPORT_ROLLED_BACK } from '#shared/api'
import type { OwnFunds, OwnTransaction, PaymentPage, TransactionStatus } from '#shared/chain/lookups'
import { fromHex } from '#core/encoding/bytes'
import type {
  ClassroomResponse,
  ClassroomRequest,
  ImportedKey,
  ImportedNode,
  KeyProtection,
  KeyTarget,
  LockedFailure,
  NodeApi,
  SharedCheckpoint,
  StartResult,
  StartOptions,
  TransactionIntent
} from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { BlockAudit, BlockCheck } from '#shared/chain/audit'
import type { CertificateCheck } from '#shared/chain/blockVotes'
import { encodeRowDeltas } from '#shared/workers/changedRows'
import type { MemeDraft, MemeInspection, MemePage, MemeView } from '#shared/social/memes'
import type { ArrivalHistory } from '#shared/chain/arrivalHistory'
import type { DiscardedHistory, ResubmissionReport } from '#shared/chain/resubmission'
import type { SpaceView, SpaceCommand } from '#shared/space'
import type { CreatedTestnet, TestnetChoice } from '#shared/testnet'
import type { DryRunRow } from '#shared/views/agents'
import type { BlockDetail } from '#shared/views/chain'
import type { EventView } from '#shared/views/events'
import type { MiningStatus } from '#shared/views/production'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import type { NodeContents } from '#node/runtime/storage/nodeFile'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { goodbyeHelps, isAwaitedByAuthority } from '#node/recovery/goodbye'
import type { Gallery } from '#node/runtime/social/gallery'
import { signFalseClaim } from '#node/social/falseClaim'
import type { OwnAgent } from '#node/runtime/agent/ownAgent'
import { forgetOriginGenesis } from '#platform/browser/originDb'
import { enableLibp2pLogging } from '#platform/libp2p/logging'
import { sayGoodbye } from '#platform/network/sayGoodbye'
import { awaitedPlaces } from './awaitedPlaces'
import { handleClassRequest, signForClass } from './classroom/classCommands'
import { changeKeyProtection } from './storage/keyProtection'
import {
  storedAgentId,
  exportEarlierNetwork,
  exportStore,
  importIntoStore,
  importIntoFreeSlot,
  exportKeyFile,
  verifyNodeFile,
  replaceKey,
  storeKeyInFreeSlot
} from './storage/nodeFiles'
import { NonceReservation } from './nonceReservation'
import { openNode } from './openNode'
import type { KeyedStore, OpenedNode } from './openNode'
import { removePlots } from './plots/openPlots'
import { roomHistoryOf } from './roomHistory'
import { failureOf, LockedKeyError, startFailureOf } from './startFailure'
import { createTestnet, eraseTestnet } from './testnetStorage'

/** How long a node that the user stops tries to reach the authority with its goodbye. */
const GOODBYE_TIMEOUT_MS = 3000

type Listener = (update: Update) => void | Promise<void>

const NOT_STARTED: ApiFailure = {
  ok: false,
  code: 'not-started',
  message: 'This tab is not running a node yet. Press “Take part” first.'
}
const MEMORY_ONLY: ApiFailure = {
  ok: false,
  code: 'denied',
  message:
    'This node runs in memory only, so the change would be lost. Allow site data for this address and reload first.'
}
const LIGHT_NODE_NO_AGENT: ApiFailure = {
  ok: false,
  code: 'light',
  message:
    'A light node does not propose blocks, so it cannot run an agent. Switch to a full node on the Node screen first.'
}

const LIGHT_NODE_NO_PLOTS: ApiFailure = {
  ok: false,
  code: 'light',
  message:
    'A light node does not propose blocks, so it cannot use plots. Switch to a full node on the Node screen first.'
}

const isInMemory = ({ slotName }: OpenedNode): boolean => slotName === null

/** Runs `work` and converts anything that it throws into a failure result. */
async function catchAsFailure<T>(work: () => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
  try {
    return await work()
  } catch (error) {
    return failureOf(error)
  }
}

export class NodeService implements NodeApi {
  #node: OpenedNode | null = null
  #keyedStore: KeyedStore | undefined
  #starting = false
  readonly #listeners = new Map<number, { listener: Listener; runtimeId: number | null }>()
  #nextId = 1
  #eventSeq = 0
  /**
   * The passphrase of the stored key, or null if the key is unencrypted. It is retained because
   * imported and exported keys are encrypted with it too.
   */
  #passphrase: string | null = null
  #socialWatched = false
  readonly #nonce = new NonceReservation(isReserved => this.#fullRuntime?.reserveNonce(isReserved))

  constructor(readonly rtcPort: Promise<MessagePort | null>) {}

  // ------------------------------------------------------------------------------------- Lifecycle

  async start(options: StartOptions): Promise<StartResult | LockedFailure> {
    if (this.#node !== null) return { ok: true, value: this.#node.runtime.status() }
    if (this.#starting) return { ok: false, code: 'starting', message: 'The node is already starting.' }
    this.#starting = true
    if (options.page.debug) enableLibp2pLogging(options.page.debug)
    // Clear anything left over from a failed start.
    this.#keyedStore = undefined
    try {
      const onProgress = (message: string, keyedStore = this.#keyedStore) => {
        this.#keyedStore = keyedStore
        this.#emitEvent(message)
      }
      this.#node = await openNode(options, await this.rtcPort, {
        onProgress,
        warn: message => this.#emitEvent(message, 'warning'),
        onLost: () => this.#onSlotLost()
      })
      if (options.cut?.length) this.#node.runtime.cut(options.cut)
      this.#passphrase = (await this.#node.store.sealedKey()) === null ? null : options.passphrase
      for (const entry of this.#listeners.values()) entry.runtimeId = this.#node.runtime.subscribe(entry.listener)
      if (this.#socialWatched) await this.#node.runtime.watchSocial(true)
      // The first call starts recording the received messages for the lab's replay of the room.
      roomHistoryOf(this.#node, 0)
      return { ok: true, value: this.#node.runtime.status(), place: this.#node.slotName }
    } catch (error) {
      return error instanceof LockedKeyError ? { ...failureOf(error), agent: error.agent } : startFailureOf(error)
    } finally {
      this.#starting = false
    }
  }

  #emitEvent(text: string, kind: EventView['kind'] = 'sync'): void {
    const event: EventView = { seq: --this.#eventSeq, at: Date.now(), kind, text, height: null, hash: null, agents: [] }
    for (const { listener } of this.#listeners.values())
      void listener({ version: 0, slices: {}, events: [event], pulses: [], droppedPulses: 0 })
  }

  /**
   * Handles the loss of this tab's exclusive hold on its stored identity. Stops the node and raises
   * an uncaught error. The page treats that error like any worker failure, showing the reason and a
   * button to retry.
   */
  #onSlotLost(): void {
    void this.stop()
    reportError(
      new Error(
        'This tab no longer holds its agent: another tab took it over, or this site’s data was cleared. Try again to rejoin.'
      )
    )
  }

  async stop(): Promise<void> {
    const node = this.#node
    this.#node = null
    this.#keyedStore = undefined
    this.#passphrase = null
    for (const entry of this.#listeners.values()) entry.runtimeId = null
    await node?.runtime.stop()
    await node?.release()
  }

  async leave(canWait = false): Promise<void> {
    await this.#nonce.released
    if (this.#node === null) return
    const { runtime, network } = this.#node
    const status = runtime.status()
    if (canWait && isAwaitedByAuthority(status)) await sayGoodbye(runtime, network, GOODBYE_TIMEOUT_MS)
    else if (goodbyeHelps(status)) await runtime.submit({ kind: 'leave' }, 'agent')
  }

  // --------------------------------------------------------------------------------------- Queries

  /**
   * Runs `operation` on the node. Returns NOT_STARTED if there is no node, and converts exceptions
   * such as store errors into failure results.
   */
  async #withNode<T>(operation: (node: OpenedNode) => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
    const node = this.#node
    return node === null ? NOT_STARTED : catchAsFailure(() => operation(node))
  }

  get #runtime(): OpenedNode['runtime'] {
    if (this.#node === null) throw new Error(NOT_STARTED.message)
    return this.#node.runtime
  }

  async status(): Promise<Status> {
    return this.#runtime.status()
  }

  async mining(): Promise<MiningStatus> {
    return this.#runtime.mining()
  }

  block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>> {
    return this.#withNode(({ runtime }) => runtime.block(heightOrHash))
  }

  audit(heightOrHash: number | string): Promise<ApiResult<BlockAudit>> {
    return this.#withNode(({ runtime }) => runtime.audit(heightOrHash))
  }

  checkBlock(heightOrHash: number | string): Promise<ApiResult<BlockCheck>> {
    return this.#withNode(({ runtime }) => runtime.checkBlock(heightOrHash))
  }

  checkCertificate(heightOrHash: number | string): Promise<ApiResult<CertificateCheck>> {
    return this.#withNode(({ runtime }) => runtime.checkCertificate(heightOrHash))
  }

  past(since: number): Promise<ApiResult<ArrivalHistory>> {
    return this.#withNode(async node => roomHistoryOf(node, since))
  }

  submit(intent: TransactionIntent): Promise<ApiResult<{ id: string }>> {
    return this.#withNode(({ runtime }) => runtime.submit(intent))
  }

  transaction(id: string): Promise<ApiResult<TransactionStatus>> {
    return this.#withNode(({ runtime }) => runtime.transaction(id))
  }

  transactions(): Promise<ApiResult<OwnTransaction[]>> {
    return this.#withNode(async ({ runtime }) => ({ ok: true, value: runtime.transactions() }))
  }

  async funds(): Promise<OwnFunds | null> {
    return this.#node?.runtime.funds() ?? null
  }

  paymentsFrom(to: string, height: number): Promise<ApiResult<PaymentPage>> {
    return this.#withNode(({ runtime }) => runtime.paymentsFrom(to, height))
  }

  prove(subject: string): Promise<ApiResult<string>> {
    return this.#withNode(({ runtime }) => runtime.prove(subject))
  }

  checkpoint(): Promise<ApiResult<SharedCheckpoint>> {
    return this.#withNode(({ runtime }) => runtime.checkpoint())
  }

  space(command: SpaceCommand | null): Promise<ApiResult<SpaceView>> {
    return this.#withNode(async ({ runtime }) => ('space' in runtime ? runtime.space(command) : LIGHT_NODE_NO_PLOTS))
  }

  prune(): Promise<ApiResult<number>> {
    return this.#withNode(async ({ runtime }) => ({ ok: true, value: await runtime.prune() }))
  }

  async log() {
    return this.#node?.runtime.log.lines() ?? []
  }

  async classroom(request: ClassroomRequest): Promise<ApiResult<ClassroomResponse>> {
    const keyedStore = this.#keyedStore
    if (!('say' in request)) return this.#withNode(async node => handleClassRequest(node, request))
    // Signing needs only the key, so the node can identify itself to a classroom lesson while it is
    // still starting.
    return keyedStore === undefined ? NOT_STARTED : catchAsFailure(async () => signForClass(keyedStore, request.say))
  }

  async cut(peerIds: string[]): Promise<void> {
    this.#node?.runtime.cut(peerIds)
  }

  // ---------------------------------------------------------------------------------- Applications

  readonly account: NodeApi['account'] = (...args) => this.#withNode(({ runtime }) => runtime.account(...args))
  readonly readChannel: NodeApi['readChannel'] = (...args) =>
    this.#withNode(({ runtime }) => runtime.readChannel(...args))
  readonly sign: NodeApi['sign'] = (...args) =>
    this.#withNode(({ runtime }) => this.#nonce.reserveFor(() => runtime.sign(...args)))
  readonly adopt: NodeApi['adopt'] = (...args) =>
    this.#withNode(({ runtime }) => runtime.adopt(...args)).finally(() => this.#nonce.release())
  readonly journalled: NodeApi['journalled'] = (...args) => this.#withNode(({ runtime }) => runtime.journalled(...args))

  // --------------------------------------------------------------------------------- Subscriptions

  async subscribe(listen: Listener): Promise<number> {
    const id = this.#nextId++
    const listener = encodeRowDeltas(listen)
    this.#listeners.set(id, { listener, runtimeId: this.#node?.runtime.subscribe(listener) ?? null })
    return id
  }

  async unsubscribe(id: number): Promise<void> {
    const runtimeId = this.#listeners.get(id)?.runtimeId
    if (runtimeId != null) this.#node?.runtime.unsubscribe(runtimeId)
    this.#listeners.delete(id)
  }

  async setVisible(visible: boolean): Promise<void> {
    this.#node?.runtime.setVisible(visible)
  }

  // ----------------------------------------------------------------------- Features of a full node

  /** The full node's runtime, or null if no node is running or it is a light node. */
  get #fullRuntime(): NodeRuntime | null {
    const runtime = this.#node?.runtime
    return runtime !== undefined && 'agent' in runtime ? runtime : null
  }

  async awaitedPlaces(stored: Record<string, unknown>): Promise<string[]> {
    return this.#fullRuntime === null ? [] : awaitedPlaces(this.#fullRuntime, stored)
  }

  async stepAside(isAside: boolean): Promise<void> {
    this.#fullRuntime?.stepAside(isAside)
  }

  async watchSocial(on: boolean): Promise<void> {
    this.#socialWatched = on
    await this.#node?.runtime.watchSocial(on)
  }

  ownHistory(): Promise<ApiResult<DiscardedHistory>> {
    return this.#withNode(async () => this.#fullRuntime?.ownHistory() ?? LIGHT_NODE_NO_AGENT)
  }

  resubmit(discarded: DiscardedHistory): Promise<ApiResult<ResubmissionReport>> {
    return this.#withNode(async () => this.#fullRuntime?.resubmit(discarded) ?? LIGHT_NODE_NO_AGENT)
  }

  #withAgent<T>(operation: (agent: OwnAgent) => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
    return this.#withNode(async () =>
      this.#fullRuntime === null ? LIGHT_NODE_NO_AGENT : operation(this.#fullRuntime.agent)
    )
  }

  async setSociable(isSociable: boolean): Promise<void> {
    this.#fullRuntime?.agent.setSociable(isSociable)
  }

  async holdBack(proposers: string[]): Promise<void> {
    this.#fullRuntime?.agent.holdBack(proposers)
  }

  runAgent(program: AgentProgram, options?: { renewsSpendLimit: boolean }): Promise<ApiResult<{ fromHeight: number }>> {
    return this.#withAgent(agent => agent.run(program, undefined, options?.renewsSpendLimit))
  }

  dryRun(program: AgentProgram): Promise<ApiResult<DryRunRow[]>> {
    return this.#withAgent(agent => agent.dryRun(program))
  }

  signFalseClaim(): Promise<ApiResult<string>> {
    return this.#withAgent(async agent => signFalseClaim(agent.host.core))
  }

  #withGallery<T>(
    operation: (gallery: Pick<Gallery, 'inspect' | 'meme' | 'page' | 'recent'>) => ApiResult<T> | Promise<ApiResult<T>>
  ): Promise<ApiResult<T>> {
    return this.#withNode(async ({ runtime }) => operation((await runtime.social()).gallery))
  }

  inspectMeme(draft: MemeDraft): Promise<ApiResult<MemeInspection>> {
    return this.#withGallery(gallery => gallery.inspect(draft))
  }

  memes(oldKeyFile: number | null): Promise<ApiResult<MemePage>> {
    return this.#withGallery(gallery => gallery.page(oldKeyFile))
  }

  recentMemes(): Promise<ApiResult<MemeView[]>> {
    return this.#withGallery(gallery => gallery.recent())
  }

  meme(id: string): Promise<ApiResult<MemeView>> {
    return this.#withGallery(gallery => gallery.meme(id))
  }

  // -------------------------------------------------------------------------------- Keys and files

  exportKey(): Promise<ApiResult<string>> {
    return this.#withNode(async node => ({ ok: true, value: await this.#keyFileText(node) }))
  }

  #keyFileText({ store, runtime }: OpenedNode): Promise<string> {
    return exportKeyFile(store, runtime.networkId, this.#passphrase)
  }

  importKey(text: string, filePassphrase: string | null): Promise<ApiResult<ImportedKey>> {
    return this.#withNode(async node => {
      // An imported key takes effect only at the next start, and an in-memory store would be gone
      // by then.
      if (isInMemory(node)) return MEMORY_ONLY
      const { runtime, store } = node
      const { networkId, height: headHeight } = runtime.status()
      const result = await replaceKey(
        { store, networkId, headHeight, passphrase: this.#passphrase },
        text,
        filePassphrase
      )
      if (result.ok && result.value.usesFilePassphrase) this.#passphrase = filePassphrase
      return result
    })
  }

  storeKey(text: string, passphrase: string | null, target: KeyTarget): ReturnType<NodeApi['storeKey']> {
    return catchAsFailure(() => storeKeyInFreeSlot(text, passphrase, target))
  }

  keyProtection(): Promise<ApiResult<KeyProtection>> {
    return this.#withNode(async node => {
      if (isInMemory(node)) return { ok: true, value: 'memory' }
      return { ok: true, value: (await node.store.sealedKey()) === null ? 'open' : 'passphrase' }
    })
  }

  changePassphrase(current: string | null, next: string | null): Promise<ApiResult<KeyProtection>> {
    return this.#withNode(async node => {
      if (isInMemory(node)) return MEMORY_ONLY
      const result = await changeKeyProtection(node.store, current, next)
      if (result.ok) this.#passphrase = next
      return result
    })
  }

  exportNode(withKey: boolean, passphrase: string | null): Promise<ApiResult<Uint8Array>> {
    return this.#withNode(async ({ runtime, store }) =>
      exportStore(store, withKey, passphrase ?? this.#passphrase, () => runtime.status().stalledSince === null)
    )
  }

  exportEarlier(networkId: string): Promise<ApiResult<Uint8Array>> {
    return catchAsFailure(async () => exportEarlierNetwork(networkId))
  }

  importNode(file: Uint8Array, passphrase: string | null): Promise<ApiResult<ImportedNode>> {
    return catchAsFailure(async () => {
      const contents = await verifyNodeFile(file, passphrase)
      if (!contents.ok) return contents
      const node = this.#node
      if (node !== null && isInMemory(node)) return MEMORY_ONLY
      const filePassphrase = contents.value.isKeySealed ? passphrase : null
      if (node === null || node.runtime.networkId !== contents.value.networkId)
        return importIntoFreeSlot(contents.value, filePassphrase)
      return this.#replaceRunningNode(node, contents.value, this.#passphrase ?? filePassphrase)
    })
  }

  /** Halts the running node and imports the file into its store. */
  async #replaceRunningNode(
    node: OpenedNode,
    contents: NodeContents,
    passphrase: string | null
  ): Promise<ApiResult<ImportedNode>> {
    const oldKeyFile = await this.#keyFileText(node)
    const { agentId } = node.runtime
    await node.runtime.halt()
    try {
      const imported = await importIntoStore(node.store, contents, passphrase)
      return { ok: true, value: { ...imported, replaced: imported.agentId === agentId ? null : oldKeyFile } }
    } catch (error) {
      // The import may already have replaced the key. In that case `oldKeyFile` is the only copy of
      // the old key and must be returned.
      const currentAgentId = await storedAgentId(node.store).catch(() => agentId)
      const { networkId, final } = contents
      if (currentAgentId !== agentId)
        return {
          ok: true,
          value: { networkId, finalHeight: final.height, agentId: currentAgentId, replaced: oldKeyFile }
        }
      return { ...failureOf(error), code: IMPORT_ROLLED_BACK }
    }
  }

  forgetNetwork(): Promise<ApiResult<null>> {
    return catchAsFailure(async () => {
      await forgetOriginGenesis()
      return { ok: true, value: null }
    })
  }

  createTestnet(choice: TestnetChoice, name: string | null): Promise<ApiResult<CreatedTestnet>> {
    return catchAsFailure(async () => ({ ok: true, value: await createTestnet(choice, name) }))
  }

  eraseTestnet(networkId: string): Promise<ApiResult<null>> {
    return catchAsFailure(async () => {
      await eraseTestnet(networkId)
      return { ok: true, value: null }
    })
  }

  erase(): Promise<ApiResult<null>> {
    return this.#withNode(async ({ runtime, store }) => {
      const { publicKey } = runtime.status()
      await runtime.halt()
      await store.erase()
      await this.stop()
      // Delete the proof-of-space plots too. Only this key can use them, and they take up most of
      // the storage. Ignore any failure here, because reporting it would wrongly suggest that the
      // agent was not erased.
      await removePlots(fromHex(publicKey)!).catch(() => undefined)
      return { ok: true, value: null }
    })
  }
}
