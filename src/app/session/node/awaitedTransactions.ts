/**
 * Remembers the transactions whose outcome the user has not been told yet. The list is stored, so
 * that an outcome is reported once, even if it arrives after a reload.
 */
import type { Hex } from '#shared/hex'
import type { OwnTransaction } from '#shared/chain/lookups'
import { loadJson, saveJson } from '../browserStorage.ts'

const STORAGE_KEY = 'quorumble.awaitedTransactions'
/**
 * The most ids that are stored for all tabs of a browser together. Those of an agent that never
 * returns are the oldest, and go first.
 */
const MAX_STORED_IDS = 512

export class AwaitedTransactions {
  readonly storage: Storage | null
  /** This tab's copy, which is all there is if the browser denies storage. */
  readonly #ids: Set<Hex>

  constructor(storage: Storage | null) {
    this.storage = storage
    this.#ids = new Set(this.#load())
  }

  has(id: Hex): boolean {
    return this.#ids.has(id)
  }

  add(id: Hex): void {
    if (this.has(id)) return
    this.#ids.add(id)
    if (this.#ids.size > MAX_STORED_IDS) this.#ids.delete(this.#ids.values().next().value!)
    saveJson(this.storage, STORAGE_KEY, [...this.#load(), id].slice(-MAX_STORED_IDS))
  }

  /** Returns the awaited transactions in `listed` that have finished, and stops awaiting them. */
  takeFinished(listed: readonly OwnTransaction[]): OwnTransaction[] {
    for (const { id, status, byAgent, transaction } of listed)
      // A rejoin resends the user's transactions without a request from the page. A closing tab
      // sends a leave that the user did not ask for.
      if (status === 'pending' && !byAgent && transaction.kind !== 'leave') this.add(id)
    const finished = listed.filter(({ id, status }) => status !== 'pending' && this.#ids.delete(id))
    if (finished.length === 0) return finished
    const remaining = this.#load().filter(id => !finished.some(each => each.id === id))
    saveJson(this.storage, STORAGE_KEY, remaining)
    return finished
  }

  #load(): Hex[] {
    const stored = loadJson(this.storage, STORAGE_KEY)
    return Array.isArray(stored) ? stored.filter(id => typeof id === 'string') : []
  }
}
