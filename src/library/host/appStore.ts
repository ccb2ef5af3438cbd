/** Keeps the contents of an application's `localStorage` on the page's side. */
import type { FrameMessage, StoredMessage } from '../frame/messages.ts'
import { changesBetween } from '../frame/storedEntries.ts'
import type { StoredEntries } from '../frame/storedEntries.ts'

export { StoredEntriesSchema } from '../frame/messages.ts'
export { changesBetween, fitsStore } from '../frame/storedEntries.ts'
export type { StoreChange, StoredEntries } from '../frame/storedEntries.ts'

export interface AppStore {
  /** Returns the same list until the next write or change. */
  read(): StoredEntries
  /** @param before what the writer has changed into `entries`. Keys that are the same in both are left alone. */
  write(entries: StoredEntries, before: StoredEntries): void
  /**
   * Calls the listener when another tab has changed the contents.
   * @returns a function that unsubscribes
   */
  subscribe?(listener: () => void): () => void
}

/** For a trial, and for a screen that only watches. It has a single writer. */
export function memoryStore(initial: StoredEntries = []): AppStore {
  let entries = initial
  return { read: () => entries, write: changed => void (entries = changed) }
}

/** Keeps the copy in one document of a frame equal to the store. */
export class StoreLink {
  private readonly store: AppStore
  private readonly post: (message: StoredMessage) => void
  readonly close: () => void
  #lastSave = 0

  /** @param handedOver the contents that the document has started with */
  constructor(store: AppStore, handedOver: StoredEntries, post: (message: StoredMessage) => void) {
    this.store = store
    this.post = post
    this.close = store.subscribe?.(() => this.#postContents()) ?? (() => undefined)
    this.#correct(handedOver)
  }

  take({ entries, before, save }: Extract<FrameMessage, { type: 'store' }>): void {
    this.#lastSave = save
    this.store.write(entries, before)
    this.#correct(entries)
  }

  #correct(copy: StoredEntries): void {
    if (changesBetween(copy, this.store.read()).length > 0) this.#postContents()
  }

  #postContents(): void {
    this.post({ type: 'stored', entries: this.store.read(), lastSave: this.#lastSave })
  }
}
