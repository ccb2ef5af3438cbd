/** The entries of an outbox, and what it needs from the storage that holds them. */
import type { ApiFailure } from '#shared/apiResult'
import type { Post, SignedTransaction, TransactionOutcome } from '#shared/apps/outbox'

/** The end of an entry that has no transaction to show for it. */
export interface Refusal {
  status: 'refused'
  failure: ApiFailure
}

export interface EntryKey {
  /** The random id of the outbox that accepted the entry. Each start of a node has another. */
  readonly owner: string
  /** Ascends in the order in which a tab has accepted its entries, also across reloads. */
  readonly number: number
}

/** An entry is *queued* until it is signed, and *open* until it has an outcome. It is then a *receipt*. */
export interface OutboxEntry extends EntryKey {
  /** The id of the tab that accepted it. A reload keeps that id. */
  readonly tab: string
  /** Unix time in ms. */
  readonly acceptedAt: number
  /** The message of an application's action. Any other transaction is stored only once it is signed. */
  readonly action: Post | null
  readonly signed: SignedTransaction | null
  readonly outcome: TransactionOutcome | Refusal | null
}

export interface OutboxHead {
  /** The number of commits so far. */
  readonly revision: number
  /** Above every nonce that an entry has had. */
  readonly nextNonce: number
}

/** The head of a store to which no outbox has committed anything yet. */
export const EMPTY_HEAD: OutboxHead = { revision: 0, nextNonce: 0 }

/** `crypto.randomUUID` is missing on plain `http`. */
export const randomId = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(3)), word => word.toString(16).padStart(8, '0')).join('')

export const keyOf = ({ owner, number }: EntryKey): string => `${owner}/${number}`

export const isQueued = ({ signed, outcome }: OutboxEntry): boolean => signed === null && outcome === null

/** Holds the entries of one agent in one room. Calls take effect in order, and one that rejects changes nothing. */
export interface OutboxStore {
  /** Returns the head and the open entries as they were at one moment. */
  read(): Promise<{ head: OutboxHead; open: OutboxEntry[] }>
  /** Stores new entries, and skips those that it has. The head stays, so this never conflicts with a commit. */
  add(entries: readonly OutboxEntry[]): Promise<void>
  /**
   * Stores the entries and the head together, if the stored head is the revision before this one.
   * @returns false if another outbox has committed first
   */
  commit(head: OutboxHead, entries: readonly OutboxEntry[]): Promise<boolean>
  /** Waits for the calls that have been made. Later ones may reject. */
  close(): Promise<void>
  /** Set if several outboxes use the store at once, as the tabs of a site do. */
  readonly sharing?: OutboxSharing
}

/** A shared store keeps receipts, from which an outbox learns the outcomes that another has seen. */
export interface OutboxSharing {
  /** @returns for each key its entry, unless that has been pruned */
  findByKeys(keys: readonly EntryKey[]): Promise<(OutboxEntry | undefined)[]>
  /** @returns the entries that have these transaction ids */
  findByIds(ids: readonly string[]): Promise<OutboxEntry[]>
  /** Deletes the entries of the key's owner that have lower numbers. */
  pruneBelow(key: EntryKey): Promise<void>
  /** Calls `listener` soon after another outbox has written, unless that one ends first. */
  onChange(listener: () => void): void
}
