/** Tells the user what a starting node is waiting for when the browser's storage is slow. */

/**
 * How long a storage operation may take before the user is told about the wait. Storage normally
 * responds within milliseconds.
 */
const SLOW_STORAGE_MS = 3_000

const WAITING_FOR_DATABASE =
  'Waiting for the browser’s storage, where your agent is kept. The device may be busy. If this takes long, close other tabs of this site or restart the browser.'

const WAITING_FOR_TAB =
  'Waiting for another tab that holds this agent and does not respond. Switch to that tab or close it.'

export class StorageWait {
  private readonly warn: (message: string) => void
  private readonly onProgress: (message: string) => void
  #timer: ReturnType<typeof setTimeout> | undefined
  #hasWarned = false

  /**
   * @param onProgress called when a slow storage step has finished, so that its warning can be
   *   cleared
   */
  constructor(warn: (message: string) => void, onProgress: (message: string) => void) {
    this.warn = warn
    this.onProgress = onProgress
  }

  /** Waits for one storage step without a time limit, and warns if it is slow. */
  async for<T>(step: Promise<T>): Promise<T> {
    this.#timer = setTimeout(() => this.#showWarning(WAITING_FOR_DATABASE), SLOW_STORAGE_MS)
    const result = await step.finally(() => clearTimeout(this.#timer))
    if (this.#hasWarned) this.onProgress('The browser’s storage has answered.')
    this.#hasWarned = false
    return result
  }

  /**
   * Warns immediately that the current step is waiting for another tab rather than for the
   * database.
   */
  warnBlockedByTab(): void {
    clearTimeout(this.#timer)
    this.#showWarning(WAITING_FOR_TAB)
  }

  #showWarning(message: string): void {
    this.#hasWarned = true
    this.warn(message)
  }
}
