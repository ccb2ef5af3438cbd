/** Stores the journal of a node's own transactions. Changes during a write are combined into the next. */
import type { Clock } from '../../clock'
import type { NodeStore } from '../../ports'

/** The longest that a submission waits for a store that does not answer. The transaction is already sent. */
const MAX_WAIT_MS = 2000

export class JournalWriter {
  /** The newest text, until its write begins. */
  #unwritten: string | null = null
  #writes: Promise<void> = Promise.resolve()

  constructor(
    readonly store: Pick<NodeStore, 'keepJournal'>,
    readonly clock: Clock,
    readonly warn: (text: string) => void
  ) {}

  write(text: string): void {
    if (this.#unwritten === null) this.#writes = this.#writes.then(() => this.#writeNewest())
    this.#unwritten = text
  }

  /** A failed write is not retried, because the next change writes the whole journal again. */
  async #writeNewest(): Promise<void> {
    const text = this.#unwritten!
    this.#unwritten = null
    await this.store
      .keepJournal(text)
      .catch((error: unknown) => this.warn(`failed to store this node's pending transactions: ${String(error)}`))
  }

  /** Resolves when everything given to `write` so far is stored, or the store has failed. */
  written(): Promise<void> {
    return new Promise(resolve => {
      const cancel = this.clock.after(MAX_WAIT_MS, resolve)
      void this.#writes.then(cancel).then(resolve)
    })
  }

  /** Waits for the last write, however long it takes. */
  end(): Promise<void> {
    return this.#writes
  }
}
