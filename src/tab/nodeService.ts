/**
 * Implements `NodeApi` for the single node in this worker. Listeners may subscribe before the node
 * has started.
 */
import type { AgentProgram } from '../agent/config/config'
import { IMPORT_UNDONE } from '../bridge/api'
import { fromHex } from '../core/bytes'
import type {
  ClassAnswer,
  ClassAsk,
  Failure,
  ImportedNode,
  KeyProtection,
  LockedFailure,
  NodeApi,
  Result,
  SharedCheckpoint,
  Started,
  StartOptions,
  TransactionIntent
} from '../bridge/api'
import type { BlockAudit, BlockCheck } from '../bridge/audit'
import { sendingChanged } from '../bridge/changedBlocks'
import type { MemeDraft, MemeInspection, MemePage, MemeView } from '../bridge/memes'
import type { RoomPast } from '../bridge/past'
import type { DiscardedHistory, ResubmissionReport } from '../bridge/resubmission'
import type { SpaceView, SpaceWish } from '../bridge/space'
import type { BlockDetail, DryRunRow, EventView, MiningStatus, Status, Update } from '../bridge/views'
import type { NodeContents } from '../node/disk/nodeFile'
import type { NodeRuntime } from '../node/runtime'
import { goodbyeHelps } from '../node/recovery/goodbye'
import type { LightSocial } from '../node/light/lightSocial'
import type { Gallery } from '../node/social/gallery'
import type { OwnAgent } from '../node/turns/ownAgent'
import { forgetOriginGenesis } from '../platform/browser/originDb'
import { enableLibp2pLogging } from '../platform/libp2p/logging'
import { inClass, inWords } from './classroom'
import { changed } from './keyProtection'
import { agentIn, exportEarlier, exportFrom, keepIn, keepInFreeSlot, keyFileOf, readFile, replaceKey } from './nodeFiles'
import { openNode } from './openNode'
import type { Keyed, OpenedNode } from './openNode'
import { removePlots } from './openPlots'
import { pastOf } from './past'
import { failureOf, LockedKey, startFailureOf } from './startFailure'

type Listener = (update: Update) => void | Promise<void>

const NOT_STARTED: Failure = { ok: false, code: 'not-started', message: 'This tab is not running a node yet. Press “Take part” first.' }
const NOTHING_KEPT: Failure = {
  ok: false,
  code: 'denied',
  message: 'This node runs in memory only, so the change would be lost. Allow site data for this address and reload first.'
}
const LIGHT: Failure = { ok: false, code: 'light', message: 'A light node does not propose blocks, so it cannot run an agent. Switch to a full node on the Node screen first.' }

const LIGHT_SPACE: Failure = {
  ok: false,
  code: 'light',
  message: 'A light node does not propose blocks, so it cannot use plots. Switch to a full node on the Node screen first.'
}

const isInMemory = ({ place }: OpenedNode): boolean => place === null

/** Runs `work` and converts anything that it throws into a failure result. */
async function settled<T>(work: () => Promise<Result<T>>): Promise<Result<T>> {
  try {
    return await work()
  } catch (error) {
    return failureOf(error)
  }
}

export class NodeService implements NodeApi {
  #node: OpenedNode | null = null
  #keyed: Keyed | undefined
  #starting = false
  readonly #listeners = new Map<number, { listener: Listener; inner: number | null }>()
  #nextId = 1
  #steps = 0
  /**
   * The passphrase of the stored key, or null if the key is unencrypted. It is retained because an
   * imported key must be encrypted with it too.
   */
  #passphrase: string | null = null
  #socialWatched = false

  constructor(readonly rtcPort: Promise<MessagePort | null>) {}

  // ------------------------------------------------------------------------------------- Lifecycle

  async start(options: StartOptions): Promise<Started | LockedFailure> {
    if (this.#node !== null) return { ok: true, value: this.#node.runtime.status() }
    if (this.#starting) return { ok: false, code: 'starting', message: 'The node is already starting.' }
    this.#starting = true
    if (options.page.debug) enableLibp2pLogging(options.page.debug)
    // Clear anything left over from a failed start.
    this.#keyed = undefined
    try {
      const tell = (sentence: string, keyed = this.#keyed) => {
        this.#keyed = keyed
        this.#tell(sentence)
      }
      this.#node = await openNode(options, await this.rtcPort, { tell, warn: sentence => this.#tell(sentence, 'warning'), onLost: () => this.#lost() })
      this.#passphrase = (await this.#node.store.sealedKey()) === null ? null : options.passphrase
      for (const entry of this.#listeners.values()) entry.inner = this.#node.runtime.subscribe(entry.listener)
      if (this.#socialWatched) await this.#node.runtime.watchSocial(true)
      // The first call starts the recording that "Look back" shows.
      pastOf(this.#node, 0)
      return { ok: true, value: this.#node.runtime.status(), place: this.#node.place }
    } catch (error) {
      return error instanceof LockedKey ? { ...failureOf(error), agent: error.agent } : startFailureOf(error)
    } finally {
      this.#starting = false
    }
  }

  #tell(text: string, kind: EventView['kind'] = 'sync'): void {
    const event: EventView = { seq: --this.#steps, at: Date.now(), kind, text, height: null, hash: null, agents: [] }
    for (const { listener } of this.#listeners.values()) void listener({ version: 0, slices: {}, events: [event], pulses: [], droppedPulses: 0 })
  }

  /**
   * Stops the node and raises an uncaught error. The page treats it like any worker failure,
   * showing the reason and a button to retry.
   */
  #lost(): void {
    void this.stop()
    reportError(new Error('This tab no longer holds its agent: another tab took it over, or this site’s data was cleared. Try again to rejoin.'))
  }

  async stop(): Promise<void> {
    const node = this.#node
    this.#node = null
    this.#keyed = undefined
    this.#passphrase = null
    for (const entry of this.#listeners.values()) entry.inner = null
    await node?.runtime.stop()
    await node?.release()
  }

  async leave(): Promise<void> {
    const runtime = this.#node?.runtime
    if (runtime === undefined || !goodbyeHelps(runtime.status())) return
    await runtime.submit({ kind: 'leave' })
  }

  // --------------------------------------------------------------------------------------- Queries

  /**
   * Runs `operation` on the node. Returns NOT_STARTED if there is no node, and converts exceptions
   * such as store errors into failure results.
   */
  async #ask<T>(question: (node: OpenedNode) => Promise<Result<T>>): Promise<Result<T>> {
    const node = this.#node
    return node === null ? NOT_STARTED : settled(() => question(node))
  }

  get #running(): OpenedNode['runtime'] {
    if (this.#node === null) throw new Error(NOT_STARTED.message)
    return this.#node.runtime
  }

  async status(): Promise<Status> {
    return this.#running.status()
  }

  async mining(): Promise<MiningStatus> {
    return this.#running.mining()
  }

  block(heightOrHash: number | string): Promise<Result<BlockDetail>> {
    return this.#ask(({ runtime }) => runtime.block(heightOrHash))
  }

  audit(heightOrHash: number | string): Promise<Result<BlockAudit>> {
    return this.#ask(({ runtime }) => runtime.audit(heightOrHash))
  }

  checkBlock(heightOrHash: number | string): Promise<Result<BlockCheck>> {
    return this.#ask(({ runtime }) => runtime.checkBlock(heightOrHash))
  }

  past(since: number): Promise<Result<RoomPast>> {
    return this.#ask(async node => pastOf(node, since))
  }

  submit(intent: TransactionIntent): Promise<Result<{ id: string }>> {
    return this.#ask(({ runtime }) => runtime.submit(intent))
  }

  prove(subject: string): Promise<Result<string>> {
    return this.#ask(({ runtime }) => runtime.prove(subject))
  }

  checkpoint(): Promise<Result<SharedCheckpoint>> {
    return this.#ask(({ runtime }) => runtime.checkpoint())
  }

  space(wish: SpaceWish | null): Promise<Result<SpaceView>> {
    return this.#ask(async ({ runtime }) => ('space' in runtime ? runtime.space(wish) : LIGHT_SPACE))
  }

  prune(): Promise<Result<number>> {
    return this.#ask(async ({ runtime }) => ({ ok: true, value: await runtime.prune() }))
  }

  async log() {
    return this.#node?.runtime.log.lines() ?? []
  }

  async classroom(ask: ClassAsk): Promise<Result<ClassAnswer>> {
    const keyed = this.#keyed
    if (!('say' in ask)) return this.#ask(async node => inClass(node, ask))
    // Signing needs only the key, so the node can identify itself to the class while it is still
    // starting.
    return keyed === undefined ? NOT_STARTED : settled(async () => inWords(keyed, ask.say))
  }

  async cut(peerIds: string[]): Promise<void> {
    this.#node?.runtime.cut(peerIds)
  }

  // --------------------------------------------------------------------------------- Subscriptions

  async subscribe(listen: Listener): Promise<number> {
    const id = this.#nextId++
    const listener = sendingChanged(listen)
    this.#listeners.set(id, { listener, inner: this.#node?.runtime.subscribe(listener) ?? null })
    return id
  }

  async unsubscribe(id: number): Promise<void> {
    const inner = this.#listeners.get(id)?.inner
    if (inner != null) this.#node?.runtime.unsubscribe(inner)
    this.#listeners.delete(id)
  }

  async setVisible(visible: boolean): Promise<void> {
    this.#node?.runtime.setVisible(visible)
  }

  // ----------------------------------------------------------------------- Features of a full node

  /** The full node's runtime, or null if no node is running or it is a light node. */
  get #full(): NodeRuntime | null {
    const runtime = this.#node?.runtime
    return runtime !== undefined && 'agent' in runtime ? runtime : null
  }

  async watchSocial(on: boolean): Promise<void> {
    this.#socialWatched = on
    await this.#node?.runtime.watchSocial(on)
  }

  ownHistory(): Promise<Result<DiscardedHistory>> {
    return this.#ask(async () => this.#full?.ownHistory() ?? LIGHT)
  }

  resubmit(discarded: DiscardedHistory): Promise<Result<ResubmissionReport>> {
    return this.#ask(async () => this.#full?.resubmit(discarded) ?? LIGHT)
  }

  #ofAgent<T>(question: (agent: OwnAgent) => Promise<Result<T>>): Promise<Result<T>> {
    return this.#ask(async () => (this.#full === null ? LIGHT : question(this.#full.agent)))
  }

  runAgent(program: AgentProgram): Promise<Result<{ fromHeight: number }>> {
    return this.#ofAgent(agent => agent.run(program))
  }

  dryRun(program: AgentProgram): Promise<Result<DryRunRow[]>> {
    return this.#ofAgent(agent => agent.dryRun(program))
  }

  #ofGallery<T>(question: (gallery: Pick<Gallery, 'inspect' | 'meme' | 'page'> | LightSocial) => Result<T> | Promise<Result<T>>): Promise<Result<T>> {
    return this.#ask(async ({ runtime }) => question((await runtime.social()).gallery))
  }

  inspectMeme(draft: MemeDraft): Promise<Result<MemeInspection>> {
    return this.#ofGallery(gallery => gallery.inspect(draft))
  }

  memes(before: number | null): Promise<Result<MemePage>> {
    return this.#ofGallery(gallery => gallery.page(before))
  }

  meme(id: string): Promise<Result<MemeView>> {
    return this.#ofGallery(gallery => gallery.meme(id))
  }

  // -------------------------------------------------------------------------------- Keys and files

  exportKey(): Promise<Result<string>> {
    return this.#ask(async node => ({ ok: true, value: await keyFileText(node) }))
  }

  importKey(text: string): Promise<Result<{ agentId: string; replaced: string | null }>> {
    return this.#ask(async node => {
      // The key takes effect at the next start, which a store in memory does not survive.
      if (isInMemory(node)) return NOTHING_KEPT
      const { runtime, store } = node
      return replaceKey(store, text, runtime.networkId, runtime.status().height, this.#passphrase)
    })
  }

  keyProtection(): Promise<Result<KeyProtection>> {
    return this.#ask(async node => {
      if (isInMemory(node)) return { ok: true, value: 'memory' }
      return { ok: true, value: (await node.store.sealedKey()) === null ? 'open' : 'passphrase' }
    })
  }

  changePassphrase(current: string | null, next: string | null): Promise<Result<KeyProtection>> {
    return this.#ask(async node => {
      if (isInMemory(node)) return NOTHING_KEPT
      const result = await changed(node.store, current, next)
      if (result.ok) this.#passphrase = next
      return result
    })
  }

  exportNode(withKey: boolean, passphrase: string | null): Promise<Result<Uint8Array>> {
    return this.#ask(async ({ runtime, store }) => exportFrom(store, withKey, passphrase, () => runtime.status().stalledSince === null))
  }

  exportEarlier(networkId: string): Promise<Result<Uint8Array>> {
    return settled(async () => exportEarlier(networkId))
  }

  importNode(file: Uint8Array, passphrase: string | null): Promise<Result<ImportedNode>> {
    return settled(async () => {
      const contents = await readFile(file, passphrase)
      if (!contents.ok) return contents
      const node = this.#node
      if (node !== null && isInMemory(node)) return NOTHING_KEPT
      if (node === null || node.runtime.networkId !== contents.value.networkId) return keepInFreeSlot(contents.value)
      return this.#replace(node, contents.value)
    })
  }

  /** Halts the running node and imports the file into its store. */
  async #replace(node: OpenedNode, contents: NodeContents): Promise<Result<ImportedNode>> {
    const before = await keyFileText(node)
    const { agentId } = node.runtime
    await node.runtime.halt()
    try {
      const imported = await keepIn(node.store, contents, this.#passphrase)
      return { ok: true, value: { ...imported, replaced: imported.agentId === agentId ? null : before } }
    } catch (error) {
      // The import may already have replaced the key. In that case `oldKeyFile` is the only copy of
      // the old key and must be returned.
      const present = await agentIn(node.store).catch(() => agentId)
      const { networkId, final } = contents
      if (present !== agentId) return { ok: true, value: { networkId, finalHeight: final.height, agentId: present, replaced: before } }
      return { ...failureOf(error), code: IMPORT_UNDONE }
    }
  }

  forgetNetwork(): Promise<Result<null>> {
    return settled(async () => {
      await forgetOriginGenesis()
      return { ok: true, value: null }
    })
  }

  erase(): Promise<Result<null>> {
    return this.#ask(async ({ runtime, store }) => {
      const { publicKey } = runtime.status()
      await runtime.halt()
      await store.erase()
      await this.stop()
      // Delete the plots too, since only this key can use them and they take up most of the
      // storage. Ignore failures, which would wrongly suggest that the agent was not erased.
      await removePlots(fromHex(publicKey)!).catch(() => undefined)
      return { ok: true, value: null }
    })
  }
}

const keyFileText = async ({ store, runtime }: OpenedNode): Promise<string> => keyFileOf(store, runtime.networkId)
