/**
 * Stands in the page for the light node in a worker. The worker can be replaced at any time, and the
 * calls and subscriptions then continue with the next one.
 */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import { STOPPED } from '../failures.ts'
import { LIGHT_NODE_CALLS } from '../nodeSource.ts'
import type { LightNodeCalls, LightNodeSource } from '../nodeSource.ts'
import { copyArgument } from '../plainArguments.ts'
import type { Call, Session, Snapshot, WorkerCalls, WorkerMessage, WorkerOptions } from './messages.ts'

/** The id of each worker's first call. */
const START_ID = 0

const INTERRUPTED: ApiFailure = {
  ok: false,
  code: 'interrupted',
  message:
    'The node was suspended or stopped before it had confirmed this transaction. Look for it in transactions() before you send it again.'
}

const LOST_WHILE_STARTING: ApiFailure = {
  ok: false,
  code: 'worker-failed',
  message:
    "The node's worker ended or stopped responding while it started, perhaps for lack of memory. Start a new node."
}

export interface WorkerHandle {
  post(call: Call): void
  terminate(): void
}

export interface WorkerListener {
  onMessage(message: WorkerMessage): void
  onFailure(failure: ApiFailure): void
  /** The worker has ended without an error, or has been silent for too long. */
  onLost(): void
}

export interface RemoteNodeHost {
  startWorker(listener: WorkerListener): WorkerHandle
  onStarted(session: Session): void
  /** Called if the node fails after its first start. It has then stopped. */
  onFailure(failure: ApiFailure): void
}

interface PendingCall {
  call: Call
  resolve(result: ApiResult<unknown>): void
  isSent: boolean
}

export class RemoteNode {
  private readonly options: WorkerOptions
  private readonly host: RemoteNodeHost
  readonly #pending = new Map<number, PendingCall>()
  readonly #subscribers = new Set<number>()
  #nextId = 1
  #worker: WorkerHandle | null = null
  /** Whether the current worker's node has started. Until then, calls wait in the page. */
  #isReady = false
  #hasEnded = false
  #session: Session | null = null
  #snapshot = {} as Snapshot

  /** It is usable once `start` has succeeded. */
  readonly source: LightNodeSource = {
    ...(Object.fromEntries(
      LIGHT_NODE_CALLS.map(method => [method, (...args: unknown[]) => this.#call(method, args)])
    ) as unknown as LightNodeCalls),
    status: () => this.#snapshot.status,
    transactions: () => [...this.#snapshot.transactions],
    subscribe: listener => {
      const id = this.#nextId++
      this.#subscribers.add(id)
      void this.#deliverUpdates(id, listener)
      return id
    },
    unsubscribe: id => {
      this.#subscribers.delete(id)
      void this.#call('unsubscribe', [id])
    }
  }

  constructor(options: WorkerOptions, host: RemoteNodeHost) {
    this.options = options
    this.host = host
  }

  async start(): Promise<ApiResult<Session>> {
    const started = this.#call('start', [])
    this.resume()
    const result = await started
    // This subscriber keeps the snapshot current.
    if (result.ok) this.source.subscribe(() => undefined)
    return result as ApiResult<Session>
  }

  /** Ends the worker at once. Calls wait until `resume`. */
  suspend(): void {
    this.#worker?.terminate()
    this.#worker = null
    if (this.#isReady && !this.#hasEnded) this.#snapshot.status = unproved(this.#snapshot.status)
    this.#isReady = false
    for (const [id, pending] of this.#pending) {
      // The node signs and sends this at once, so it must not be repeated. The outbox's calls may be.
      if (pending.isSent && pending.call.method === 'submit') this.#settle(id, INTERRUPTED)
      else if (pending.call.method === 'stop') this.#settle(id, STOPPED)
      pending.isSent = false
    }
  }

  /** Starts a worker, unless there is one or the node has stopped. */
  resume(): void {
    if (this.#worker !== null || this.#hasEnded) return
    const worker: WorkerHandle = (this.#worker = this.host.startWorker({
      onMessage: message => this.#worker === worker && this.#receive(message),
      onFailure: failure => this.#worker === worker && this.#fail(failure),
      onLost: () => this.#worker === worker && this.#replaceLostWorker()
    }))
    const slotName = this.#session?.slotName ?? this.options.slotName
    this.#post({ id: START_ID, method: 'start', args: [{ ...this.options, slotName }, this.#session] })
  }

  async stop(): Promise<void> {
    if (this.#isReady) await this.#call('stop', [])
    this.#end(STOPPED)
  }

  #call(method: keyof WorkerCalls, args: unknown[]): Promise<ApiResult<unknown>> {
    if (this.#hasEnded) return Promise.resolve(STOPPED)
    return new Promise(resolve => {
      const call = { id: method === 'start' ? START_ID : this.#nextId++, method, args }
      const pending = { call, resolve, isSent: false }
      this.#pending.set(call.id, pending)
      if (this.#isReady) this.#send(pending)
    })
  }

  #send(pending: PendingCall): void {
    pending.isSent = true
    this.#post(pending.call)
  }

  #post({ id, method, args }: Call): void {
    const copy = copyArgument(method, args)
    if (copy.ok) this.#worker!.post({ id, method, args: copy.value })
    else this.#settle(id, copy)
  }

  #settle(id: number, result: ApiResult<unknown>): void {
    this.#pending.get(id)?.resolve(result)
    this.#pending.delete(id)
  }

  #receive(message: WorkerMessage): void {
    if (message.type === 'slot-lost') {
      this.suspend()
      return this.resume()
    }
    const { id, result, snapshot } = message
    this.#snapshot = { ...this.#snapshot, ...snapshot }
    if (id !== START_ID) return this.#settle(id, result)
    if (!result.ok) return this.#fail(result)
    this.#session = result.value as Session
    this.#isReady = true
    this.host.onStarted(this.#session)
    this.#settle(id, result)
    for (const pending of this.#pending.values()) this.#send(pending)
  }

  /** A worker that did not survive its own start is not replaced, because the next would fare no better. */
  #replaceLostWorker(): void {
    if (!this.#isReady) return this.#fail(LOST_WHILE_STARTING)
    this.suspend()
    this.resume()
  }

  #fail(failure: ApiFailure): void {
    this.#end(failure)
    if (this.#session !== null) this.host.onFailure(failure)
  }

  #end(failure: ApiFailure): void {
    this.#hasEnded = true
    this.suspend()
    for (const id of this.#pending.keys()) this.#settle(id, failure)
  }

  /** Asks for each update only when the listener has handled the last, so the node merges them for a slow one. */
  async #deliverUpdates(id: number, listener: (update: Update) => void | Promise<void>): Promise<void> {
    while (this.#subscribers.has(id)) {
      const update = await this.#call('nextUpdate', [id])
      if (!update.ok) return
      if (this.#subscribers.has(id)) await listener(update.value as Update)
    }
  }
}

/** The next worker must catch up and prove its record again, and a `submit` must wait for that. */
const unproved = (status: Status): Status => ({
  ...status,
  isCurrent: false,
  registration: { ...status.registration, registeredAt: null }
})
