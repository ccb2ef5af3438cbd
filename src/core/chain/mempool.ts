/**
 * The pool of transactions waiting for a block, bounded both overall and per sender. Transactions
 * are totally ordered (by descending fee per byte, then by id), so nodes with the same transactions
 * build the same list.
 */
import { cachedHex } from '../encoding/bytes'
import { IndexedHeap } from '../indexedHeap'
import { MAX_MEMPOOL_PER_SENDER, MAX_MEMPOOL_TRANSACTIONS } from '../limits'
import { fail } from '../result'
import type { Failure } from '../result'
import { Transaction } from '../schema'
import { transactionId } from '../crypto/signing'

interface MempoolEntry {
  readonly id: string
  readonly transaction: Transaction
  readonly sender: string
  /** The fee per 1,000 encoded bytes, in milli-units. */
  readonly feeRate: bigint
}

/** Caches the sort keys of each transaction object, shared by all mempools in the process. */
const entryCache = new WeakMap<Transaction, MempoolEntry>()

function entryOf(transaction: Transaction): MempoolEntry {
  let entry = entryCache.get(transaction)
  if (entry !== undefined) return entry
  const feeRate = (transaction.fee * 1000n) / BigInt(Transaction.value_serializedSize(transaction))
  entry = { id: cachedHex(transactionId(transaction)), transaction, sender: cachedHex(transaction.sender), feeRate }
  entryCache.set(transaction, entry)
  return entry
}

function compareEntries(a: MempoolEntry, b: MempoolEntry): number {
  if (a.feeRate !== b.feeRate) return a.feeRate > b.feeRate ? -1 : 1
  return a.id < b.id ? -1 : 1
}

/**
 * The smallest mempool capacity that a proposer may configure, in transactions. It equals the
 * per-sender limit, so the node's own transactions always fit.
 */
export const MIN_MEMPOOL_TRANSACTIONS = MAX_MEMPOOL_PER_SENDER

/** The maximum number of pending transactions, overall and per sender. */
export interface MempoolLimits {
  readonly transactions: number
  readonly perSender: number
}

const NO_MEMBERS: ReadonlySet<string> = new Set()
const NO_ENTRIES: readonly MempoolEntry[] = []

export class Mempool {
  readonly #byId = new Map<string, MempoolEntry>()
  /** Each sender's entries, oldest first. */
  readonly #bySender = new Map<string, readonly MempoolEntry[]>()
  #ordered: MempoolEntry[] | null = null
  #capacity: number
  /** Cached value of `maxSenderCount`, or null if it must be recomputed. */
  #maxSenderCount: number | null = null
  readonly #members: () => ReadonlySet<string>
  /**
   * The lowest-paying entry of each sender outside its quota, with the next to be evicted on top.
   * Quotas depend on the members and the capacity, so a change to either discards this index.
   */
  #evictable: { members: ReadonlySet<string>; heap: IndexedHeap<string, MempoolEntry> } | null = null

  /**
   * @param members Returns the public keys (hex) of the senders for which mempool space is
   *   reserved. The mempool calls it only when it may have to evict transactions. It must return
   *   the same set object until the members change, and a new one afterwards.
   */
  constructor(
    readonly limits: MempoolLimits = { transactions: MAX_MEMPOOL_TRANSACTIONS, perSender: MAX_MEMPOOL_PER_SENDER },
    members: () => ReadonlySet<string> = () => NO_MEMBERS
  ) {
    this.#capacity = limits.transactions
    this.#members = members
  }

  get capacity(): number {
    return this.#capacity
  }

  /**
   * Sets the capacity, clamped between MIN_MEMPOOL_TRANSACTIONS and the pool's limit, and evicts
   * any excess immediately.
   */
  resize(capacity: number): void {
    this.#capacity = Math.min(this.limits.transactions, Math.max(MIN_MEMPOOL_TRANSACTIONS, capacity))
    this.#evictable = null
    const members = this.#members()
    for (const sparesMembers of [true, false])
      for (const { id, sender } of [...this.#sorted()].reverse())
        if (this.size > this.#capacity && !(sparesMembers && this.#isWithinQuota(sender, members))) this.remove(id)
  }

  /** The largest number of pending transactions from any one sender. */
  get maxSenderCount(): number {
    return (this.#maxSenderCount ??= Math.max(0, ...Array.from(this.#bySender.values(), ({ length }) => length)))
  }

  get size(): number {
    return this.#byId.size
  }

  has(id: string): boolean {
    return this.#byId.has(id)
  }

  /**
   * Adds a transaction. It replaces a pending one with the same sender and nonce only if it pays
   * more per byte. If its sender is at the limit, it replaces the sender's highest nonce, provided
   * that its own is lower. Otherwise a sender could never fill the gap that blocks all the others.
   */
  add(transaction: Transaction): Failure | null {
    const entry = entryOf(transaction)
    const { id, sender } = entry
    if (this.#byId.has(id)) return fail('duplicate')
    const others = this.#entriesOf(sender)
    const sameNonce = others.find(other => other.transaction.nonce === transaction.nonce)
    if (sameNonce !== undefined && sameNonce.feeRate >= entry.feeRate)
      return fail('nonce-taken', 'a pending transaction with this nonce pays at least as much per byte')
    let replaced = sameNonce
    if (replaced === undefined && others.length >= this.limits.perSender) {
      replaced = others.reduce((a, b) => (a.transaction.nonce > b.transaction.nonce ? a : b))
      if (replaced.transaction.nonce < transaction.nonce) return fail('mempool-sender-full')
    }
    if (replaced !== undefined) this.remove(replaced.id)
    else if (this.#byId.size >= this.#capacity && !this.#evictFor(entry)) return fail('mempool-full')
    this.#byId.set(id, entry)
    const entries = this.#bySender.has(sender) ? [...this.#entriesOf(sender), entry] : [entry]
    this.#bySender.set(sender, entries)
    if (this.#maxSenderCount !== null) this.#maxSenderCount = Math.max(this.#maxSenderCount, entries.length)
    this.#ordered = null
    this.#indexForEviction(sender)
    return null
  }

  remove(id: string): void {
    const entry = this.#byId.get(id)
    if (entry === undefined) return
    this.#byId.delete(id)
    const entries = this.#entriesOf(entry.sender)
    if (entries.length === 1) this.#bySender.delete(entry.sender)
    else
      this.#bySender.set(
        entry.sender,
        entries.filter(other => other !== entry)
      )
    this.#maxSenderCount = null
    this.#ordered = null
    this.#indexForEviction(entry.sender)
  }

  /** Returns the transactions by descending fee per byte. */
  ordered(): Transaction[] {
    return this.#sorted().map(entry => entry.transaction)
  }

  /** Returns the transactions oldest first. */
  inArrivalOrder(): Transaction[] {
    return [...this.#byId.values()].map(entry => entry.transaction)
  }

  #sorted(): MempoolEntry[] {
    return (this.#ordered ??= [...this.#byId.values()].sort(compareEntries))
  }

  /** Returns the sender's first unused nonce at or above its on-chain nonce. */
  nextNonce(sender: Uint8Array, onChain: number): number {
    const taken = new Set(this.of(sender).map(({ nonce }) => nonce))
    let nonce = onChain
    while (taken.has(nonce)) nonce++
    return nonce
  }

  of(sender: Uint8Array): Transaction[] {
    return this.#entriesOf(cachedHex(sender)).map(entry => entry.transaction)
  }

  #entriesOf(sender: string): readonly MempoolEntry[] {
    return this.#bySender.get(sender) ?? NO_ENTRIES
  }

  /**
   * Removes every transaction for which `isDead` returns true, meaning that no block can ever
   * include it.
   */
  prune(isDead: (transaction: Transaction) => boolean): void {
    for (const entry of [...this.#byId.values()]) if (isDead(entry.transaction)) this.remove(entry.id)
  }

  /**
   * Returns whether the sender is a member that has not exceeded its reserved mempool space (R9).
   * Each member gets an equal quota of that space, regardless of fees. Without quotas, an attacker
   * who pays fees could crowd out the free heartbeats that maintain membership.
   * @param extra Additional transactions of this sender to count on top of its pending ones.
   */
  #isWithinQuota(sender: string, members: ReadonlySet<string>, extra = 0): boolean {
    return (
      members.has(sender) &&
      this.#entriesOf(sender).length + extra <= Math.max(1, Math.floor(this.#capacity / members.size))
    )
  }

  /**
   * Makes space for `entry` by evicting the lowest-paying transaction outside the members' reserved
   * quotas. The eviction happens only if `entry` has a higher priority than that transaction or
   * falls within a quota itself.
   * @returns Whether a transaction was evicted.
   */
  #evictFor(entry: MempoolEntry): boolean {
    const members = this.#members()
    if (this.#evictable?.members !== members) {
      this.#evictable = { members, heap: new IndexedHeap((a, b) => compareEntries(b, a)) }
      for (const sender of this.#bySender.keys()) this.#indexForEviction(sender)
    }
    const worst = this.#evictable.heap.top
    if (worst === undefined || (!this.#isWithinQuota(entry.sender, members, 1) && compareEntries(entry, worst) >= 0))
      return false
    this.remove(worst.id)
    return true
  }

  /** Updates the eviction index after a change to this sender's entries. */
  #indexForEviction(sender: string): void {
    if (this.#evictable === null) return
    const { members, heap } = this.#evictable
    const entries = this.#entriesOf(sender)
    if (entries.length === 0 || this.#isWithinQuota(sender, members)) return heap.delete(sender)
    const worst = entries.reduce((a, b) => (compareEntries(a, b) > 0 ? a : b))
    heap.set(sender, worst)
  }
}
