/**
 * Reserves a stored identity (slot) for one tab on insecure origins, which have no Web Locks. A
 * lease row names the tab that holds the slot by a random token. That tab keeps a connection open
 * to an empty database named after the token, called its guard. A browser deletes a database only
 * after all connections to it have closed, and closes a tab's connections when the tab ends. A
 * successful deletion of the guard therefore proves that the tab is gone. A busy or frozen tab
 * keeps its slot without running any code.
 */
import { deleteDB } from 'idb'
import type { IDBPDatabase } from 'idb'
import { openDatabase } from './idbOpen.ts'
import { atomically } from './idbTransaction.ts'
import { withOriginDatabase } from './originDb.ts'

/**
 * How often a tab checks that it still holds the lease on its identity. Two tabs that briefly share
 * a database cause extra traffic but cannot violate safety.
 */
const LEASE_CHECK_MS = 2_000

const guardName = (token: string): string => `quorumble-lease/${token}`

const holderOf = (name: string): Promise<string | null> =>
  withOriginDatabase(async db => (await db.get('leases', name))?.token ?? null)

/** Compare and swap, so that only one of several tabs gets a free slot. Null means no holder. */
function swapHolder(name: string, expected: string | null, next: string | null): Promise<boolean> {
  return withOriginDatabase(db =>
    atomically(db.transaction('leases', 'readwrite'), async ({ store }) => {
      if (((await store.get(name))?.token ?? null) !== expected) return false
      await (next === null ? store.delete(name) : store.put({ name, token: next }))
      return true
    })
  )
}

/** Creates and deletes a database, to measure how slow the browser's storage currently is. */
async function storageRoundTrip(): Promise<void> {
  const name = guardName('probe')
  const db = await openDatabase(name, 1)
  db.close()
  await deleteDB(name)
}

/** One tab's attempts to lease a stored identity (slot), and the lease once the tab has one. */
export class SlotLease {
  readonly #token: string
  readonly #onLost: () => void
  /**
   * Maps the token of each lease holder to the pending deletion of the database that the holder
   * keeps open. The deletion completes when that tab is gone.
   */
  readonly #departures = new Map<string, Promise<true>>()
  /** The tokens of the tabs that held a lease during this tab's earlier attempts to take it. */
  readonly #seen = new Set<string>()
  #guard: IDBPDatabase | null = null
  #timer: ReturnType<typeof setTimeout> | undefined
  #closed = false

  /** @param onLost called when the lease no longer names this tab */
  constructor(token: string, onLost: () => void) {
    this.#token = token
    this.#onLost = onLost
  }

  /** @returns a function that releases the slot, or null while another tab may hold it */
  async tryTake(name: string): Promise<(() => Promise<void>) | null> {
    const holder = await holderOf(name)
    if (holder !== null && !(await this.#isGone(holder))) return null
    await this.#openGuard()
    if (!(await swapHolder(name, holder, this.#token))) return null
    this.#watch(name)
    return async () => {
      this.close()
      // Failing to clear the lease row is harmless. The row has no effect once this tab has closed
      // its guard database.
      await swapHolder(name, this.#token, null).catch(() => undefined)
    }
  }

  close(): void {
    this.#closed = true
    clearTimeout(this.#timer)
    if (this.#guard === null) return
    this.#guard.close()
    this.#guard = null
    deleteDB(guardName(this.#token)).catch(() => undefined)
  }

  async #isGone(holder: string): Promise<boolean> {
    // The first time a holder is seen, report it as present so that the caller can probe it. The
    // check below starts a database deletion that cannot be cancelled.
    if (!this.#seen.has(holder)) {
      this.#seen.add(holder)
      return false
    }
    const departure = this.#departures.get(holder) ?? deleteDB(guardName(holder)).then(() => true as const)
    this.#departures.set(holder, departure)
    // Wait for one storage round trip instead of a fixed time. Otherwise a slow disk would make a
    // departed holder appear alive.
    return Promise.race([departure, storageRoundTrip().then(() => false)])
  }

  async #openGuard(): Promise<void> {
    this.#guard ??= await openDatabase(guardName(this.#token), 1, {
      // Keep the connection open when another tab tries to delete this database. The blocked
      // deletion shows that this tab still exists.
      blocking: () => undefined,
      // WebKit closes the connections of a suspended page. The next lease check reopens this
      // connection.
      terminated: () => (this.#guard = null)
    })
    if (this.#closed) this.close()
  }

  #watch(name: string): void {
    const check = async (): Promise<void> => {
      // A read error is no evidence that the lease is lost. The node's store reports storage
      // failures.
      const holder = await holderOf(name).catch(() => this.#token)
      if (this.#closed) return
      if (holder !== this.#token) {
        this.close()
        return this.#onLost()
      }
      await this.#openGuard().catch(() => undefined)
      this.#watch(name)
    }
    if (!this.#closed) this.#timer = setTimeout(() => void check(), LEASE_CHECK_MS)
  }
}
