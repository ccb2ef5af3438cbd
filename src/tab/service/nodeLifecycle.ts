/**
 * The life cycle of the single node in this worker. Listeners may subscribe before the node has
 * started.
 */
import type { AgentInUseFailure, LockedFailure, StartResult, StartOptions } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { encodeRowDeltas } from '#shared/workers/changedRows'
import { LOST_AGENT_MESSAGE } from '#shared/workers/lostAgent'
import type { EventView } from '#shared/views/events'
import type { Update } from '#shared/views/update'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { goodbyeHelps, isAwaitedByAuthority } from '#node/recovery/goodbye'
import { enableLibp2pLogging } from '#platform/libp2p/logging'
import { sayGoodbye } from '#platform/network/sayGoodbye'
import { NonceReservation } from '../nonceReservation.ts'
import { openNode } from '../openNode.ts'
import type { KeyedStore, OpenedNode } from '../openNode.ts'
import { roomHistoryOf } from '../roomHistory.ts'
import { AgentInUseError, failureOf, LockedKeyError, startFailureOf } from '../startFailure.ts'

/** How long a node that the user stops tries to reach the authority with its goodbye. */
const GOODBYE_TIMEOUT_MS = 3000

type Listener = (update: Update) => void | Promise<void>

export const NOT_STARTED: ApiFailure = {
  ok: false,
  code: 'not-started',
  message: 'This tab is not running a node yet. Press “Take part” first.'
}

/** Runs `work` and converts anything that it throws into a failure result. */
export async function catchAsFailure<T>(work: () => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
  try {
    return await work()
  } catch (error) {
    return failureOf(error)
  }
}

export class NodeLifecycle {
  readonly rtcPort: Promise<MessagePort | null>
  /** Set as soon as the starting node has opened its key. */
  keyedStore: KeyedStore | undefined
  /**
   * The passphrase of the stored key, or null if the key is unencrypted. It is retained because
   * imported and exported keys are encrypted with it too.
   */
  passphrase: string | null = null
  readonly nonce = new NonceReservation(isReserved => this.fullRuntime?.reserveNonce(isReserved))
  /** Resolves once the node has stopped because its key runs somewhere else. */
  readonly keyRunsElsewhere: Promise<void>
  #reportKeyRunsElsewhere!: () => void
  #node: OpenedNode | null = null
  #starting = false
  readonly #listeners = new Map<number, { listener: Listener; runtimeId: number | null }>()
  #nextId = 1
  #eventSeq = 0
  #socialWatched = false

  constructor(rtcPort: Promise<MessagePort | null>) {
    this.rtcPort = rtcPort
    this.keyRunsElsewhere = new Promise(resolve => (this.#reportKeyRunsElsewhere = resolve))
  }

  /** Null while no node is running. */
  get node(): OpenedNode | null {
    return this.#node
  }

  /** The full node's runtime, or null if no node is running or it is a light node. */
  get fullRuntime(): NodeRuntime | null {
    const runtime = this.#node?.runtime
    return runtime !== undefined && 'agent' in runtime ? runtime : null
  }

  /**
   * Runs `operation` on the node. Returns NOT_STARTED if there is no node, and converts exceptions
   * such as store errors into failure results.
   */
  async withNode<T>(operation: (node: OpenedNode) => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
    const node = this.#node
    return node === null ? NOT_STARTED : catchAsFailure(() => operation(node))
  }

  async start(options: StartOptions): Promise<StartResult | LockedFailure | AgentInUseFailure> {
    if (this.#node !== null) return { ok: true, value: this.#node.runtime.status() }
    if (this.#starting) return { ok: false, code: 'starting', message: 'The node is already starting.' }
    this.#starting = true
    if (options.page.debug) enableLibp2pLogging(options.page.debug)
    // Clear anything left over from a failed start.
    this.keyedStore = undefined
    try {
      const onProgress = (message: string, keyedStore = this.keyedStore) => {
        this.keyedStore = keyedStore
        this.#emitEvent(message)
      }
      this.#node = await openNode(options, await this.rtcPort, {
        onProgress,
        warn: message => this.#emitEvent(message, 'warning'),
        onLost: () => this.#onSlotLost(),
        onKeyRunsElsewhere: () => this.#onKeyRunsElsewhere(options)
      })
      if (options.cut?.length) this.#node.runtime.cut(options.cut)
      this.passphrase = (await this.#node.store.sealedKey()) === null ? null : options.passphrase
      for (const entry of this.#listeners.values()) entry.runtimeId = this.#node.runtime.subscribe(entry.listener)
      if (this.#socialWatched) await this.#node.runtime.watchSocial(true)
      // The first call starts recording the received messages for the lab's replay of the room.
      roomHistoryOf(this.#node, 0)
      return { ok: true, value: this.#node.runtime.status(), place: this.#node.slotName }
    } catch (error) {
      if (error instanceof AgentInUseError) return { ...failureOf(error), nextName: error.nextName }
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
    reportError(new Error(LOST_AGENT_MESSAGE))
  }

  /** A node without a user has no screen that waits for this news, so it fails like any worker. */
  #onKeyRunsElsewhere({ isUnattended }: StartOptions): void {
    void this.stop()
    this.#reportKeyRunsElsewhere()
    if (isUnattended) reportError(new Error('This key is running somewhere else. Stop it there, and try again.'))
  }

  async stop(): Promise<void> {
    const node = this.#node
    this.#node = null
    this.keyedStore = undefined
    this.passphrase = null
    for (const entry of this.#listeners.values()) entry.runtimeId = null
    await node?.runtime.stop()
    await node?.release()
  }

  async leave(canWait = false): Promise<void> {
    await this.nonce.released
    if (this.#node === null) return
    const { runtime, network } = this.#node
    const status = runtime.status()
    if (canWait && isAwaitedByAuthority(status)) await sayGoodbye(runtime, network, GOODBYE_TIMEOUT_MS)
    else if (goodbyeHelps(status)) await runtime.submit({ kind: 'leave' }, 'agent')
  }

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

  async watchSocial(on: boolean): Promise<void> {
    this.#socialWatched = on
    await this.#node?.runtime.watchSocial(on)
  }
}
