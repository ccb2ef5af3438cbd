/**
 * The pool of transactions waiting for a block, bounded both overall and per sender. Transactions
 * are totally ordered (by descending fee per byte, then by id), so nodes with the same transactions
 * build the same list.
 */
import { cachedHex, equalBytes } from '../encoding/bytes.ts'
import { IndexedHeap } from '../indexedHeap.ts'
import { MAX_MEMPOOL_PER_SENDER, MAX_MEMPOOL_TRANSACTIONS } from '../limits.ts'
import { isLoneRegistration, registrationBefore } from '../oldRules/loneRegistration.ts'
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'
import { Transaction } from '../schema.ts'
import { transactionId } from '../crypto/signing.ts'
import { memo } from '../memo.ts'
import type { Features } from '../state/version.ts'

interface MempoolEntry {
  readonly id: string
  readonly transaction: Transaction
  readonly sender: string
  /** The fee per 1,000 encoded bytes, in milli-units. */
  readonly feeRate: bigint
}

const feeRateOf = (transaction: Transaction): bigint =>
  (transaction.fee * 1000n) / BigInt(Transaction.value_serializedSize(transaction))

/** Caches the sort keys of each transaction object, shared by all mempools in the process. */
const entryOf = memo((transaction: Transaction): MempoolEntry => {
  const id = cachedHex(transactionId(transaction))
  return { id, transaction, sender: cachedHex(transaction.sender), feeRate: feeRateOf(transaction) }
})

function compareEntries(a: MempoolEntry, b: MempoolEntry): number {
  if (a.feeRate !== b.feeRate) return a.feeRate > b.feeRate ? -1 : 1
  return a.id < b.id ? -1 : 1
}

/** The transaction that a sender would lose first, and the number that the sender has pending. */
interface Evictable {
  readonly entry: MempoolEntry
  readonly count: number
}

/** The lowest fee goes first, and among equal fees the sender that takes the most space. */
function compareEvictable(a: Evictable, b: Evictable): number {
  return (a.entry.feeRate === b.entry.feeRate && b.count - a.count) || compareEntries(b.entry, a.entry)
}

/** Among a sender's lowest-paying entries, the highest nonce is the one that blocks the fewest. */
const firstToEvict = (entries: readonly MempoolEntry[]): MempoolEntry =>
  entries.reduce((a, b) =>
    (a.feeRate === b.feeRate ? a.transaction.nonce > b.transaction.nonce : a.feeRate < b.feeRate) ? a : b
  )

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
const FULL = fail('mempool-full')
const SENDER_FULL = fail('mempool-sender-full')

/** Returns the first nonce from `lowest` on that none of one sender's transactions has. */
export function firstUnusedNonce(lowest: number, transactions: readonly Transaction[]): number {
  const taken = new Set(transactions.map(({ nonce }) => nonce))
  let nonce = lowest
  while (taken.has(nonce)) nonce++
  return nonce
}

export class Mempool {
  readonly limits: MempoolLimits
  readonly features: Pick<Features, 'markedRegistration'>
  /** Called for each transaction that leaves the pool, while the pool may still be changing. */
  onRemove: ((id: string, transaction: Transaction) => void) | null = null
  readonly #byId = new Map<string, MempoolEntry>()
  /** Each sender's entries, oldest first. */
  readonly #bySender = new Map<string, MempoolEntry[]>()
  #ordered: MempoolEntry[] | null = null
  #capacity: number
  /** Cached value of `maxSenderCount`, or null if it must be recomputed. */
  #maxSenderCount: number | null = null
  readonly #members: () => ReadonlySet<string>
  /**
   * The lowest-paying entry of each sender outside its quota, with the next to be evicted on top.
   * Quotas depend on the members and the capacity, so a change to either discards this index.
   */
  #evictable: { members: ReadonlySet<string>; heap: IndexedHeap<string, Evictable> } | null = null

  /**
   * @param members Returns the public keys (hex) of the senders for which mempool space is
   *   reserved. The mempool calls it only when it may have to evict transactions. It must return
   *   the same set object until the members change, and a new one afterwards.
   * @param features Without `markedRegistration`, a light node's registration stays only together with its leave.
   */
  constructor(
    limits: MempoolLimits = { transactions: MAX_MEMPOOL_TRANSACTIONS, perSender: MAX_MEMPOOL_PER_SENDER },
    members: () => ReadonlySet<string> = () => NO_MEMBERS,
    features: Pick<Features, 'markedRegistration'> = { markedRegistration: false }
  ) {
    this.limits = limits
    this.features = features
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
    if (this.size <= this.#capacity) return
    const members = this.#members()
    for (const sparesMembers of [true, false])
      for (const entry of [...this.#sorted()].reverse())
        if (this.size > this.#capacity && !(sparesMembers && this.#isWithinQuota(entry.sender, members)))
          this.#evict(entry)
  }

  /** The largest number of pending transactions from any one sender. */
  get maxSenderCount(): number {
    return (this.#maxSenderCount ??= Math.max(0, ...Array.from(this.#bySender.values(), ({ length }) => length)))
  }

  get size(): number {
    return this.#byId.size
  }

  get(id: string): Transaction | undefined {
    return this.#byId.get(id)?.transaction
  }

  has(id: string): boolean {
    return this.#byId.has(id)
  }

  /** Returns the pending transaction that equals this one in every field, without hashing it. */
  find({ kind, sender, nonce, fee, payload, signature }: Transaction): Transaction | null {
    const held = this.#entryAt(cachedHex(sender), nonce)?.transaction
    return held?.kind === kind &&
      held.fee === fee &&
      equalBytes(held.payload, payload) &&
      equalBytes(held.signature, signature)
      ? held
      : null
  }

  /** Returns the failure with which `add` would refuse a transaction for lack of space, or null. */
  checkSpace(transaction: Transaction): Failure | null {
    if (this.#entryAt(cachedHex(transaction.sender), transaction.nonce) !== undefined) return null
    const displaced = this.#displacedBy(transaction)
    return displaced !== null && 'code' in displaced ? displaced : null
  }

  /**
   * Adds a transaction. It replaces a pending one with the same sender and nonce only if it pays
   * more per byte.
   */
  add(transaction: Transaction): Failure | null {
    const entry = entryOf(transaction)
    const { id, sender } = entry
    if (this.#byId.has(id)) return fail('duplicate')
    const sameNonce = this.#entryAt(sender, transaction.nonce)
    if (sameNonce !== undefined && sameNonce.feeRate >= entry.feeRate)
      return fail('nonce-taken', 'a pending transaction with this nonce pays at least as much per byte')
    const displaced = sameNonce ?? this.#displacedBy(transaction)
    if (displaced !== null && 'code' in displaced) return displaced
    if (displaced === sameNonce) this.remove(displaced.id)
    else if (displaced !== null) this.#evict(displaced)
    this.#byId.set(id, entry)
    const entries = this.#bySender.get(sender) ?? []
    entries.push(entry)
    this.#bySender.set(sender, entries)
    if (this.#maxSenderCount !== null) this.#maxSenderCount = Math.max(this.#maxSenderCount, entries.length)
    this.#ordered = null
    this.#indexForEviction(sender)
    return null
  }

  #evict({ id, transaction }: MempoolEntry): void {
    if (!this.features.markedRegistration) this.#removeRegistrationBefore(transaction)
    this.remove(id)
  }

  #removeRegistrationBefore(evicted: Transaction): void {
    const registration = registrationBefore(evicted, this.of(evicted.sender))
    if (registration !== undefined) this.remove(entryOf(registration).id)
  }

  remove(id: string): void {
    const entry = this.#byId.get(id)
    if (entry === undefined) return
    this.#byId.delete(id)
    const entries = this.#bySender.get(entry.sender)!
    entries.splice(entries.indexOf(entry), 1)
    if (entries.length === 0) this.#bySender.delete(entry.sender)
    this.#maxSenderCount = null
    this.#ordered = null
    this.#indexForEviction(entry.sender)
    this.onRemove?.(id, entry.transaction)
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
    return firstUnusedNonce(onChain, this.of(sender))
  }

  of(sender: Uint8Array): Transaction[] {
    return this.#entriesOf(cachedHex(sender)).map(entry => entry.transaction)
  }

  #entriesOf(sender: string): readonly MempoolEntry[] {
    return this.#bySender.get(sender) ?? NO_ENTRIES
  }

  #entryAt(sender: string, nonce: number): MempoolEntry | undefined {
    return this.#entriesOf(sender).find(({ transaction }) => transaction.nonce === nonce)
  }

  /** Removes every transaction for which `isDead` returns true, meaning that no block can ever include it. */
  prune(isDead: (transaction: Transaction) => boolean): void {
    for (const { id, transaction } of [...this.#byId.values()])
      if (isDead(transaction) || this.#isLone(transaction)) this.remove(id)
  }

  #isLone(transaction: Transaction): boolean {
    return !this.features.markedRegistration && isLoneRegistration(transaction, () => this.of(transaction.sender))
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
   * Returns the entry that must make way for a transaction with a new nonce, null if there is space,
   * or the reason why the transaction does not fit.
   *
   * A sender at its limit may exchange its highest nonce for a lower one. Otherwise it could never
   * fill the gap that blocks all the others.
   */
  #displacedBy(transaction: Transaction): MempoolEntry | Failure | null {
    const own = this.#entriesOf(cachedHex(transaction.sender))
    if (own.length < this.limits.perSender) return this.size < this.#capacity ? null : this.#evictedBy(transaction)
    const last = own.reduce((a, b) => (a.transaction.nonce > b.transaction.nonce ? a : b))
    return last.transaction.nonce < transaction.nonce ? SENDER_FULL : last
  }

  /**
   * Chooses what a full pool evicts. The lowest-paying transaction outside the members' quotas gives
   * way to one that pays more or is within a quota. An equal fee suffices only if the exchange evens
   * out the senders' shares or fills a nonce gap. A flood of equal transactions is therefore refused,
   * instead of displacing those that the node has accepted.
   */
  #evictedBy(transaction: Transaction): MempoolEntry | Failure {
    const members = this.#members()
    if (this.#evictable?.members !== members) {
      this.#evictable = { members, heap: new IndexedHeap(compareEvictable) }
      for (const sender of this.#bySender.keys()) this.#indexForEviction(sender)
    }
    const sender = cachedHex(transaction.sender)
    const own = this.#entriesOf(sender)
    const feeRate = feeRateOf(transaction)
    const worst = this.#evictable.heap.top
    if (worst !== undefined) {
      const isBetter = feeRate === worst.entry.feeRate ? own.length + 1 < worst.count : feeRate > worst.entry.feeRate
      if (isBetter || this.#isWithinQuota(sender, members, 1)) return worst.entry
    }
    const blocked = own.filter(other => other.transaction.nonce > transaction.nonce && other.feeRate <= feeRate)
    return blocked.length === 0 ? FULL : firstToEvict(blocked)
  }

  /** Updates the eviction index after a change to this sender's entries. */
  #indexForEviction(sender: string): void {
    if (this.#evictable === null) return
    const { members, heap } = this.#evictable
    const entries = this.#entriesOf(sender)
    if (entries.length === 0 || this.#isWithinQuota(sender, members)) heap.delete(sender)
    else heap.set(sender, { entry: firstToEvict(entries), count: entries.length })
  }
}
