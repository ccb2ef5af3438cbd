/** One draft in the storage that all tabs share. Whatever a write would destroy moves to its history. */
import { loadJson, onStorageChange } from '../browserStorage.ts'
import { DraftHistory, isSame } from './draftHistory.svelte.ts'
import { isUnsaved, loadDraft, saveDraft } from './draftStorage.ts'

export class SavedDraft<T> {
  /** False if the storage is blocked or full. */
  isSaved = $state(true)
  readonly history: DraftHistory<T>
  /** The stored draft as this tab last read or wrote it. */
  #lastStored: T | null = null
  readonly #storage: Storage | null
  readonly #key: string
  readonly #parse: (stored: unknown) => T | null

  /**
   * @param parse returns null for a malformed value
   * @param blank the draft with which a new user starts
   */
  constructor(storage: Storage | null, key: string, parse: (stored: unknown) => T | null, blank: T) {
    this.#storage = storage
    this.#key = key
    this.#parse = parse
    this.history = new DraftHistory(storage, key, stored => (isSame(stored, blank) ? null : parse(stored)))
  }

  load(): T | null {
    const draft = this.#parse(loadDraft(this.#storage, this.#key))
    const isStored = !isUnsaved(this.#storage, this.#key)
    if (isStored) this.#lastStored = draft
    this.history.reload()
    this.isSaved = this.#storage !== null && isStored && this.history.isSaved
    return draft
  }

  save(draft: T): void {
    // A tab that was frozen, busy or unable to save may have missed another tab's change.
    const stored = this.#parse(loadJson(this.#storage, this.#key))
    if (stored !== null && !isSame(stored, this.#lastStored) && !isSame(stored, draft)) this.history.keep(stored)
    const isHistorySaved = this.history.flush()
    const isStored = saveDraft(this.#storage, this.#key, draft, this.history.isOwnWork(draft), !isHistorySaved)
    this.#lastStored = isStored ? draft : stored
    this.isSaved = isStored
  }

  /** Call this before `copy`, which comes from a preset, a file or a link, replaces `current`. */
  makeWayFor(copy: T, current: T): void {
    if (isSame(copy, current)) return
    this.history.keep(current)
    this.history.markAsCopy(copy)
  }

  /**
   * Calls `listener` when another tab writes the draft.
   * @returns a function that unsubscribes
   */
  onChange(listener: () => void): () => void {
    return onStorageChange(this.#key, listener)
  }
}
