/**
 * An outbox's copy of the open entries in its store. While the store fails, the copy carries on alone,
 * because a full disk must not stop a payment. Only one `sync` or `commit` may run at a time.
 */
import { EMPTY_HEAD, isQueued, keyOf } from './outboxStore.ts'
import type { EntryKey, OutboxEntry, OutboxStore, Refusal } from './outboxStore.ts'

/** The receipts that an outbox keeps below its oldest open entry, for the other tabs that have sent them. */
const KEPT_RECEIPTS = 1024
/** An outbox prunes its receipts this many at a time. */
const PRUNED_AT_ONCE = 256

const FORGOTTEN: Refusal = {
  status: 'refused',
  failure: {
    ok: false,
    code: 'interrupted',
    message:
      'The browser no longer stores this action or its outcome. It may be final, so check before you send it again.'
  }
}

export interface ReplicaListener {
  /** Gets the entries that are new, newly signed or finished. */
  onEntries(changed: readonly OutboxEntry[]): void
  /** Is called when a store that worked has failed. */
  onStoreError(error: unknown): void
}

export class OutboxReplica {
  private readonly store: OutboxStore
  private readonly listener: ReplicaListener
  readonly #open = new Map<string, OutboxEntry>()
  /** The keys of the open entries that the store does not have yet. */
  readonly #unstored = new Set<string>()
  #head = EMPTY_HEAD
  #isStoreWorking = true
  #hasReportedError = false
  #prunedBelow = 0

  constructor(store: OutboxStore, listener: ReplicaListener) {
    this.store = store
    this.listener = listener
  }

  get open(): OutboxEntry[] {
    return [...this.#open.values()]
  }

  get unstored(): OutboxEntry[] {
    return this.open.filter(entry => !this.isStored(entry))
  }

  /** Whether the last `sync` and all commits since have reached the store. */
  get isStoreWorking(): boolean {
    return this.#isStoreWorking
  }

  /** Whether no outbox has committed to the store yet. */
  get isNew(): boolean {
    return this.#isStoreWorking && this.#head.revision === 0
  }

  /** Above every nonce that an entry is known to have had. */
  get nextNonce(): number {
    return nonceAfter(this.open, this.#head.nextNonce)
  }

  /** The queued entries that may be signed now. A stored one must not be signed unless the store records that. */
  get signable(): OutboxEntry[] {
    const queued = this.open.filter(isQueued)
    if (this.#isStoreWorking) return queued
    const blockedTabs = new Set(queued.filter(entry => this.isStored(entry)).map(({ tab }) => tab))
    return queued.filter(({ tab }) => !blockedTabs.has(tab))
  }

  isStored(key: EntryKey): boolean {
    return !this.#unstored.has(keyOf(key))
  }

  /** The next `sync` stores the entry. */
  add(entry: OutboxEntry): void {
    this.#unstored.add(keyOf(entry))
    this.#apply([entry])
  }

  /** Stores the new entries, and takes what other outboxes have changed. */
  async sync(): Promise<void> {
    try {
      const { unstored } = this
      if (unstored.length > 0) await this.store.add(unstored)
      for (const entry of unstored) this.#unstored.delete(keyOf(entry))
      const { head, open } = await this.store.read()
      const finished = await this.#finishedElsewhere(open)
      this.#head = head
      this.#isStoreWorking = true
      this.#apply([...open.toSorted((a, b) => a.number - b.number), ...finished])
    } catch (error) {
      this.#noteStoreError(error)
    }
  }

  /**
   * Changes entries, provided that the store is as the last `sync` saw it.
   * @returns false if nothing has changed, so that the caller must decide again
   */
  async commit(entries: readonly OutboxEntry[]): Promise<boolean> {
    if (!this.#isStoreWorking) {
      for (const entry of entries) if (!this.#open.has(keyOf(entry))) this.#unstored.add(keyOf(entry))
      this.#apply(entries)
      return true
    }
    const head = { revision: this.#head.revision + 1, nextNonce: nonceAfter(entries, this.nextNonce) }
    try {
      if (!(await this.store.commit(head, entries))) return false
    } catch (error) {
      this.#noteStoreError(error)
      return false
    }
    this.#head = head
    this.#hasReportedError = false
    for (const entry of entries) this.#unstored.delete(keyOf(entry))
    this.#apply(entries)
    return true
  }

  /**
   * Deletes an owner's old receipts.
   * @param next the key of the owner's next entry
   */
  async prune(next: EntryKey): Promise<void> {
    const { owner } = next
    const ownOpen = this.open.filter(entry => entry.owner === owner)
    const number = Math.min(next.number, ...ownOpen.map(entry => entry.number)) - KEPT_RECEIPTS
    if (number < this.#prunedBelow + PRUNED_AT_ONCE) return
    this.#prunedBelow = number
    await this.store.sharing?.pruneBelow({ owner, number }).catch((error: unknown) => this.#noteStoreError(error))
  }

  async #finishedElsewhere(stillOpen: readonly OutboxEntry[]): Promise<OutboxEntry[]> {
    const openKeys = new Set(stillOpen.map(keyOf))
    const gone = this.open.filter(entry => this.isStored(entry) && !openKeys.has(keyOf(entry)))
    if (gone.length === 0) return []
    const receipts = await this.store.sharing?.findByKeys(gone)
    return gone.map((entry, i) => receipts?.[i] ?? { ...entry, outcome: FORGOTTEN })
  }

  #apply(entries: readonly OutboxEntry[]): void {
    const changed = entries.filter(entry => {
      const known = this.#open.get(keyOf(entry))
      return known === undefined || entry.outcome !== null || entry.signed?.id !== known.signed?.id
    })
    for (const entry of changed) {
      const key = keyOf(entry)
      if (entry.outcome === null) this.#open.set(key, entry)
      else {
        this.#open.delete(key)
        this.#unstored.delete(key)
      }
    }
    if (changed.length > 0) this.listener.onEntries(changed)
  }

  #noteStoreError(error: unknown): void {
    if (!this.#hasReportedError) this.listener.onStoreError(error)
    this.#hasReportedError = true
    this.#isStoreWorking = false
  }
}

const nonceAfter = (entries: readonly OutboxEntry[], lowest: number): number =>
  entries.reduce((next, { signed }) => Math.max(next, (signed?.nonce ?? -1) + 1), lowest)
