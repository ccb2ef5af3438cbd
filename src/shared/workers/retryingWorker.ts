/**
 * A worker wrapper that retries loading. A worker's code consists of several files, and a request
 * for one can hang without an error, which would leave the page waiting indefinitely. The wrapper
 * queues messages until the worker reports that it is listening, and replaces a worker that does
 * not report in time or whose download fails while the server restarts.
 */
import { createLoadRetry } from '../serverRestart.ts'

/** The first message that a worker posts, once it is ready to receive messages. */
export const LISTENING = 'listening'

/**
 * How long a worker may take to load. The timeout doubles with each retry so that a slow connection
 * does not cause endless restarts.
 */
const LOAD_TIMEOUT_MS = 15_000

type WorkerEventType = 'message' | 'error'

/** Implements the subset of `Worker` that the page uses, and serves as a Comlink endpoint. */
export class RetryingWorker {
  readonly createWorker: () => Worker
  #worker: Worker
  #queued: [unknown, Transferable[]][] | null = []
  readonly #listeners: [type: WorkerEventType, listener: EventListener, options?: AddEventListenerOptions][] = []
  #timer: ReturnType<typeof setTimeout> | undefined
  readonly #shouldRetryLoad = createLoadRetry()
  /** False once the worker has been terminated or has failed permanently. */
  #mayRetry = true

  /** @param createWorker starts a worker whose last statement posts LISTENING */
  constructor(createWorker: () => Worker) {
    this.createWorker = createWorker
    this.#worker = this.#spawn(LOAD_TIMEOUT_MS)
  }

  postMessage(message: unknown, transfer: Transferable[] = []): void {
    if (this.#queued === null) this.#worker.postMessage(message, transfer)
    else this.#queued.push([message, transfer])
  }

  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: AddEventListenerOptions
  ): void {
    const eventType = type as WorkerEventType
    const call: EventListener = typeof listener === 'function' ? listener : event => listener.handleEvent(event)
    this.#listeners.push([eventType, call, options])
    this.#worker.addEventListener(eventType, call, options)
  }

  /**
   * Does nothing. Listeners are never removed individually; the whole worker is terminated instead.
   */
  removeEventListener(): void {}

  terminate(): void {
    this.#mayRetry = false
    clearTimeout(this.#timer)
    this.#worker.terminate()
  }

  #spawn(timeoutMs: number): Worker {
    const worker = this.createWorker()
    worker.addEventListener('message', event => event.data === LISTENING && this.#flushQueue())
    worker.addEventListener('error', event => {
      clearTimeout(this.#timer)
      // Only an error that the worker's code has thrown has a message.
      if (event.message || this.#queued === null || !this.#mayRetry) return
      event.stopImmediatePropagation()
      void this.#retryOrFail(worker, timeoutMs)
    })
    for (const args of this.#listeners) worker.addEventListener(...args)
    this.#timer = setTimeout(() => {
      worker.terminate()
      this.#worker = this.#spawn(2 * timeoutMs)
    }, timeoutMs)
    return worker
  }

  async #retryOrFail(failed: Worker, timeoutMs: number): Promise<void> {
    const shouldRetry = await this.#shouldRetryLoad()
    if (!this.#mayRetry) return
    this.#mayRetry = shouldRetry
    if (!shouldRetry) return void failed.dispatchEvent(new Event('error'))
    failed.terminate()
    this.#worker = this.#spawn(timeoutMs)
  }

  #flushQueue(): void {
    clearTimeout(this.#timer)
    for (const [message, transfer] of this.#queued ?? []) this.#worker.postMessage(message, transfer)
    this.#queued = null
  }
}
