/**
 * A worker wrapper that retries loading. A worker's code consists of several files, and a request
 * for one can hang without an error, which would leave the page waiting indefinitely. The wrapper
 * queues messages until the worker reports that it is listening, and replaces a worker that does
 * not report in time.
 */

/** The first message that a worker posts, once it is ready to receive messages. */
export const LISTENING = 'listening'

/**
 * How long a worker may take to load. The timeout doubles with each retry so that a slow connection
 * does not cause endless restarts.
 */
const PATIENCE_MS = 15_000

type Heard = 'message' | 'error'

/** Implements the subset of `Worker` that the page uses, and serves as a Comlink endpoint. */
export class SurelyWorker {
  #worker: Worker
  #held: [unknown, Transferable[]][] | null = []
  readonly #listeners: [type: Heard, listener: EventListener, options?: AddEventListenerOptions][] = []
  #timer: ReturnType<typeof setTimeout> | undefined

  /** @param createWorker starts a worker whose last statement posts LISTENING */
  constructor(readonly make: () => Worker) {
    this.#worker = this.#begin(PATIENCE_MS)
  }

  postMessage(message: unknown, transfer: Transferable[] = []): void {
    if (this.#held === null) this.#worker.postMessage(message, transfer)
    else this.#held.push([message, transfer])
  }

  addEventListener(type: string, listener: EventListenerOrEventListenerObject, options?: AddEventListenerOptions): void {
    const heard = type as Heard
    const call: EventListener = typeof listener === 'function' ? listener : event => listener.handleEvent(event)
    this.#listeners.push([heard, call, options])
    this.#worker.addEventListener(heard, call, options)
  }

  /**
   * Does nothing. Listeners are never removed individually; the whole worker is terminated instead.
   */
  removeEventListener(): void {}

  terminate(): void {
    clearTimeout(this.#timer)
    this.#worker.terminate()
  }

  #begin(patienceMs: number): Worker {
    const worker = this.make()
    worker.addEventListener('message', event => event.data === LISTENING && this.#release())
    worker.addEventListener('error', () => clearTimeout(this.#timer))
    for (const args of this.#listeners) worker.addEventListener(...args)
    this.#timer = setTimeout(() => {
      worker.terminate()
      this.#worker = this.#begin(2 * patienceMs)
    }, patienceMs)
    return worker
  }

  #release(): void {
    clearTimeout(this.#timer)
    for (const [message, transfer] of this.#held ?? []) this.#worker.postMessage(message, transfer)
    this.#held = null
  }
}
