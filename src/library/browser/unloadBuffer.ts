/**
 * Carries the entries that IndexedDB has not confirmed over the end of a page. Only `localStorage` can
 * be written synchronously, and a reload aborts any other write. The next tab to look moves them on.
 */
import type { Outbox } from '../outbox/outbox.ts'
import type { OutboxEntry, OutboxStore } from '../outbox/outboxStore.ts'
import { withStorage } from './webStorage.ts'

export type BufferedOutbox = Pick<Outbox, 'unstored' | 'refresh' | 'subscribe'>

export class UnloadBuffer {
  private readonly store: Pick<OutboxStore, 'add'>
  readonly #prefix: string
  #savedKey: string | null = null

  /** @param name the name of the outbox's database */
  constructor(name: string, store: Pick<OutboxStore, 'add'>) {
    this.store = store
    this.#prefix = `${name}/`
  }

  /**
   * Until the signal aborts, saves the outbox's entries whenever the page may end, and gives it those of other
   * pages. A hidden page may end at any moment, because a phone discards it without a further event.
   */
  attach(outbox: BufferedOutbox, signal: AbortSignal): void {
    let isLeaving = false
    let isSaveDue = false
    const save = (): void => {
      isSaveDue = false
      const mayEnd = isLeaving || document.visibilityState === 'hidden'
      this.#save(mayEnd ? outbox.unstored : [])
    }
    const onEntries = (): void => {
      // The page's own listeners run after ours, and may send a last action.
      if (isLeaving) return save()
      // A loop that sends many actions costs one write.
      if (!isSaveDue) queueMicrotask(save)
      isSaveDue = true
    }
    const takeBuffered = (): void => void this.moveToStore().then(() => outbox.refresh())
    const onHide = (): void => {
      isLeaving = true
      save()
    }
    const onShow = (): void => {
      isLeaving = false
      save()
      takeBuffered()
    }
    signal.addEventListener('abort', outbox.subscribe(onEntries))
    document.addEventListener('visibilitychange', save, { signal })
    addEventListener('pagehide', onHide, { signal })
    addEventListener('pageshow', onShow, { signal })
    addEventListener('storage', ({ key }) => this.#isOwnKey(key) && takeBuffered(), { signal })
    // A page may have closed while this one was starting.
    takeBuffered()
  }

  /** Several tabs may do this at once, because the store skips the entries that it has. It never rejects. */
  async moveToStore(): Promise<void> {
    const keys = withStorage('localStorage', storage => Object.keys(storage).filter(key => this.#isOwnKey(key))) ?? []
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

  /** Replaces what this page has saved before. */
  #save(entries: readonly OutboxEntry[]): void {
    this.#discardSaved()
    const [first] = entries
    if (first === undefined) return
    // Another tab deletes the key that it has read, so other contents need another key.
    const key = (this.#savedKey = `${this.#prefix}${first.owner}/${first.number}+${entries.length}`)
    withStorage('localStorage', storage => storage.setItem(key, JSON.stringify(entries)))
  }

  #discardSaved(): void {
    const key = this.#savedKey
    if (key !== null) withStorage('localStorage', storage => storage.removeItem(key))
    this.#savedKey = null
  }

  /** Another outbox's name may begin with this one's, but its keys then have more parts. */
  #isOwnKey(key: string | null): boolean {
    return key?.startsWith(this.#prefix) === true && key.slice(this.#prefix.length).split('/').length === 2
  }
}
