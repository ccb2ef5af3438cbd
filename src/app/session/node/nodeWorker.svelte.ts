/** The worker in which this tab's node runs, from its preloading to its termination. */
import type { NodeApi } from '#shared/api'
import type { Connection } from '#shared/workers/client'
import type { SessionEnvironment } from '../environment.ts'
import { PendingRequests } from './nodeClient.ts'

/**
 * How long to wait for the worker to stop. Closing the store and telling peers that the node is
 * leaving normally take milliseconds.
 */
const STOP_TIMEOUT_MS = 3000

interface OpenedWorker {
  connection: Connection<NodeApi>
  close(): void
}

export class NodeWorker {
  /** Whether the node's worker has been silent for a long time. It may have ended, or may only be busy. */
  isUnresponsive = $state(false)
  readonly #environment: SessionEnvironment
  readonly #requests = new PendingRequests()
  #current: OpenedWorker | null = null
  /** A worker that was opened ahead of the next start. */
  #preloaded: Promise<OpenedWorker> | null = null

  constructor(environment: SessionEnvironment) {
    this.#environment = environment
  }

  /** Null unless a worker has been adopted and is still open. */
  get api(): NodeApi | null {
    return this.#current && this.#current.connection.api
  }

  preload(): void {
    if (this.#preloaded) return
    const preloaded = (this.#preloaded = this.#openNew())
    // Ignore a failure here. The real start opens a new worker and reports any error.
    const discard = () => this.#preloaded === preloaded && (this.#preloaded = null)
    preloaded.then(({ connection }) => connection.onFailure(discard), discard)
  }

  /** Returns the preloaded worker or a new one, which the caller must adopt or close. */
  open(): Promise<OpenedWorker> {
    const opened = this.#preloaded ?? this.#openNew()
    this.#preloaded = null
    return opened
  }

  async #openNew(): Promise<OpenedWorker> {
    const rtc = await this.#environment.rtcWire()
    const connection = this.#environment.backend.openNode(rtc?.port ?? null)
    const close = (): void => {
      connection.close()
      rtc?.stop()
    }
    return { connection, close }
  }

  adopt(worker: OpenedWorker, onFailure: (message: string) => void): NodeApi {
    this.#current = worker
    worker.connection.onFailure(onFailure)
    worker.connection.onSilence?.(isSilent => (this.isUnresponsive = isSilent))
    return worker.connection.api
  }

  /** @returns the worker's response, or null if the worker is closed first */
  wait<T>(response: Promise<T>): Promise<T | null> {
    return this.#requests.wait(response)
  }

  /** A hung worker must not block the page, so this gives up after a timeout. The store survives a `close` then. */
  async stopNode(): Promise<void> {
    const timeout = new Promise(resolve => setTimeout(resolve, STOP_TIMEOUT_MS))
    await Promise.race([this.api?.stop(), timeout])
  }

  close(): void {
    this.#requests.cancelAll()
    this.isUnresponsive = false
    this.#current?.close()
    this.#current = null
  }
}
