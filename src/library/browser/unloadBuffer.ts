/**
 * Carries the entries that IndexedDB has not confirmed over the end of a page. Only `localStorage` can
 * be written synchronously, and a reload aborts any other write. The next tab to look moves them on.
 */
import type { OutboxEntry, OutboxStore } from '../outbox/outboxStore'
import { withStorage } from './webStorage'

export class UnloadBuffer {
  readonly #prefix: string
  #savedKey: string | null = null

  /** @param name the name of the outbox's database */
  constructor(
    name: string,
    private readonly store: OutboxStore
  ) {
    this.#prefix = `${name}/`
  }

  /** Replaces what this page has saved before. */
  save(entries: readonly OutboxEntry[]): void {
    this.discardSaved()
    const [first] = entries
    if (first === undefined) return
    // Another tab deletes the key that it has read, so other contents need another key.
    const key = (this.#savedKey = `${this.#prefix}${first.owner}/${first.number}+${entries.length}`)
    withStorage('localStorage', storage => storage.setItem(key, JSON.stringify(entries)))
  }

  /** Call this if the page lives on after `save`. Its outbox then stores the entries itself. */
  discardSaved(): void {
    const key = this.#savedKey
    if (key !== null) withStorage('localStorage', storage => storage.removeItem(key))
    this.#savedKey = null
  }

  isOwnKey(key: string | null): boolean {
    return key?.startsWith(this.#prefix) === true
  }

  /** Several tabs may do this at once, because the store skips the entries that it has. It never rejects. */
  async moveToStore(): Promise<void> {
    const keys = withStorage('localStorage', storage => Object.keys(storage).filter(key => this.isOwnKey(key))) ?? []
    for (const key of keys) {
      const entries = withStorage('localStorage', storage => JSON.parse(storage.getItem(key) ?? '[]') as unknown)
      try {
        if (Array.isArray(entries)) await this.store.add(entries as OutboxEntry[])
      } catch {
        // They stay for the next attempt. The outbox reports a store that fails.
        continue
      }
      withStorage('localStorage', storage => storage.removeItem(key))
    }
  }
}
