/** The store of an outbox that shares it with no other. It holds the open entries in memory. */
import { EMPTY_HEAD, keyOf } from './outboxStore.ts'
import type { OutboxEntry, OutboxHead, OutboxStore } from './outboxStore.ts'

export interface OutboxContents {
  head: OutboxHead
  open: OutboxEntry[]
}

export class PrivateOutboxStore implements OutboxStore {
  private readonly save?: (contents: OutboxContents) => Promise<void>
  #contents: OutboxContents
  #lastCall: Promise<unknown> = Promise.resolve()
  #isClosed = false

  /** @param save makes the contents durable. A change takes effect only if it succeeds. */
  constructor(
    contents: OutboxContents = { head: EMPTY_HEAD, open: [] },
    save?: (contents: OutboxContents) => Promise<void>
  ) {
    this.save = save
    this.#contents = contents
  }

  read(): Promise<OutboxContents> {
    return this.#inTurn(async () => this.#contents)
  }

  add(entries: readonly OutboxEntry[]): Promise<void> {
    return this.#inTurn(async () => {
      const { head, open } = this.#contents
      const known = new Set(open.map(keyOf))
      await this.#replace({ head, open: [...open, ...entries.filter(entry => !known.has(keyOf(entry)))] })
    })
  }

  commit(head: OutboxHead, entries: readonly OutboxEntry[]): Promise<boolean> {
    return this.#inTurn(async () => {
      if (head.revision !== this.#contents.head.revision + 1) return false
      const newest = new Map([...this.#contents.open, ...entries].map(entry => [keyOf(entry), entry]))
      await this.#replace({ head, open: [...newest.values()].filter(({ outcome }) => outcome === null) })
      return true
    })
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.#lastCall
  }

  async #replace(contents: OutboxContents): Promise<void> {
    await this.save?.(contents)
    this.#contents = contents
  }

  #inTurn<T>(call: () => Promise<T>): Promise<T> {
    if (this.#isClosed) return Promise.reject(new Error('The outbox is closed.'))
    const result = this.#lastCall.then(call)
    this.#lastCall = result.catch(() => undefined)
    return result
  }
}
