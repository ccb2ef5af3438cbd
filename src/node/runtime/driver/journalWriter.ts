/** Stores the journal of a node's own transactions. Changes during a write are combined into the next. */
import type { Clock } from '../../clock.ts'
import type { NodeStore } from '../../ports.ts'

/** The longest that a submission waits for a store that fails or does not answer. The transaction is already sent. */
const MAX_WAIT_MS = 2000
/** The first delay before a failed write is repeated. It is short enough for a submission to see several attempts. */
const FIRST_RETRY_MS = 100
/** The delay doubles up to this, so that a full disk is not written to all the time. */
const MAX_RETRY_MS = 5000

export class JournalWriter {
  readonly store: Pick<NodeStore, 'keepJournal'>
  readonly clock: Clock
  readonly warn: (text: string) => void
  /** The newest text. Texts are numbered from 1. */
  #newest = { number: 0, text: '' }
  #storedNumber = 0
  #writes: Promise<void> = Promise.resolve()
  #isQueued = false
  /** The delay after the latest write, or 0 if that succeeded. */
  #retryMs = 0
  #cancelRetry: (() => void) | null = null
  /** For each submission that waits, the number of the text that it needs. */
  readonly #waiting = new Map<() => void, number>()

  constructor(store: Pick<NodeStore, 'keepJournal'>, clock: Clock, warn: (text: string) => void) {
    this.store = store
    this.clock = clock
    this.warn = warn
  }

  write(text: string): void {
    this.#newest = { number: this.#newest.number + 1, text }
    this.#queue()
  }

  #queue(): void {
    if (!this.#isQueued) this.#writes = this.#writes.then(() => this.#writeNewest())
    this.#isQueued = true
  }

  async #writeNewest(): Promise<void> {
    const { number, text } = this.#newest
    this.#isQueued = false
    this.#cancelRetry?.()
    if (number === this.#storedNumber) return
    try {
      await this.store.keepJournal(text)
    } catch (error) {
      if (this.#retryMs === 0)
        this.warn(`failed to store this node's pending transactions, and will try again: ${String(error)}`)
      this.#retryMs = Math.min(MAX_RETRY_MS, 2 * this.#retryMs || FIRST_RETRY_MS)
      this.#cancelRetry = this.clock.after(this.#retryMs, () => this.#queue())
      return
    }
    this.#storedNumber = number
    this.#retryMs = 0
    for (const [notify, needed] of this.#waiting) if (needed <= number) notify()
  }

  /** Resolves with whether everything given to `write` so far has been stored in time. */
  async written(): Promise<boolean> {
    const needed = this.#newest.number
    // After many failures, the next attempt would come later than the submission waits.
    if (this.#retryMs > FIRST_RETRY_MS) {
      this.#retryMs = FIRST_RETRY_MS
      this.#queue()
    }
    if (needed > this.#storedNumber)
      await new Promise<void>(resolve => {
        const notify = (): void => {
          cancel()
          this.#waiting.delete(notify)
          resolve()
        }
        const cancel = this.clock.after(MAX_WAIT_MS, notify)
        this.#waiting.set(notify, needed)
      })
    return needed <= this.#storedNumber
  }

  /** Makes a last attempt if one is needed, and waits for it, however long it takes. */
  async end(): Promise<void> {
    this.#queue()
    await this.#writes
    this.#cancelRetry?.()
    for (const notify of this.#waiting.keys()) notify()
  }
}
